/** The outcome of a user's own workload or scenario file must describe what its clients saw. */

import test, { type ExecutionContext } from "ava";
import type { Attempt } from "../../test/file-fuzzer/recount.test-helper.ts";
import {
  countAcknowledged,
  countRequests,
  listAcknowledgments,
  listItems,
  measureSurplus,
  readAttempts,
} from "./history-counts.test-helper.ts";
import { createCatalogCli, runAndStore } from "./stored-run.test-helper.ts";

async function runCommand(t: ExecutionContext, command: string, files = {}) {
  const run = await runAndStore(createCatalogCli(t, files), `${command} --seed 1`);
  const { facts, measures } = run.result.cases[0]!;
  return { ...run, facts: facts!, measures, attempts: readAttempts(run.folder) };
}

const runFile = (t: ExecutionContext, text: string) =>
  runCommand(t, "mine.yaml", { "mine.yaml": text });

/** Returns the longest time, in µs, in which no client of the zones had a put acknowledged. */
function findLongestGap(attempts: readonly Attempt[], zones: string) {
  const times = listAcknowledgments(attempts, zones);
  const gaps = times.slice(1).map((until, index) => ({ from: times[index]!, until }));
  return gaps.sort((one, other) => other.until - other.from - (one.until - one.from))[0]!;
}

const throttledTransactions =
  "my-table --rate 50/s:8s,1/s:2s --rcu 5 --wcu 5 --max-throttled 1% --requests transact-put";

test("throttled transactions count against --max-throttled [slow]", async (t) => {
  const { code, result, outcome, attempts } = await runCommand(t, throttledTransactions);
  t.like(countRequests(attempts), { total: 395, throttled: 391 });
  t.is(code, 1);
  t.is(result.capacity?.throttledShare, 391 / 395);
  t.regex(outcome, /99 % of requests throttled/);
});

test("throttled transactions are not also called aborted, rejected or uncanceled [slow]", async (t) => {
  const { text } = await runCommand(t, throttledTransactions);
  t.regex(text, / served, 391 throttled/);
  t.notRegex(text, /aborted|rejected|none canceled(?! by a conflict)/);
});

test("interactive transactions are neither reads on the page nor missing from writesServed [slow]", async (t) => {
  const { page, attempts, measures } = await runCommand(t, "write-skew");
  const transactions = attempts.filter(({ kind }) => kind === "transaction");
  t.is(transactions.length, 411);
  t.regex(page, / interactive transactions 411 /);
  t.notRegex(page, / strong reads 411 /);
  // Every request of this workload writes.
  const { served, total, aborted } = countRequests(attempts);
  t.true(aborted > 50);
  t.is(measures.writesServed?.value, served / total);
});

test("writes that are rolled back do not end an outage [slow]", async (t) => {
  const { code, facts, text, attempts } = await runFile(
    t,
    `systems: [mongodb:w:1+local]
topology: { timerPhases: fixed, placement: fixed }
workload: { rate: 30/s }
duration: 60s
faults: [{ at: 5s, isolate: leader-zone, for: 50s }]
expect: { maxOutage: 2s }`,
  );
  // The fault starts at 5 s, and the new primary accepts writes at 26.1 s.
  const { from, until } = facts.outage!;
  t.true(from >= 5e6 && from < 5.2e6, `from ${from}`);
  t.is(until, findLongestGap(attempts, "bc").until);
  t.is(Math.round(until / 1e5), 261);
  t.regex(text, /unavailable for 21\.[01] s on the majority side and unavailable or rolled back/);
  t.is(code, 1);
  const rolledBack = listAcknowledgments(attempts, "a", 5e6, 55e6).length;
  t.like(facts.writes.losses, [{ kind: "rolled-back", count: rolledBack }]);
  t.regex(text, new RegExp(`outcome: ✖ ${rolledBack} writes lost`));
});

test("the time between requests is no outage of the majority side", async (t) => {
  const { facts, outcome } = await runFile(
    t,
    `systems: [dynamodb]
client: { timeout: 1s }
workload: { rate: 2/s, reads: strong, items: 0 }
duration: 60s
faults: [{ at: 5s, isolate: c, for: 50s }]`,
  );
  t.is(facts.outage, undefined);
  // The isolated clients send a write about every 3 s, so they notice the 50 s partition late.
  // None of their writes is served in the last 5 s, so the figure is a lower bound.
  t.regex(outcome, /unavailable for at least (4[5-9]|50)\.\d s on the minority side only/);
});

test("only the minority side has an outage, at either read level [slow]", async (t) => {
  const { result, outcome } = await runFile(
    t,
    `systems: [dynamodb:eventual, dynamodb:strong]
workload: { rate: 30/s, keys: 10 }
faults: [{ at: 10s, isolate: c, for: 30s }]
duration: 50s`,
  );
  t.is(result.cases.length, 2);
  for (const { facts } of result.cases) {
    const { from, until } = facts!.minorityOutage!;
    t.is(Math.round((until - from) / 1e6), 30);
    t.is(facts!.outage, undefined);
  }
  t.regex(outcome, /on the minority side only/);
});

test("the outage of the minority side ends with its first write after the partition", async (t) => {
  const { facts, attempts } = await runFile(
    t,
    `systems: [cassandra:QUORUM]
workload: { rate: 40/s, requests: put }
faults: [{ at: 1s, isolate: a, for: 1s }]
duration: 4s`,
  );
  const { until } = findLongestGap(attempts, "a");
  // Older writes are still waiting for their timeouts by then.
  t.true(attempts.some(({ invoked, completed }) => invoked < 2e6 && completed > until));
  t.is(facts.minorityOutage?.until, until);
});

test("increments that were applied twice reach the outcome [slow]", async (t) => {
  const { outcome, page, attempts } = await runFile(
    t,
    `systems: [dynamodb]
client: { timeout: 1s }
topology: { transport: datagrams, timerPhases: fixed, placement: fixed }
workload: { rate: 20/s, requests: add-one, keys: 1, items: 0 }
faults: [{ at: 5s, packet-loss: 10%, for: 20s }]
duration: 30s`,
  );
  t.deepEqual([listItems(attempts)[0]!.finalValues, countRequests(attempts).total], [[684], 564]);
  for (const text of [outcome, page])
    t.regex(text, /✖ (dynamodb )?At least 120 increments applied twice/);
});

test("the outcome names an outage next to the failed requests", async (t) => {
  const { outcome, facts, attempts } = await runFile(
    t,
    `systems: [dynamodb]
workload: { rate: 5/s }
duration: 20s
faults: [{ at: 5s, slow-link: 200ms, between: [leader, followers], for: 10s }]`,
  );
  t.like(countRequests(attempts), { total: 93, failed: 18 });
  t.is(facts.outage?.until, findLongestGap(attempts, "abc").until);
  t.regex(outcome, /unavailable for 9\.76 s.*19\.4 % of requests failed/);
});

test("stale reads without a fault have the assumed clock error as their cause [slow]", async (t) => {
  const { text, page } = await runFile(
    t,
    "systems: [cassandra:QUORUM]\nsettings: { clockError: 10ms }\nworkload: { keys: 10, items: 0 }",
  );
  for (const each of [text, page])
    t.regex(each, /0\.4 % of reads stale \([^)]*assumed clockError=10ms/);
});

test("the lost increments of a read-modify-write counter are data loss [slow]", async (t) => {
  const { outcome, text, page, measures, attempts } = await runCommand(
    t,
    "my-table --requests read-then-put --reads strong --keys 1 --rate 300/s --length 3s",
  );
  const counter = listItems(attempts)[0]!;
  t.deepEqual([countAcknowledged(counter), measureSurplus(counter)], [849, 504 - 849]);
  t.is(measures.lostIncrements?.value, 345);
  for (const each of [outcome, page]) t.regex(each, /✖ [^✖]*(?<!at least )345 updates lost/);
  t.notRegex(text + page, /none lost/i);
});

test("a harmless outcome that rests on few requests says so", async (t) => {
  const { outcome, page, attempts } = await runFile(
    t,
    "systems: [dynamodb]\nworkload: { rate: 2/s }\nduration: 4s",
  );
  const { total, served } = countRequests(attempts);
  t.is(served, total);
  for (const text of [outcome, page]) t.regex(text, new RegExp(`● .*only ${total} requests`));
});

test("a read-modify-write is part of an outage, also next to plain reads [slow]", async (t) => {
  const { facts, attempts } = await runFile(
    t,
    `{systems: [dynamodb], workload: {rate: 60/s, keys: 10, requests: {get: 1, read-then-put: 1}},
      faults: [{at: 2s, crash: leader}], duration: 6s}`,
  );
  const gap = findLongestGap(attempts, "abc");
  const { from, until } = facts.outage!;
  t.true(Math.abs(until - from - (gap.until - gap.from)) < 250_000);
});

test("among systems with the same tone, the longest outage leads [slow]", async (t) => {
  const { outcome, text } = await runFile(
    t,
    `{systems: [dynamodb, mongodb], workload: {rate: 20/s}, faults: [{at: 2s, crash: leader}], duration: 20s}`,
  );
  t.regex(outcome, /\(case: mongodb\)$/);
  t.regex(text, /From 2 s to 20 s, the leader/);
});

test("a write that a resumed primary acknowledges too late is not lost [slow]", async (t) => {
  const { facts, attempts } = await runFile(
    t,
    `{systems: ["mongodb:w:1+local"], workload: {rate: 40/s, keys: 20, requests: add-one},
      faults: [{at: 2s, pause: leader, for: 40s}], duration: 45s}`,
  );
  t.true(listItems(attempts).every((item) => measureSurplus(item) === 0));
  t.deepEqual(facts.writes.losses, []);
});

test("a setting applies to the databases of a scenario that have it", async (t) => {
  const file = "{systems: [dynamodb, cassandra], workload: {rate: 5/s}, duration: 1s}";
  const { result, text } = await runCommand(t, "mine.yaml --set gc_grace_seconds=60", {
    "mine.yaml": file,
  });
  const values = result.cases.map(({ settings }) =>
    settings.find(({ name }) => name === "gcGrace"),
  );
  t.deepEqual(
    values.map((each) => each?.isDefault),
    [undefined, false],
  );
  t.regex(text, /gc_grace_seconds=60 \(in 1 of 2 cases\)/);
});

test("--for says so if the workload is already shorter", async (t) => {
  const file = { "mine.yaml": "{systems: [dynamodb], workload: {rate: 5/s}, duration: 1s}" };
  const { text } = await runCommand(t, "mine.yaml --for 3min", file);
  t.regex(text, /not shortened the workload already ends after 1s/);
});
