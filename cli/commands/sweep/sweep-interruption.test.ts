import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";
import test, { type ExecutionContext } from "ava";
import { consumer } from "../../../scenarios/engine/testing/consumer.test-helper.ts";
import { cliArguments } from "../../../scripts/node-arguments.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { main } from "../../program.ts";
import { protocolTemplate } from "../new/protocol-template.ts";

const starter = protocolTemplate("store");
const forgetful = starter.replace("of disk.records", "of []");

function createProject(t: ExecutionContext, code: string): string {
  const { directory } = consumer(t);
  writeFileSync(join(directory, "store.mjs"), code);
  return directory;
}

/** Runs a command in this process, and interrupts it once the journal has this many runs. */
async function interruptAfter(directory: string, runs: number, line: string) {
  const journal = join(directory, "out/journal.jsonl");
  let interrupt = (): void => {};
  const io = memoryIo({
    directory,
    askedToEnd: () =>
      new Promise((resolve) => {
        interrupt = resolve;
      }),
    now() {
      const count = existsSync(journal) ? readFileSync(journal, "utf8").split("\n").length - 2 : 0;
      if (count >= runs) interrupt();
      return new Date(0);
    },
  });
  const code = await main([...line.split(" "), "--jobs", "1", "--out", "out"], io);
  return { code, ...io.written };
}

for (const search of ["fuzz --seeds 1..500", "fuzz --time 1min", "sweep --guided --for 100ms"]) {
  test(`an interrupted ${search} without a failure is unknown, and counts only finished runs [check]`, async (t) => {
    const directory = createProject(t, starter);
    const { code, out } = await interruptAfter(directory, 2, `${search} ./store.mjs --json`);
    t.is(code, 2);
    const expected = {
      verdict: "unknown",
      interrupted: true,
      runs: 2,
      sentence: "the search was interrupted; no check had failed in 2 runs.",
    };
    t.like(JSON.parse(out), expected);
    const read = (name: string) => readFileSync(join(directory, "out", name), "utf8");
    t.like(JSON.parse(read("summary.json")), expected);
    t.is(read("results.jsonl").trim().split("\n").length, 3);
    t.regex(read("sweep.html"), /Some runs are missing/);
  });
}

const smallScenario = "systems: [cassandra]\nworkload: { rate: 5/s, keys: 3 }\nduration: 1s\n";

for (const [name, flags, runs, label] of [
  ["fault matrix before its first fault", "--faults each", 1, /unknown, because no fault was/],
  [
    "study",
    "--seeds 1..9 --vary workload.rate=5/s,9/s",
    1,
    /unknown, because some runs are missing/,
  ],
  ["sweep", "--seeds 1..9", 2, /unknown, because some runs are missing/],
] as const) {
  test(`the outcome of an interrupted ${name} is unknown [slow]`, async (t) => {
    const { directory } = consumer(t);
    writeFileSync(join(directory, "a.yaml"), smallScenario);
    const { code, out } = await interruptAfter(directory, runs, `sweep a.yaml ${flags}`);
    t.is(code, 2);
    const read = (file: string) => readFileSync(join(directory, "out", file), "utf8");
    t.is(JSON.parse(read("summary.json")).outcome.tone, "unknown");
    t.regex(out, /outcome: \? /);
    for (const text of [out, read("summary.json"), read("sweep.html")]) t.regex(text, label);
  });
}

test("an interrupted sweep resumes [slow]", async (t) => {
  const directory = createProject(t, starter);
  const line = "sweep ./store.mjs --seeds 1..4 --for 100ms";
  const first = await interruptAfter(directory, 2, line);
  t.regex(first.out, /2 of 4 planned runs are not included/);
  t.notRegex(first.out, /confidence, /);
  const { code, out } = await interruptAfter(directory, Number.POSITIVE_INFINITY, line);
  t.is(code, 0);
  t.regex(out, /resumed +2 runs.*no check failed in any of 4 runs/s);
});

test("only the first failure of each check is printed during the search [slow]", async (t) => {
  const { type } = createTestCli(t).with({ directory: createProject(t, forgetful) });
  const words = "fuzz ./store.mjs --seeds 1..20 --keep-going --no-shrink --jobs 1".split(" ");
  const { out, err } = await type(...words, "--json");
  const { broken, groups } = JSON.parse(out);
  t.true(broken > groups.length);
  t.is(err.match(/^found on seed /gm)?.length, groups.length);
  t.is((await type(...words, "--quiet")).err, "");
});

/** Starts the real program with pipes, and sends it a signal twice once its output matches. */
async function signalOn(
  t: ExecutionContext,
  { code, line, cue, signal }: { code: string; line: string; cue: RegExp; signal: NodeJS.Signals },
  stream: "stdout" | "stderr" = "stdout",
) {
  t.timeout(300_000);
  const directory = createProject(t, code);
  const words = [...cliArguments, ...line.split(" ")];
  const child = spawn(process.execPath, words, { cwd: directory });
  t.teardown(() => child.kill("SIGKILL"));
  let out = "";
  let cued = "";
  child.stdout.on("data", (text) => {
    out += text;
  });
  child[stream].on("data", (text) => {
    cued += text;
    if (child.killed || !cue.test(cued)) return;
    // `timeout` also sends its signal twice.
    child.kill(signal);
    child.kill(signal);
  });
  const [status] = await once(child, "close");
  return { status, out, directory };
}

for (const [signal, jobs] of [
  ["SIGTERM", 1],
  ["SIGINT", 2],
] as const) {
  test(`a failure reaches a pipe during the search, and ${signal} prints the summary with --jobs ${jobs} [slow]`, async (t) => {
    const { status, out, directory } = await signalOn(
      t,
      {
        code: "",
        line: `fuzz dynamodb --bug ack-before-quorum --keep-going --time 10min --out out --jobs ${jobs}`,
        cue: /found on seed .*\n {2}replay: npx quorate run fuzz:dynamodb --seed \d+/,
        signal,
      },
      "stderr",
    );
    t.is(status, 1);
    t.regex(
      out,
      /verdict: broken — the search was interrupted; a check failed in (the only|\d+ of \d+) run/,
    );
    t.true(existsSync(join(directory, "out/results.jsonl")));
  });
}

test("a signal ends a search whose protocol loops forever [slow]", async (t) => {
  const { status, out } = await signalOn(t, {
    code: `import { writeSync } from "node:fs";\nimport { isMainThread } from "node:worker_threads";\n${starter}`.replace(
      "if (isWrite) effects.persist(",
      'if (isWrite && !isMainThread && writeSync(1, "looping")) for (;;); if (isWrite) effects.persist(',
    ),
    line: "fuzz ./store.mjs --jobs 1",
    cue: /looping/,
    signal: "SIGTERM",
  });
  t.is(status, 2);
  t.regex(out, /verdict: unknown — the search was interrupted; no runs were performed/);
});

test("a signal ends the shrinking and keeps the failure [slow]", async (t) => {
  const { status, out } = await signalOn(t, {
    code: forgetful,
    line: "fuzz ./store.mjs --jobs 1",
    cue: /✖ Seed \d+/,
    signal: "SIGINT",
  });
  t.is(status, 1);
  t.notRegex(out, /Shrunk to/);
  t.regex(out, /verdict: broken — a check failed in 1 of/);
});

test("a long run --seeds prints its first failure early, and a signal prints its summary [slow]", async (t) => {
  const { status, out } = await signalOn(
    t,
    {
      code: forgetful,
      line: "run ./store.mjs --seeds 1..100000",
      cue: /found on seed \d+ .*\n {2}replay: npx quorate run \.\/store\.mjs --seed \d+/,
      signal: "SIGTERM",
    },
    "stderr",
  );
  t.is(status, 1);
  t.regex(
    out,
    /verdict: broken — the search was interrupted; a check failed on (the only|\d+ of \d{1,4}) seed/,
  );
});

for (const [line, sentence] of [
  ["run all-well --seeds 1..50", /interrupted; no check failed on the only seed\./],
  [
    "bugs --system single-copy --no-shrink --no-explore --no-swarm",
    /interrupted after 1 of \d+ bugs/,
  ],
] as const) {
  test(`an interrupted ${line} does not pass [check]`, async (t) => {
    const cli = createTestCli(t).with({ askedToEnd: () => setImmediate() });
    const { code, out } = await cli.type(...line.split(" "), "--json");
    t.is(code, 2);
    t.like(JSON.parse(out), { verdict: "unknown", interrupted: true });
    t.regex(JSON.parse(out).sentence, sentence);
  });
}
