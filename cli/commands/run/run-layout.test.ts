/** The output of `run` in a terminal of 80 columns. `UPDATE_GOLDEN=1` rewrites the snapshots. */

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
duration: 20s`,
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
  ["run-named", "leader-crash --seed 7", 220],
  ["run-file", "failover.yaml --seed 1", 170],
  ["failing", "slo.yaml --seed 1", 240],
] as const)
  test(`${name} matches its snapshot, and has at most ${maxWords} words`, async (t) => {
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
  t.regex(out, /^\? strong read p99 .* undecided$/m);
  t.regex(collapseSpaces(out), /note strong read p99 .* is undecided: .* no such request/);
  t.notRegex(out, /Expected:|100 keys/);
  const verbose = collapseSpaces(await run(t, "mixed.yaml --no-report --verbose"));
  t.regex(verbose, /setup DynamoDB.* 100 keys.*Expected: The metric "write p50"/);
});

test("a case's note is always printed, and that of a control once it is changed", async (t) => {
  const listNotes = async (command: string) =>
    (await run(t, `${command} --no-report`)).match(/(?<=^ {2}note {3}).*(caveat|help)\.$/gm);
  for (const command of ["notes.yaml", "notes.yaml --set rate=20/s", "notes.yaml mixed.yaml"])
    t.deepEqual(await listNotes(command), ["one: A caveat."], command);
  t.deepEqual(await listNotes("notes.yaml --set rate=10/s --set lease=3s"), [
    "one: A caveat.",
    "Shared help.",
  ]);
});
