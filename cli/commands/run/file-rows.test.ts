/** The default output of a scenario file shows what its question is likely about. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

async function run(t: ExecutionContext, text: string, ...flags: string[]) {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), text);
  const { out, err, code } = await type("run", "a.yaml", "--seed", "1", "--no-report", ...flags);
  return { text: (out + err).replaceAll(/\s+/g, " "), code };
}

test("a workload without writes passes, and has no write outage", async (t) => {
  const { text, code } = await run(
    t,
    "systems: dynamodb\ntable: {}\nworkload: {rate: 20/s, writes: 0, items: 5}\nduration: 1s",
  );
  t.is(code, 0, text);
  t.notRegex(text, /write outage/);
});

test("the result names both limits if reads and writes are throttled", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
table: {wcu: 6, rcu: 4}
workload: {rate: 40/s, writes: 50%, reads: strong, items: 0}
duration: 3s`,
  );
  t.regex(text, / throttling reads at .* of 4 RCU.* writes at .* of 6 WCU/);
});

test("a GSI that cannot keep up is a warning of back pressure [slow]", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
table: {wcu: 100, indexes: [{partitionKey: state, wcu: 5}]}
workload: {rate: 20/s, writes: 1, items: 0}
duration: 3s`,
  );
  t.regex(text, /the GSI's queue fills and writes to the table are throttled/);
  t.regex(text, /later [\d.]+ % of requests would be throttled in 1 day/);
});

test("failed conditions are counted beside the requests", async (t) => {
  const { text } = await run(
    t,
    "systems: dynamodb\nworkload: {rate: 20/s, requests: put-if-absent, keys: 1}\nduration: 1s",
  );
  const [, served, failed] =
    /(\d+) of \d+ served[^;]*; longest wait [^;]+; (\d+) writes failed a condition/.exec(text) ??
    [];
  t.is(Number(served) - Number(failed), 1, text);
});

test("a counter under faults says that no increment was applied twice", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
workload: {rate: 10/s, requests: add-one, keys: 1}
faults: [{at: 1s, crash: follower}]
duration: 2s`,
  );
  t.regex(text, /increments none found to be applied twice/);
});

test("every Region's lag is shown, even if the rows must be shortened [slow]", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
table: {regions: [a, b, c, d], indexes: [{partitionKey: state}]}
workload: {rate: 40/s, keys: 5}
faults: [{at: 1s, isolate: d, for: 1s}]
duration: 3s`,
  );
  for (const region of "abcd") t.regex(text, new RegExp(`to ${region}: [^;]*max \\d`));
});

test("a Region that was in the majority and then isolated is described as isolated [slow]", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
table: {regions: [a, b, c], consistency: strong, witness: c}
workload: {rate: 20/s, writes: 1, items: 0}
faults: [{at: 1s, isolate: c, for: 4s}, {at: 8s, isolate: b, for: 5s}]
duration: 15s`,
  );
  t.regex(text, /minority side b, at 8 s: served 0 % of/);
});

test("throttling while a GSI catches up is not the cause of its lag [slow]", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
table: {indexes: [{partitionKey: state}]}
workload: {rate: 50/s, requests: put, itemBytes: 10KB, attributes: {state: 1}, items: 0}
faults: [{at: 1s, pause: index-leaders, for: 8s}]
duration: 15s`,
  );
  t.regex(text, /at a partition.s limit of 1,000 WCU in GSI by-state/);
  t.regex(text, /lagged by up to [\d.]+ s(?! \(the GSI was throttled)/);
});

test("increments that another Region overwrote count as lost [slow]", async (t) => {
  const { text, code } = await run(
    t,
    `systems: dynamodb
table: {regions: [a, b]}
workload: {rate: 40/s, requests: add-one, keys: 1, items: 0}
duration: 2s
expect: {metrics: {lostIncrements: {min: 5}}}`,
  );
  t.is(code, 0, text);
});

test("the header says what dynamodb is, and what the other databases lack [slow]", async (t) => {
  t.notRegex((await run(t, "systems: dynamodb\nduration: 1s")).text, /on-demand/);
  const plain = await run(t, "systems: dynamodb\nduration: 1s", "--verbose");
  t.regex(
    plain.text,
    /dynamodb an on-demand table with 1 partition, as many as the workload needs/,
  );
  const { text } = await run(
    t,
    `systems: [dynamodb, mongodb, dynamo]
table: {indexes: [{partitionKey: state}]}
workload: {rate: 20/s, requests: [put, query], index: by-state, items: 0}
duration: 1s`,
  );
  t.regex(text, /mongodb: no throughput limits; no GSI lag/);
  t.regex(text, /dynamo: not run, because its model has no indexes/);
});

test("eventual reads are not called linearizable", async (t) => {
  const runWith = (reads: string) =>
    run(t, `systems: dynamodb\nworkload: {rate: 10/s, keys: 3, ${reads}}\nduration: 2s`);
  t.regex((await runWith("reads: eventual")).text, /consistency no stale reads/);
  t.regex(
    (await runWith("strongReads: 50%")).text,
    /consistency no stale reads seen \(not guaranteed, .*; strong reads linearizable\)/,
  );
});

const wordings: readonly (readonly [title: string, file: string, ...expected: RegExp[]])[] = [
  [
    "a fault on several machines is plural",
    `systems: dynamodb
table: {}
workload: {rate: 10/s}
faults: [{at: 1s, kill: followers}]
settings: {leaderLease: 4s}`,
    /and storage-\S+ were killed/,
    /write latency [^(]*\(if served\)/,
  ],
  [
    "the outcome explains unsupported requests",
    "systems: dynamo\nworkload: {rate: 10/s, requests: {put-if-absent: 1, put: 1}}",
    /requests rejected \(\d+ writes that the system does not support\)/,
  ],
  [
    "throttling comes before the requests that were not sent",
    `systems: dynamodb
table: {wcu: 2}
workload: {rate: 20/s, writes: 1}
faults: [{at: 1s, outage: a, for: 3s}]`,
    /outcome: ▲ [\d.]+ % of requests throttled, .* not sent/,
  ],
  [
    "the share of index misses leaves out unchecked reads",
    `systems: dynamodb
table: {sortKey: day, indexes: [{name: by-state, partitionKey: state, wcu: 2, rcu: 500}], wcu: 50}
workload: {rate: 20/s, requests: {scan: 1, put: 3, query: 2}, sortKeys: time, attributes: {state: 3}, index: by-state, segments: 3}`,
    /consistency [5-9]\d(\.\d)? % of checked index reads missed an item/,
  ],
  [
    "a lag names a Region outage",
    `systems: dynamodb
table: {}
topology: {regions: {east: {}, west: {}}}
workload: {rate: 10/s}
faults: [{at: 1s, outage: west, for: 3s}]`,
    /the Region outage\)/,
  ],
  [
    "several systems have a fault line, and one note each on failed requests",
    `systems: [dynamodb, postgresql]
workload: {rate: 60/s, clients: 1}
faults: [{at: 1s, kill: leader, for: 6s}, {at: 1s, kill: followers, for: 6s}]`,
    /was killed.*In the other cases, such faults start at the same times/,
    /dynamodb [\d.]+ % .* note dynamodb: the retry quota/,
    /^(?!(.*dynamodb: the retry quota){2})/,
  ],
  [
    "a large rise in latency is a finding",
    `systems: cassandra
workload: {rate: 20/s, writes: 1}
faults: [{at: 2s, priorities: [a, b, c], delay: 20ms, for: 4s}]`,
    /outcome: ▲ Available, but faults raised p99 write latency from/,
  ],
];

for (const [title, file, ...expected] of wordings) {
  test(`${title} [slow]`, async (t) => {
    const { text } = await run(t, `${file}\nduration: 8s`);
    for (const pattern of expected) t.regex(text, pattern);
  });
}

test("failed conditions leave out requests that waited for the final healing", async (t) => {
  const { text } = await run(
    t,
    `systems: dynamodb
workload: {rate: 10/s, requests: {put-if-absent: 1}, keys: 3}
faults: [{at: 2s, crash: routers}]
duration: 14s`,
    "--verbose",
  );
  // Only the first put of each of the three keys meets its condition.
  t.regex(text, /requests 18 of \d+ served.*still waiting.*; 15 writes failed a condition/);
});

test("--verbose has the caveats of the plan behind a table's cost [slow]", async (t) => {
  const file = `systems: dynamodb
table: {}
workload: {rate: 10/s}
faults: [{at: 1s, kill: followers}]
settings: {leaderLease: 4s}
duration: 8s`;
  t.regex((await run(t, file, "--verbose")).text, /read the caveats.* Caveat: .*leaderLease/);
});
