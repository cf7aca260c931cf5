import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { readQuorateHistory } from "../../../properties/checks/history-files/quorate-history.ts";
import { createTestCli, type TestCli } from "../../commands.test-helper.ts";
import { type FileRun, runFile } from "../../test/file-fuzzer/file-run.test-helper.ts";
import { type Attempt, selectWorkload } from "../../test/file-fuzzer/recount.test-helper.ts";
import type { CasePair } from "../replay/case-pairs.ts";
import { compareHistories } from "../replay/history-comparison.ts";

/** With this seed, the client is in the zone of a PostgreSQL standby. */
const seed = 1;

const runOneWorker = async (cli: TestCli, system: string, changes = {}, faults?: object[]) => {
  const workload = { clients: 1, workers: 1, keys: 1, requests: { get: 1, put: 1 }, ...changes };
  const expect = { holds: ["no-stale-reads", "linearizable"] };
  return (await runFile(
    cli,
    {
      systems: [system],
      ...(system.startsWith("mongodb") && { settings: { readPreference: "secondary" } }),
      ...(system.startsWith("postgres") && { settings: { standbyReads: "on", applyDelay: "2ms" } }),
      workload,
      faults,
      duration: "0.4s",
      expect,
    },
    seed,
  )) as FileRun;
};

/** Makes a secondary lag. */
const slowLinks = [{ at: "0s", "slow-link": "5ms", jitter: "1ms", between: ["b", "c"] }];

/** One worker's requests are sequential, so this count needs neither times nor ticks. */
function countStaleReads(attempts: readonly Attempt[]): number {
  let latest: unknown;
  return selectWorkload(attempts).filter(
    ({ kind, outcome, argument, result, siblings = [result] }) => {
      if (kind === "put" && outcome === "ok") latest = argument;
      return (
        kind === "get" && outcome === "ok" && latest !== undefined && !siblings.includes(latest)
      );
    },
  ).length;
}

for (const system of [
  "dynamodb:eventual",
  "dynamo:R1W1",
  "cassandra:ONE",
  "mongodb:w:1+eventual",
  "postgres:local+eventual",
])
  test(`every stale read of a worker without think time is found on ${system} [slow]`, async (t) => {
    const run = await runOneWorker(
      createTestCli(t),
      system,
      {},
      system.startsWith("mongodb") ? slowLinks : undefined,
    );
    t.is(run.code, 1, run.err);
    const { attempts, measures, properties } = run.cases[0]!;
    const stale = countStaleReads(attempts);
    const reads = selectWorkload(attempts).filter(({ kind }) => kind === "get").length;
    t.is(Math.round(measures.staleReads!.value * reads), stale);
    const broken = properties.filter(({ verdict }) => verdict === "broken");
    t.deepEqual(broken.map(({ name }) => name).sort(), ["linearizable", "no-stale-reads"]);
    t.true(broken.some(({ reason }) => reason?.startsWith(`${stale} of `)));
  });

test("check and export keep the order, and a history without it still replays [slow]", async (t) => {
  const cli = createTestCli(t);
  const run = await runOneWorker(cli, "dynamodb", { reads: "eventual" });
  const [folder, claimed] = [join(cli.directory, "run"), join(cli.directory, "claimed.jsonl")];
  const path = join(folder, "history.jsonl");
  const text = readFileSync(path, "utf8");
  const { attempts, measures } = run.cases[0]!;
  t.is(measures.eventualReadYourWritesViolations?.value, countStaleReads(attempts));
  // Both commands leave out reads that promise nothing.
  const reads = attempts.filter(({ kind, phase }) => kind === "get" && phase !== "audit").length;
  const checked = (await cli.type("check", path)).out;
  t.regex(checked, new RegExp(`^holds .*; ${reads} reads not checked`));
  t.regex(
    checked,
    new RegExp(`verdict: holds — only the writes .* ${reads} other reads may be stale`),
  );
  writeFileSync(claimed, text.replaceAll('"eventual"', '"strong"'));
  t.is((await cli.type("check", claimed)).code, 1);
  for (const format of ["jepsen-edn", "porcupine", "elle"]) {
    const { out, err } = await cli.type("export", claimed, "--to", format);
    t.deepEqual([...new Set(out.match(/:process \d+/g))], [":process 0"], err);
  }

  t.regex((await cli.type("replay", folder)).out, /identical/);
  const isResponse = ({ type }: { type: string }) => Number(type !== "invoke");
  const released = text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line))
    .sort((one, other) => one.time - other.time || isResponse(one) - isResponse(other))
    .map((event, index) => `${JSON.stringify({ ...event, index })}\n`)
    .join("");
  t.not(released, text);
  writeFileSync(path, released);
  const [stored] = readQuorateHistory(text);
  const pair = { stored, recording: { operations: stored!.operations, result: run.cases[0] } };
  t.like(compareHistories(path, [pair as unknown as CasePair]), { status: "same" });
  t.like(JSON.parse((await cli.type("replay", folder, "--json")).out), {
    identical: true,
    difference: null,
  });
  writeFileSync(claimed, released.replaceAll('"eventual"', '"strong"'));
  t.is((await cli.type("check", claimed)).code, 0);
});

test("the write of a read-modify-write follows its read [slow]", async (t) => {
  const run = await runOneWorker(createTestCli(t), "dynamodb", {
    requests: "put-if-unchanged",
    reads: "strong",
  });
  t.is(run.code, 0);
  const lengths = run.cases[0]!.attempts.map(({ firstLine, lastLine }) => lastLine - firstLine);
  t.deepEqual([...new Set(lengths)], [1]);
});
