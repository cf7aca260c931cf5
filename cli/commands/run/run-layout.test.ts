/** The output of `run` in a terminal of 80 columns. */

import { readFileSync, writeFileSync } from "node:fs";
import test, { type ExecutionContext } from "ava";
import { coreScenarios } from "../../../scenarios/catalog/core-scenarios.ts";
import { collapseSpaces, createCatalogCli } from "./stored-run.test-helper.ts";

const crash = "workload: { rate: 50/s, writes: 100% }\nfaults: [{ at: 2s, crash: leader }]";
const brief = "systems: dynamodb\nworkload: { rate: 20/s, writes: 100% }\nduration: 1s";

const files = {
  "failover.yaml": `question: How long do writes stop when the leader crashes?
systems: [dynamodb, mongodb:majority]
${crash}
duration: 25s`,
  "slo.yaml": `question: Does a failover stay within our SLO?
systems: dynamodb
${crash}
duration: 10s
expect:
  maxOutage: 1s
  metrics: { writeLatencyP99: { max: 200ms }, requestsServed: { min: 80% } }`,
  "mixed.yaml": `${brief}
expect:
  holds: [acknowledged-writes-survive]
  metrics: { writeLatencyP50: { max: 1ms }, strongReadLatencyP99: { max: 1s } }`,
  "leaderless.yaml": `systems: [dynamodb, cassandra:QUORUM]
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 1s, crash: leader }]
duration: 4s
expect: { maxOutage: 1s }`,
  "loss.yaml": `systems: dynamodb
workload: { rate: 20/s, writes: 100% }
duration: 5s
cases:
  - name: calm
  - { name: split, settings: { writeQuorum: 1 }, faults: [{ at: 1s, partition: [leader, followers], for: 3s }] }
headline: calm`,
  "guarantee.yaml": `${brief}
expect: { metrics: { requests: { min: 1 } } }`,
  "answer.yaml": `${brief}
answer: It served {requestsServed}.`,
  "notes.yaml": `${brief}
cases: [{ name: one, note: A caveat. }, { name: two, settings: { preVote: off } }]
controls:
  rate: { set: workload.rate, values: [20/s, 10/s], note: Shared help. }
  lease: { set: leaderLease, values: [2s, 3s], note: Shared help. }`,
};

async function run(t: ExecutionContext, command: string): Promise<string> {
  let out = "";
  const { type } = createCatalogCli(t, files).with({
    out: { write: (text) => void (out += text), isClosed: false, isTerminal: false, columns: 80 },
  });
  const { code, err } = await type("run", ...command.split(" "));
  t.true(code <= 2, err);
  return out;
}

for (const [name, command, maxWords] of [
  ["start", `${coreScenarios.join(" ")} --seed 7`, 550],
  ["run-named", "leader-crash --seed 7", 195],
  ["run-file", "failover.yaml --seed 1", 195],
  ["failing", "slo.yaml --seed 1", 235],
] as const)
  test(`${name} matches its snapshot, and has at most ${maxWords} words [golden topics] [slow]`, async (t) => {
    const out = await run(t, `${command} --report-only --out out`);
    const file = new URL(`golden/${name}.txt`, import.meta.url);
    if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, out);
    t.is(out, readFileSync(file, "utf8"));
    t.true(out.trim().split(/\s+/).length <= maxWords);
  });

test("a failed run lists every expectation, and --verbose adds definitions and the setup", async (t) => {
  const out = await run(t, "mixed.yaml --no-report");
  t.regex(out, /^✖ write p50 +at most 1 ms +[\d.]+ ms +failed$/m);
  t.regex(out, /^ {2}acknowledged writes survive .* met$/m);
  t.regex(out, /^\? strong read p99 .* unknown$/m);
  t.regex(collapseSpaces(out), /note strong read p99 .* is unknown: .* no such request/);
  t.notRegex(out, /Expected:|100 keys/);
  const verbose = collapseSpaces(await run(t, "mixed.yaml --no-report --verbose"));
  t.regex(verbose, /setup DynamoDB.* 100 keys.*Expected: The metric "write p50"/);
});

test("a case's note is always printed, and that of a control once it is changed [slow]", async (t) => {
  const listNotes = async (command: string) =>
    (await run(t, `${command} --no-report`)).match(/(?<=^ {2}note {3}).*(caveat|help)\.$/gm);
  for (const command of ["notes.yaml", "notes.yaml --set rate=20/s", "notes.yaml mixed.yaml"])
    t.deepEqual(await listNotes(command), ["one: A caveat."], command);
  t.deepEqual(await listNotes("notes.yaml --set rate=10/s --set lease=3s"), [
    "one: A caveat.",
    "Shared help.",
  ]);
});

test("a limit on outages agrees with the scorecard, and a leaderless case says what crashed", async (t) => {
  const out = collapseSpaces(await run(t, "leaderless.yaml --seed 1 --no-report"));
  t.regex(out, /cassandra:QUORUM write outage at most 1 s none seen met/);
  t.regex(out, /note cassandra:QUORUM: has no leader, so storage-a-1 stands for it/);
});

test("a study opens with its answer, and after a failure with a row per expectation [slow]", async (t) => {
  const study = (flags: string) => run(t, `slo.yaml --no-report --jobs 1 ${flags}`);
  const failed = await study("--seeds 2");
  t.regex(
    failed,
    /SLO\?\n\n {2}expectation +limit +result\n✖ write outage +at most 1 s +failed on 2 of 2 seeds\n/,
  );
  t.regex(failed, /^ {2}requests served +at least 80\s% +met on 2 of 2 seeds$/m);
  t.notRegex(failed, /found on seed|1000 ms/);
  t.regex(
    await study("--seeds 1 --vary leaderLease=2s,4s"),
    /SLO\?\nNo value meets the expectations.*requests served +at least 80\s% +failed in 1 of 2 runs/s,
  );
});

test("an overview opens with a file's own answer", async (t) => {
  t.regex(
    await run(t, "answer.yaml notes.yaml --no-report"),
    /^answer\.yaml.*\nIt served 100\s%\./,
  );
});

test("a topic's answer has its result, and two equal cases share a row [slow]", async (t) => {
  t.regex(
    await run(t, "cp-vs-ap --seed 7 --set partition=5s --no-report"),
    /consistency\?\nPartitioned for 5\ss, DynamoDB with strong reads /,
  );
  const out = await run(t, "quorum-writes --seed 7 --set quorum=1 --no-report");
  t.is(out.match(/^✖ W=1, failover /gm)?.length, 1);
  t.notRegex(out, /W=1, failover\W+W=1, failover/);
});

for (const [quorum, phrase] of [
  [1, /at W=1, a failover left/gi],
  [3, /At W=3, one crash left/g],
] as const)
  test(`the answer of quorum-writes states the two equal cases of W=${quorum} once [slow]`, async (t) => {
    const line = `quorum-writes --seed 7 --set quorum=${quorum} --no-report --json`;
    const { subject, explanation } = JSON.parse(await run(t, line));
    t.is(`${subject.clauses} ${explanation}`.match(phrase)?.length, 1);
  });

test("an overview names the loss of a case that is not its headline", async (t) => {
  const out = collapseSpaces(await run(t, "loss.yaml answer.yaml --seed 1 --no-report"));
  t.regex(out, /In the case "split": \d+ writes lost/);
});

test("a study prints its inputs below its answer", async (t) => {
  const out = await run(
    t,
    "slo.yaml --seeds 1 --vary leaderLease=2s,4s --set preVote=off --no-report",
  );
  t.regex(out, /SLO\?\nNo value meets.*\n {2}settings +preVote=off/s);
});

test("a study that meets its expectations but fails a guarantee opens with that failure", async (t) => {
  const out = await run(t, "guarantee.yaml --seeds 1 --bug ack-before-quorum --no-report");
  t.regex(
    out,
    /^ {2}requests +at least 1 +met on 1 of 1 seed\n✖ other checks +– +failed on 1 of 1 seed$/m,
  );
  t.notRegex(out, /Expectations met/);
});
