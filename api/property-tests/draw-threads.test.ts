import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import threads from "node:worker_threads";
import test, { type ExecutionContext } from "ava";
import * as fc from "fast-check";
import { setProgressOutput } from "../../scenarios/engine/testing/progress.ts";
import { everyScenarioHolds } from "../../scenarios/property-tests/fixed-seed.test-helper.ts";
import type { GeneratedOptions } from "../../scenarios/property-tests/generated-options.ts";
import { buildScenario } from "../../scenarios/scenario-file/build-scenario.ts";
import { startThreads } from "./draw-threads.ts";
import { openPage } from "./page-files.ts";

const pauses = (expect: object, rest = {}) =>
  fc.nat(1_500).map((length) => ({
    systems: "dynamodb-partition",
    workload: { rate: 20 },
    faults: [{ at: "200ms", pause: "leader", for: `${length + 1}ms` }],
    duration: "3s",
    expect,
    ...rest,
  }));

/** Returns all that a user sees, and the number of draws whose results came from the queue. */
function search(t: ExecutionContext, scenarios: fc.Arbitrary<unknown>, options: GeneratedOptions) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-property-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const page = join(folder, "page.html");
  const seen = { warnings: [] as string[], message: "", pages: [] as string[] };
  let prefetched = 0;
  const start: typeof startThreads = (count) => {
    const started = startThreads(count);
    const take = (index: number) => {
      const result = started.take(index);
      if (result) prefetched += 1;
      return result;
    };
    return { ...started, take };
  };
  const { warn } = console;
  console.warn = (line) => seen.warnings.push(line);
  try {
    const host = { openPage, countCores: () => 3, startThreads: start };
    everyScenarioHolds(scenarios as never, { ...options, page }, host);
  } catch (error) {
    seen.message = (error as Error).message.replace(folder, "");
  } finally {
    console.warn = warn;
  }
  seen.pages = [page, join(folder, "page.run.html")].map((file) => readFileSync(file, "utf8"));
  return { seen, prefetched };
}

const properties = {
  "a pass": [pauses({ maxOutage: "5s" }), /^$/],
  "a late failure": [pauses({ maxOutage: "5s" }).map(breakOne), /fails on seed/],
  "a pass without a guarantee": [
    pauses({ holds: "no-stale-reads" }, { systems: "cassandra:QUORUM" }),
    /^$/,
  ],
  "draws with nothing to examine": [
    fc.oneof(pauses({ maxOutage: "5s" }), pauses({ maxOutage: "5s" }, { workload: { writes: 0 } })),
    /^$/,
  ],
} as const;

function breakOne<Description extends { faults: { for: string }[] }>(description: Description) {
  const length = Number.parseInt(description.faults[0]!.for, 10);
  return length % 89 === 40 ? { ...description, expect: { maxOutage: "1ms" } } : description;
}

for (const [name, [scenarios, message]] of Object.entries(properties)) {
  // A thread that lost a failure would cause a false pass.
  const tier = name === "a late failure" ? "[check]" : "[slow]";
  test.serial(`jobs changes no message or page of ${name} ${tier}`, (t) => {
    const runs = name === "a late failure" ? 400 : 120;
    const [one, three] = [1, 3].map((jobs) => search(t, scenarios, { runs, jobs }));
    t.regex(one!.seen.message, message);
    t.deepEqual(three!.seen, one!.seen);
    t.is(one!.prefetched, 0);
    t.true(three!.prefetched > 0);
  });
}

test.serial("a search survives a thread that dies with a draw unfinished [check]", (t) => {
  const { Worker } = threads;
  const exits = new Int32Array(new SharedArrayBuffer(4));
  threads.setEnvironmentData("exits", exits);
  const exit = `MessagePort.prototype.postMessage = new Proxy(MessagePort.prototype.postMessage, {
    apply(post, port, [message, ...rest]) {
      if (typeof message?.[0] !== "number") return post.call(port, message, ...rest);
      Atomics.add(process.getBuiltinModule("worker_threads").getEnvironmentData("exits"), 0, 1);
      process.exit(1);
    },
  });`;
  const dying = class extends Worker {
    constructor(code: string, options: threads.WorkerOptions) {
      super(exit + code, options);
    }
  };
  Object.assign(threads, { Worker: dying });
  t.teardown(() => Object.assign(threads, { Worker }));
  const scenarios = pauses({ maxOutage: "5s" });
  const { seen } = search(t, scenarios, { runs: 400, jobs: 2 });
  t.is(exits[0], 1);
  t.deepEqual(seen, search(t, scenarios, { runs: 400 }).seen);
});

test.serial("the progress of a long search mentions jobs", (t) => {
  const describe = (scenarios: fc.Arbitrary<unknown>, options: GeneratedOptions) => {
    const lines: string[] = [];
    let time = 0;
    const output = { now: () => (time += 40_000), write: (line: string) => lines.push(line) };
    const previous = setProgressOutput(output);
    const host = { openPage: () => undefined, countCores: () => 4, startThreads };
    everyScenarioHolds(scenarios as never, { runs: 2, ...options }, host);
    setProgressOutput(previous);
    return lines[0]!;
  };
  const scenarios = pauses({}, { faults: [] });
  t.regex(describe(scenarios, {}), /\(runs: 2\); jobs: 4 would use all cores\n/);
  t.regex(describe(scenarios, { jobs: 1 }), /\(runs: 2\)\n/);
  const built = scenarios.map((each) => buildScenario(each as never));
  t.regex(describe(built, { jobs: 2 }), /jobs does not apply to scenarios in code/);
});

test("jobs is a whole number", (t) => {
  for (const jobs of [0, 1.5, "2"])
    t.throws(() => everyScenarioHolds(pauses({}), { jobs } as never), {
      message: /^invalid jobs .*: expected a whole number above 0, or Infinity$/,
    });
});
