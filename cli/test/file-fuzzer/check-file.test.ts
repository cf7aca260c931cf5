import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";
import { checkFile, oracleNames, shrinkFile } from "./check-file.test-helper.ts";
import { type FileData, formatFile } from "./file-data.test-helper.ts";
import { type CaseRun, type FileRun, runFile } from "./file-run.test-helper.ts";
import { generateFile } from "./generator.test-helper.ts";
import { historyOracles } from "./history-oracles.test-helper.ts";

for (const [first, last, maxRejected, tag] of [
  [1, 3, 0, "[check]"],
  [4, 12, 1, "[slow]"],
] as const)
  test(`the generated files ${first} to ${last} pass every oracle ${tag}`, async (t) => {
    const cli = createTestCli(t);
    let rejected = 0;
    for (let seed = first; seed <= last; seed += 1) {
      const file = await generateFile(seed);
      const { rejection, failures } = await checkFile(cli, file, seed, oracleNames);
      t.deepEqual(failures, [], `seed ${seed}\n${formatFile(file)}`);
      if (rejection !== undefined) rejected += 1;
    }
    t.true(rejected <= maxRejected);
  });

async function runGlobalTable(t: ExecutionContext) {
  const file = {
    systems: ["dynamodb"],
    table: { wcu: 100, regions: ["us-east-1", "us-west-2"] },
    workload: { rate: "20/s", keys: 3 },
    client: { timeout: "1s" },
    faults: [{ at: "3s", crash: "routers", for: "4s" }],
    duration: "8s",
  };
  return ((await runFile(createTestCli(t), file, 1)) as FileRun).cases[0]!;
}

test("each history oracle notices a falsified result [slow]", async (t) => {
  const run = await runGlobalTable(t);
  const falsifications: Record<string, (copy: FileData) => unknown> = {
    verdict: (copy) => Object.assign(copy, { verdict: "broken" }),
    served: ({ facts }) => Object.assign(facts.requests, { served: facts.requests.total }),
    unserved: ({ outcome }) => Object.assign(outcome.availability, { detail: "80 % aborted" }),
    staleness: ({ measures }) => Object.assign(measures.staleReads, { value: 0 }),
    index: ({ file, attempts }) => {
      file.workload.attributes = { state: 3 };
      for (const [key, attempt] of attempts.entries()) {
        const query = { range: { index: "by-state" }, page: { items: [] } };
        Object.assign(attempt, attempt.kind === "get" ? query : { key });
      }
    },
    outage: ({ measures }) => Object.assign(measures.longestOutage, { value: 100 }),
    causes: ({ facts }) => {
      const causes = [{ reason: "detection", from: 0, until: 1e9 }];
      facts.incidents.push({ id: "outage-9", outage: { from: 0, until: 1e9, causes } });
    },
    "healthy-start": (copy) => Object.assign(copy, { faults: [] }),
    headline: ({ outcome }) => Object.assign(outcome, { tone: "good" }),
    "final-reads": ({ attempts, facts }) => {
      facts.writes.losses = [];
      for (const attempt of attempts) if (attempt.phase === "audit") attempt.result = null;
    },
    "no-faults": (copy) => {
      Object.assign(copy, { faults: [], system: "mongodb" });
      copy.facts.writes.losses.push({ kind: "missing", count: 1 });
    },
  };
  for (const [name, oracle] of Object.entries(historyOracles)) {
    const copy = structuredClone(run);
    falsifications[name]!(copy);
    t.deepEqual([...oracle(run)], [], name);
    t.notDeepEqual([...oracle(copy)], [], name);
  }
});

test("Cassandra may lose only a write that follows another within the clock skew", (t) => {
  const check = (gap: number, settings = {}) => {
    const put = { kind: "put", key: "a", outcome: "ok" };
    const run: FileData = {
      system: "cassandra",
      file: { workload: {}, settings },
      faults: [],
      attempts: [0, gap].map((invoked, index) => ({
        ...put,
        invoked,
        completed: invoked + 1e3,
        firstLine: 2 * index,
        lastLine: 2 * index + 1,
      })),
      facts: { writes: { losses: [{ kind: "missing", count: 1 }] } },
    };
    return [...historyOracles["no-faults"]!(run as CaseRun)].length;
  };
  t.is(check(2.5e3), 0);
  t.is(check(3.5e3), 1);
  t.is(check(15e3, { clockError: "10ms" }), 0);
  t.is(check(2.5e3, { clockError: "0ms" }), 1);
});

test("only enough earlier writers of the same row excuse a relational write's timeout", (t) => {
  const check = (writers: number, other = {}) => {
    const put = { kind: "put", key: "a", phase: "load", invoked: 0, completed: 1e6 };
    const attempts = Array.from({ length: writers + 1 }, (_, request) => ({
      ...{ ...put, request, firstLine: request, lastLine: 100 + request },
      ...(request < writers ? { outcome: "ok", ...other } : { outcome: "info", error: "time-out" }),
    }));
    const file = { workload: {}, topology: { roundTrip: "70ms" } };
    const run: FileData = { system: "postgres", file, faults: [], attempts, facts: {} };
    return [...historyOracles["healthy-start"]!(run as CaseRun)].length;
  };
  // 13 writers and the attempt's own two round trips take 1.05 s.
  t.is(check(13), 0);
  t.is(check(12), 1);
  t.is(check(13, { key: "b" }), 1);
  t.is(check(13, { kind: "get" }), 1);
});

test("a failing file shrinks to the keys that cause the failure", async (t) => {
  const crash = { at: "2s", crash: "leader" };
  const file = {
    systems: ["dynamo", "mongodb"],
    table: { sortKey: "day" },
    faults: [{ at: "1s", pause: "leader" }, crash],
    duration: "5s",
  };
  const fails = async ({ systems = [], faults = [] }: FileData) =>
    systems.includes("mongodb") && faults.some((fault: FileData) => fault.crash);
  t.is(
    formatFile(await shrinkFile(file, fails)),
    "systems: [ mongodb ]\nfaults:\n  - { at: 2s, crash: leader }\nduration: 5s\n",
  );
});

test("a permanent fault stays permanent with a workload flag [slow]", async (t) => {
  const file = {
    systems: ["mongodb"],
    workload: { rate: "10/s", writes: "100%" },
    faults: [{ at: "2s", crash: "followers" }],
    duration: "8s",
    expect: { metrics: { requestsServed: { min: "99%" } } },
  };
  const { code, rerun } = (await runFile(createTestCli(t), file, 1)) as FileRun;
  t.is(code, 1);
  for (const flag of ["--rate=10/s", "--length=6s", "--for=6s"])
    t.is((await rerun("run", file, flag)).code, 1, flag);
});

test("the headline oracle notices a demand that omits transactions", async (t) => {
  const file = {
    systems: ["dynamodb"],
    table: { wcu: 5 },
    workload: { rate: "20/s", requests: { get: 1, "transact-get": 1 }, keys: 3 },
    duration: "6s",
  };
  const run = ((await runFile(createTestCli(t), file, 1)) as FileRun).cases[0]!;
  t.deepEqual([...historyOracles.headline!(run)], []);
  Object.assign(run.facts.throttling![0]!, { demand: 5 });
  t.regex([...historyOracles.headline!(run)].join(), /^demand too low/);
});

test("a read outage that outlasts the write outage must be reported", async (t) => {
  const file = {
    systems: ["mongodb"],
    topology: { zones: { a: {}, b: { nodes: 2 }, c: { arbiter: true } }, leader: "b" },
    workload: {
      rate: "2/s",
      requests: { "read-then-put": 2, "transact-put": 2, get: 1 },
      keys: 20,
      reads: "strong",
      items: 0,
    },
    client: { timeout: "500ms", attempts: 1 },
    faults: [{ at: "2s", crash: "leader", for: "30s" }],
    duration: "45s",
  };
  const run = ((await runFile(createTestCli(t), file, 92040)) as FileRun).cases[0]!;
  t.regex(run.outcome.label, /20\.3\ss.*, reads unavailable for 26\.5\ss to/);
  t.deepEqual([...historyOracles.outage!(run)], []);
  Object.assign(run.facts, { readOutage: undefined });
  t.regex([...historyOracles.outage!(run)].join(), /^unreported read outage/);
});
