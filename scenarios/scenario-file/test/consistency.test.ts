/** A file's metrics and outcome show every stale, missing or lost result, and no others. */

import test from "ava";
import { describeCaseOutcome } from "../../../properties/outcome/case-outcome.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../scenario-file.ts";

async function run(system: string, text: string, seed = 1) {
  const file = await parseScenario(`systems: ["${system}"]\n${text}`);
  const options = { seed, mode: "fast", record: false } as const;
  const result = runScenario(file, options).recording.result.cases[0]!;
  const metric = (name: string) => result.measures[name]!.value;
  return { ...result, metric, outcome: describeCaseOutcome(result) };
}

const fixedTopology = "topology: { timerPhases: fixed, placement: fixed }";
const twoRegions = "table: { wcu: 200, regions: [us-east-1, us-west-2] }";

test("a read that misses another Region's write counts as stale", async (t) => {
  const { verdict, metric, outcome, properties } = await run(
    "dynamodb",
    `${twoRegions}
${fixedTopology}
workload: { rate: 20/s, keys: 3, writes: 50% }
expect: { violated: [no-stale-reads], metrics: { staleEventualReadShare: { max: 2% } } }`,
  );
  t.is(verdict, "broken");
  t.deepEqual([metric("staleEventualReadShare"), metric("staleReads")], [16 / 102, 16 / 102]);
  t.regex(properties.find(({ name }) => name === "no-stale-reads")!.reason, /^16 of 102 /);
  t.regex(outcome.consistency!.text, /^15.[67].% of eventual reads stale/);
  t.is(outcome.consistency!.detail, "Regions replicate asynchronously, after an assumed delay");
});

test("a read of a preloaded item of a global table is neither a violation nor evidence", async (t) => {
  const { verdict } = await run(
    "dynamodb",
    `${twoRegions}
duration: 3s
workload: { rate: 5/s, keys: 100, reads: strong, writes: 30% }
expect: { holds: [linearizable, no-stale-reads] }`,
  );
  t.is(verdict, "unknown");
});

test("strong reads can be stale across Regions", async (t) => {
  const workload = "workload: { rate: 20/s, keys: 3, writes: 50%, reads: strong }";
  const { metric, facts } = await run("dynamodb", `${twoRegions}\n${workload}`);
  t.true(metric("staleReads") > 0.05);
  t.like(facts!.staleness, { share: metric("staleReads"), reads: "all", includesStrong: true });
});

test("a read that does not find an expired row is not stale", async (t) => {
  const { verdict, metric } = await run(
    "cassandra:ALL",
    `settings: { clockError: 0ms, timeToLive: 1s }
workload: { rate: 20/s, keys: 20 }
expect: { holds: [no-stale-reads] }
duration: 5s`,
  );
  t.deepEqual([verdict, metric("staleReads")], ["holds", 0]);
});

test("GSI queries that miss a new item are counted [slow]", async (t) => {
  const { verdict, metric, outcome } = await run(
    "dynamodb",
    `${fixedTopology}
table: { partitionKey: usage, indexes: [{ name: by-media, partitionKey: media }] }
workload: { rate: 100/s, requests: { put: 1, query: 1 }, index: by-media, keys: 1G, items: 0, attributes: { media: 50 } }
duration: 10s
settings: { gsiDelay: 500ms, gsiDelayP99: 900ms }
expect: { metrics: { indexQueriesMissingItems: { max: 1% } } }`,
    2,
  );
  t.is(verdict, "broken");
  t.is(metric("indexQueriesMissingItems"), 169 / 514);
  t.is(metric("indexReadYourWritesViolations"), 36);
  t.regex(outcome.label, /^Cannot last: GSI by-media needs 521,661.RCU and sustains 40,000$/);
  t.regex(outcome.detail!, /32.9.% of index reads missed an item/);
});

const indexed = (index: string, workload: string): string => `duration: 5s
table: { indexes: [{ name: by-state, partitionKey: state, ${index} }] }
workload: { rate: 20/s, attributes: { state: 3 }, index: by-state, requests: { put: 2, query: 1 }, ${workload} }`;

test("a write that changes no projected attribute makes no entry stale", async (t) => {
  const { metric, staleness, outcome } = await run(
    "dynamodb",
    indexed("projection: keys-only, coverage: 0.5", "keys: 10"),
  );
  t.deepEqual([metric("staleQueries"), metric("indexReadYourWritesViolations")], [0, 0]);
  t.deepEqual(staleness![0]!.behind, [staleness![0]!.items]);
  t.is(outcome.tone, "good");
});

test("an index on a lagging standby misses items, and one on the primary does not [slow]", async (t) => {
  for (const standbyReads of ["on", "off"]) {
    const { metric } = await run(
      "postgres",
      `settings: { applyDelay: 500ms, standbyReads: ${standbyReads} }
${indexed("", "keys: 1000, items: 0")}`,
    );
    t.is(metric("indexQueriesMissingItems") > 0, standbyReads === "on");
  }
});

test("a filter on a GSI returns the matching items", async (t) => {
  const { verdict, metric } = await run("dynamodb", indexed("", "keys: 10, filter: state"));
  t.is(verdict, "holds");
  t.true(metric("itemsPerQuery") > 0);
  t.is(metric("indexQueriesMissingItems"), 0);
});

test("strong LSI reads are never stale, with deletes, moves, filters and limits [slow]", async (t) => {
  for (const option of ["filter: n", "limit: 2"]) {
    const { verdict, metric } = await run(
      "dynamodb",
      `duration: 3s
table: { sortKey: s, indexes: [{ name: by-n, sortKey: n }] }
workload: { rate: 100/s, reads: strong, keys: 2, sortKeys: 4, sets: [n], attributes: { n: 3 }, index: by-n, ${option},
  requests: { put: 1, query: 3, scan: 1, delete: 1, add-one: 1, transact-put: 1 } }`,
    );
    t.deepEqual([verdict, metric("staleQueries")], ["holds", 0]);
  }
});

test("queries, scans and read transactions can be stale across Regions [slow]", async (t) => {
  const { facts, outcome } = await run(
    "dynamodb",
    `${twoRegions}
duration: 5s
workload: { rate: 30/s, keys: 3, requests: { put: 2, query: 1, scan: 1, transact-get: 1 } }`,
  );
  t.deepEqual(
    facts!.queries!.map(({ stale }) => stale > 0),
    [true, true],
  );
  t.is(outcome.consistency!.tone, "degraded");
});

const deletedCounters =
  "duration: 5s\nworkload: { rate: 20/s, keys: 5, requests: { add-one: 3, delete: 1 } }";
const noLostUpdates = "expect: { holds: [no-lost-updates] }";

test("deleting a counter loses no increment", async (t) => {
  for (const system of ["dynamodb", "mongodb", "postgres"]) {
    const { verdict, metric } = await run(system, `${deletedCounters}\n${noLostUpdates}`);
    t.deepEqual([verdict, metric("lostIncrements"), metric("appliedTwice")], ["holds", 0, 0]);
  }
});

test("the expiry of a counter loses no increment", async (t) => {
  const { verdict, metric } = await run(
    "dynamodb",
    `${noLostUpdates}
table: { ttl: expires }
settings: { maxTtlDeletionDelay: 1s, ttlScanInterval: 1s }
workload: { rate: 10/s, keys: 20, attributes: { expires: 2s }, sets: [expires], requests: { add-one: 3, get: 1, scan: 1 }, reads: strong }`,
  );
  t.true(metric("expiredItems") > 0);
  t.not(verdict, "broken");
  t.deepEqual(
    ["lostIncrements", "appliedTwice", "staleReads", "staleQueries"].map(metric),
    [0, 0, 0, 0],
  );
});

test("deletes do not hide increments that were applied twice", async (t) => {
  const { metric } = await run("dynamodb", `client: { timeout: 3ms }\n${deletedCounters}`);
  t.true(metric("appliedTwice") > 0);
});

test("Cassandra's counters cannot be reused after a delete, or be put", async (t) => {
  const { verdict, outcome } = await run("cassandra", deletedCounters);
  t.is(verdict, "holds");
  t.regex(outcome.cause!, /^a deleted counter ignores later increments/);
  await t.throwsAsync(
    run("cassandra", "workload: { requests: { add-one: 1, read-then-put: 1 } }"),
    { message: /no puts to an atomic counter/ },
  );
});

test("a write that a final read misses, but a replica has, is not lost", async (t) => {
  const { metric } = await run(
    "cassandra:ALL",
    `settings: { clockError: 0ms }
workload: { rate: 20/s, keys: 300, writes: 100% }
faults: [{ at: 5s, crash: followers, for: 5s }]
duration: 15s`,
  );
  t.deepEqual([metric("lost"), metric("writesReadBack")], [0, metric("acknowledged")]);
});

test("lost updates are found although a delete of the counter timed out", async (t) => {
  const { metric } = await run(
    "dynamodb",
    `table: { wcu: 100 }
workload: { rate: 20/s, requests: { read-then-put: 2, delete: 3 }, keys: 3 }
faults: [{ at: 1s, crash: leader, for: 5s }]
duration: 6s`,
    90_047,
  );
  t.true(metric("lostUpdates") > 0);
});

test("the final reads do not count as reads with conflicting versions", async (t) => {
  const { metric } = await run("dynamo", "workload: { writes: 100%, keys: 3 }\nduration: 2s");
  t.true(metric("maxSiblingsPerKey") > 1);
  t.is(metric("siblingReads"), 0);
});

test("writes that survive on one replica are reported if the final reads miss them", async (t) => {
  const { metric, outcome } = await run(
    "cassandra:QUORUM",
    `duration: 3s
workload: { rate: 30/s, keys: 100, requests: put, items: 0 }
faults: [{ at: 2s, crash: followers, for: 500ms }]`,
  );
  t.is(metric("lost"), 0);
  t.true(metric("missedByFinalReads") > 0);
  t.like(outcome.loss, { tone: "degraded" });
  t.regex(outcome.loss!.detail!, /still on at least one replica, .* unsynced commit log/);
});

for (const [system, fault, settings] of [
  ["cassandra", "crash", "{ gossipSettleRounds: 0 }"],
  ["dynamo", "wipe", "{}"],
] as const) {
  test(`${system}: later writes do not prove that a ${fault} of all nodes lost nothing`, async (t) => {
    const { verdict, outcome } = await run(
      system,
      `duration: 12s
settings: ${settings}
workload: { rate: 10/s, keys: 2, requests: put }
faults: [${["a", "b", "c"].map((zone) => `{ at: 2s, ${fault}: storage-${zone}-1, for: 500ms }`).join()}]
expect: { holds: [acknowledged-writes-survive] }`,
    );
    t.is(verdict, "unknown");
    t.not(outcome.loss?.tone, "good");
  });
}

test("updates that are lost after stale reads are not attributed to a race", async (t) => {
  const { facts } = await run(
    "cassandra",
    `duration: 12s
settings: { gossipSettleRounds: 0 }
workload: { rate: 5/s, keys: 20, requests: read-then-put }
faults: [{ at: 4s, crash: followers, for: 500ms }]`,
  );
  const loss = facts!.writes.losses.find(({ kind }) => kind === "lost-updates");
  t.is(loss?.cause, "clients overwrote values that their stale reads had missed");
});
