/** What a result says about lag, throttling, network partitions and repairs. */

import test from "ava";
import { listFindingRows } from "../../../properties/outcome/finding-rows.ts";
import { describeOutcome, formatHeadline } from "../../../properties/outcome/outcome.ts";
import { withPlainSpaces } from "../../engine/runner/evaluate/answer.ts";
import { runEachSystem, runFile } from "../run-file.test-helper.ts";

async function run(...lines: readonly string[]) {
  const { result } = await runFile(lines.join("\n"));
  const main = result.cases[0]!;
  const rows = listFindingRows(main).map(([name, text]) => `${name}: ${text}`);
  return {
    ...main,
    facts: main.facts!,
    rows: withPlainSpaces(rows.join("\n")),
    headline: withPlainSpaces(formatHeadline(describeOutcome(result))),
  };
}

const dynamodb = "systems: dynamodb";
const byState = "name: by-state, partitionKey: state";

const runGsi = (settings: string, ...more: readonly string[]) =>
  run(
    dynamodb,
    `table: { indexes: [{ ${byState} }] }`,
    "workload: { rate: 100/s, requests: put, keys: 1M, items: 0 }",
    `settings: { ${settings} }`,
    ...more,
  );

test("a GSI lag that only repeats the settings is called assumed [slow]", async (t) => {
  const { headline, rows } = await runGsi("", "duration: 2s");
  t.regex(headline, /^Available, assumed index lag up to /);
  t.regex(rows, /^GSI lag: .*; assumed \(settings lagProfile, gsiDelay, /m);
  for (const other of [
    await runGsi("gsiPropagationMode: synchronous", "duration: 2s"),
    await runGsi("", "duration: 2s", "faults: [{ at: 0s, slow-link: 100ms, for: 2s }]"),
  ])
    t.notRegex(other.headline + other.rows, /assumed/);
});

test("GSI lag follows the profile, or the user's own percentiles [slow]", async (t) => {
  for (const [settings, p50, p99] of [
    ["lagProfile: measured", 0.3, 3.3],
    ["lagProfile: measured, gsiDelay: 50ms, gsiDelayP99: 200ms", 50, 200],
  ] as const) {
    const { measures, warnings } = await runGsi(settings);
    for (const [metric, delay] of [
      ["indexLagP50", p50],
      ["indexLagP99", p99],
    ] as const) {
      // The write to the GSI adds about 2 ms.
      const { value } = measures[metric]!;
      t.true(Math.abs(value / (delay + 2) - 1) < 0.25, `${settings}: ${metric} is ${value}`);
    }
    t.is(warnings, undefined);
  }
  const { warnings } = await runGsi("gsiDelayP99: 2s", "duration: 1s");
  t.regex(warnings!.join(), /gsiDelayP99 \(2s\) exceeds gsiMaxDelay \(950ms\)/);
});

test("a partition serves one saved second of capacity in addition to its limit", async (t) => {
  const [hot] = await runEachSystem(`${dynamodb}
table: { wcu: 10000 }
workload: { rate: 100/s, writes: 100%, itemBytes: 50KB, keys: 1 }
duration: 3s`);
  const [first, second] = [0, 1].map((index) =>
    hot!.attempts
      .filter(
        ({ outcome, completed }) => outcome === "ok" && Math.floor(completed! / 1e6) === index,
      )
      .reduce((sum, { units = 0 }) => sum + units, 0),
  );
  t.true(
    Math.abs(first! - 2_000) <= 100 && Math.abs(second! - 1_000) <= 100,
    `${first}, ${second}`,
  );
});

test("a hot key is named with its demand and the partition's limit [slow]", async (t) => {
  const { rows, headline, facts } = await run(
    dynamodb,
    "workload: {rate: 30/s, writes: 1, itemBytes: 100KB, keys: 1}",
    "duration: 20s",
  );
  t.regex(
    headline,
    /^6[\d.]+ % of requests throttled \(key-0 exceeded a partition's limit of 1,000 WCU; the retry quota ran out/,
  );
  t.regex(
    rows,
    /^throttling: writes at a partition's limit of 1,000 WCU, from \d+ ms to the end$/m,
  );
  t.regex(rows, /^split: none, and none would help: a single item/m);
  t.true(Math.abs(facts.throttling![0]!.hotKey!.demand! - 3_000) < 300);
});

test("each limit of a table is named with its value [slow]", async (t) => {
  const workload = "workload: {rate: 20/s, writes: 1, itemBytes: 20KB}\nduration: 5s";
  for (const [setup, limit] of [
    ["table: {wcu: 50, rcu: 5}", "the table's provisioned capacity of 50 WCU"],
    ["table: {maxWcu: 60}", "the table's on-demand maximum of 60 WCU"],
    ["table: {}\nsettings: {tableQuota: 70}", "the per-table quota of 70 WCU"],
  ] as const) {
    const { rows, facts } = await run(dynamodb, setup, workload);
    t.regex(
      rows,
      new RegExp(
        `^throttling: writes at ${limit}, from .*; while throttled, first attempts requested about \\d+ WCU$`,
      ),
    );
    t.true(Math.abs(facts.throttling![0]!.demand! - 400) < 80);
  }
});

test("an on-demand table's previous peak is not mistaken for a partition's limit [slow]", async (t) => {
  const { rows } = await run(
    dynamodb,
    "table: {partitions: 40}",
    "workload: {rate: 80/s, writes: 1, itemBytes: 100KB, keys: 1000}",
    "duration: 3s",
  );
  t.regex(
    rows,
    /^throttling: writes at the table's on-demand limit of 4,000 WCU \(twice the previous/,
  );
});

test("throttling that stops has an end [slow]", async (t) => {
  const { facts } = await run(
    dynamodb,
    "table: {maxWcu: 100}",
    "workload: {rate: '20/s:3s,1/s:15s', writes: 1, itemBytes: 20KB}",
  );
  const { until, isUnfinished } = facts.throttling![0]!;
  t.true(until < 12e6 && isUnfinished === undefined);
});

const busyPartition = [
  dynamodb,
  "table: {partitions: 1}",
  "workload: {rate: 60/s, writes: 1, itemBytes: 20KB, keys: 1000}",
];

test("a split is reported with its effect, and a missing one with its reason [slow]", async (t) => {
  const settings =
    "consumptionWindow: 2, splitTriggerDelay: 2s, splitCheckInterval: 1s, minSplitDuration: 1s, maxSplitDuration: 2s";
  const split = await run(...busyPartition, `settings: {${settings}}`, "duration: 12s");
  t.regex(
    split.rows,
    /^split: at [\d.]+ s: table \S+ went from 1 to 2 partitions, and throttling (stopped|fell)/m,
  );
  t.is(split.measures.splits?.value, 1);
  const short = await run(...busyPartition, "duration: 8s");
  t.regex(
    short.rows,
    /^split: none: a partition is split only after more than 120 s of high load$/m,
  );
  t.notRegex(short.rows, /hot key/);
  const off = await run(...busyPartition, "settings: {splitting: off}", "duration: 8s");
  t.regex(off.rows, /^split: none: splitting is turned off$/m);
});

test("the lag of a GSI whose leader is isolated leads the outcome [slow]", async (t) => {
  const { rows, headline, facts, measures } = await run(
    dynamodb,
    `table: {indexes: [{${byState}, partitions: 1}]}`,
    "workload: {rate: 20/s, requests: {put: 1, query: 1}, index: by-state, attributes: {state: 3}}",
    "faults: [{at: 2s, isolate: index-leader, for: 4s}]",
    "duration: 8s",
  );
  t.regex(headline, /GSI by-state lagged by up to [\d.]+ s/);
  t.regex(
    rows,
    /^GSI lag: by-state: p50 .*, max [\d.]+ s \(for a write at .* the network partition\)$/m,
  );
  t.regex(rows, /^index reads: [1-9]\d* of \d+ stale/m);
  t.is(facts.lags![0]!.max / 1_000, measures.indexLagMax!.value);
});

const shortQueue = "settings: {gsiMinQueueSize: 10, gsiQueueDuration: 1ms}";

test("GSI back pressure is named, and each GSI has its own lag [slow]", async (t) => {
  const { rows, headline, facts } = await run(
    dynamodb,
    `table: {wcu: 900, rcu: 5, indexes: [{${byState}, wcu: 10}, {name: by-day, partitionKey: day, wcu: 900}]}`,
    shortQueue,
    "workload: {rate: 10/s, writes: 1, itemBytes: 10KB}",
    "duration: 5s",
  );
  t.regex(headline, /\(GSI back pressure from GSI by-state's provisioned capacity of 10 WCU\)/);
  t.regex(rows, /^GSI lag: by-state: .*\n: by-day: /m);
  const [byDay, slow] = facts.lags!;
  t.true(byDay!.max < 1e6 && slow!.max > 5e6);
});

test("a hot key of a GSI is named [slow]", async (t) => {
  const { rows } = await run(
    dynamodb,
    `table: {indexes: [{${byState}}]}`,
    "workload: {rate: 20/s, writes: 1, itemBytes: 100KB, keys: 1000, attributes: state=1}",
    "duration: 5s",
  );
  t.regex(
    rows,
    /^throttling: GSI updates, but no requests, at a partition's limit of 1,000 WCU in GSI/,
  );
  t.regex(rows, /^hot key: state-key-0 in GSI by-state$/m);
});

test("back pressure from an unreachable GSI is not blamed on its capacity [slow]", async (t) => {
  const { rows } = await run(
    dynamodb,
    `table: {wcu: 900, rcu: 5, indexes: [{${byState}, wcu: 900}]}`,
    shortQueue,
    "workload: {rate: 40/s, writes: 1}",
    "faults: [{at: 1s, isolate: index-leader, for: 3s}]",
    "duration: 5s",
  );
  t.regex(
    rows,
    /back pressure from a full queue of updates for GSI by-state \(the GSI itself was not/,
  );
});

test("a GSI that is added to a table with items shows its backfill", async (t) => {
  const { rows, verdict, measures } = await run(
    dynamodb,
    "table: {}",
    "workload: {rate: 10/s, keys: 50, items: 50}",
    "faults: [{at: 1s, add-index: {name: by-day, partitionKey: day}}]",
    "duration: 4s",
  );
  t.is(verdict, "holds");
  t.regex(rows, /^GSI backfill: by-day: took [\d.]+ m?s, from 1 s to /m);
  t.true(measures.indexBackfillTime!.value > 0);
});

test("a stream's lag covers the time in which its servers were down [slow]", async (t) => {
  const { rows, measures } = await run(
    dynamodb,
    "table: {stream: new-and-old-images}",
    "workload: {rate: 20/s}",
    "faults: [{at: 1s, crash: stream-servers, for: 3s}]",
    "duration: 6s",
  );
  t.regex(rows, /^stream lag: p50 .* the crash\)$/m);
  t.true(measures.streamLagMax!.value > 2_500);
});

const globalTable = [dynamodb, "topology: {regions: [us-east-1, eu-west-1]}", "duration: 8s"];

test("an isolated Region stays writable, lags and has conflicts [slow]", async (t) => {
  const { rows, headline, facts, measures } = await run(
    ...globalTable,
    "workload: {rate: 20/s, keys: 3}",
    "faults: [{at: 2s, isolate: us-east-1, for: 4s}]",
  );
  t.regex(headline, /^Every Region stayed writable, but \d+ writes overwritten by another Region/);
  t.notRegex(
    `${headline} ${rows}`,
    /linearizable|no acknowledged writes lost|majority|minority|stream/,
  );
  for (const region of ["us-east-1", "eu-west-1"])
    t.regex(
      rows,
      new RegExp(`^Region: ${region}: served 100 % of \\d+ writes .*, no write outage$`, "m"),
    );
  t.true(facts.sides!.every(({ writeLatency }) => writeLatency! < 10_000));
  // Both Regions keep writing the same keys, so nearly every delayed write is superseded.
  t.true(measures.replicationLagMax!.value > 3_500);
});

test("writes that a Region had received before it replaced them are no conflicts [slow]", async (t) => {
  const { measures } = await run(...globalTable, "workload: {rate: 20/s, writes: 1, keys: 1e9}");
  t.is(measures.writeConflicts!.value, 0);
  const calm = await run(
    ...globalTable.slice(0, 2),
    "duration: 100s",
    "workload: {rate: 0.3/s, writes: 1, keys: 1}",
  );
  t.true(calm.measures.writeConflicts!.value < calm.facts.writes.acknowledged / 5);
});

test("both sides of a network partition are shown", async (t) => {
  const { rows, measures } = await run(
    "systems: dynamodb:eventual",
    "workload: {rate: 40/s}",
    "faults: [{at: 1s, isolate: c, for: 4s}]",
    "duration: 6s",
  );
  t.regex(rows, /^majority side: zones a and b: served 100 % of \d+ writes .*, no write outage$/m);
  t.regex(
    rows,
    /^minority side: zone c: served 0 % of \d+ writes .*, write outage of 4\.\d+ s to 4\.\d+ s$/m,
  );
  t.is(measures.minorityWritesServed!.value, 0);
  t.true(measures.minorityReadsServed!.value > 0.5);
});

test("each replacement of a failed replica is reported", async (t) => {
  const { rows, facts, measures } = await run(
    dynamodb,
    "workload: {rate: 5/s}",
    "topology: {placement: fixed}",
    "faults: [{at: 2s, crash: leader}, {at: 15s, crash: leader}]",
    "duration: 25s",
  );
  t.regex(rows, /^replacement: storage-a-1 failed at 2 s; its replica was replaced after [\d.]+ s/);
  t.deepEqual(
    facts.repairs!.map(({ failedAt }) => failedAt),
    [2e6, 15e6],
  );
  const slowest = Math.max(...facts.repairs!.map(({ completeAfter }) => completeAfter!));
  t.is(measures.fullyReplicatedAfter!.value, slowest / 1e6);
  t.true(slowest < 8e6);
});

const withLsi = "sortKey: day, indexes: [{name: local, sortKey: total}]";
// Each workload has 40 requests per second on items of 20 KB. A transaction has two items.
for (const [name, table, workload, expected] of [
  ["write transactions", "wcu: 1", "requests: {put: 1, transact-put: 1}", 20 * 20 + 20 * 80],
  [
    "read transactions",
    "wcu: 50",
    "requests: {get: 1, transact-get: 1}, reads: strong",
    20 * 5 + 20 * 12,
  ],
  ["scans", "wcu: 100", "requests: {get: 1, scan: 1}, reads: strong", 20 * 5 + 20 * 25],
  ["batches", "wcu: 50", "requests: get, batch: 2, reads: strong", 40 * 5],
  [
    "LSI reads",
    `wcu: 100, ${withLsi}`,
    "requests: query, index: local, sortKeys: 1, reads: strong",
    40 * 5,
  ],
] as const) {
  test(`the demand on a table includes ${name} [check]`, async (t) => {
    const { facts } = await run(
      dynamodb,
      `table: {${table}}`,
      `workload: {rate: 40/s, itemBytes: 20KB, keys: 5, ${workload}}`,
      "duration: 6s",
    );
    const { demand } = facts.throttling![0]!;
    t.true(Math.abs(demand! / expected - 1) < 0.2, `${demand}`);
  });
}
