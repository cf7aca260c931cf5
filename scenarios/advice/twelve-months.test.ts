import test from "ava";
import { formatPlanAnswer } from "../../properties/capacity/capacity-answer.ts";
import { recorded } from "../../sim/client/workload/workload.ts";
import { type PlanOptions, planCapacity } from "../capacity/plan/plan.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { readMetrics } from "../inputs/metrics/metrics-file.ts";
import { type AdviceOptions, adviseOnCapacity } from "./advice.ts";
import { testOppositeAssumptions } from "./opposite-assumptions.ts";

const advise = (options: AdviceOptions) => adviseOnCapacity({ skipsLatency: true, ...options });

function answer(options: PlanOptions): string {
  const plan = planCapacity(options);
  const { sentence } = formatPlanAnswer(plan, {}, testOppositeAssumptions(options, plan));
  return sentence.replaceAll("\u00a0", " ");
}

const withLsi: Partial<DescribedTable> = {
  sortKey: "sk",
  indexes: [{ name: "by-kind", kind: "local", sortKey: "kind", projection: "all" }],
};
const readings = { keys: "5", sortKeys: "time", writes: "1", rate: "200/s", length: "1h" };

test("an item collection is full when its items and LSI entries reach 10 GB", (t) => {
  const findHours = (load: object, table = withLsi) => {
    const { fullCollection } = planCapacity({ table, load: { ...readings, ...load } });
    return fullCollection && Math.round(fullCollection.at / 3_600e6);
  };
  // Each key gets 40 items per second, which take 1,100 bytes in the table and in the LSI.
  t.is(findHours({}), 34);
  t.is(findHours({ rate: "0/s:30min,400/s:30min" }), 34);
  t.is(findHours({ shards: "10" }), 339);
  t.is(findHours({ keys: "hot:0.2:1M" }), 34);
  t.is(findHours({ keys: "2000" }), undefined);
  t.is(findHours({ keys: "latest" }), undefined);
  // Overwrites add nothing, and 4.88M of 10M sort keys are drawn after -ln(0.512) × 10M / 40 s.
  t.is(findHours({ sortKeys: "1000" }), undefined);
  t.is(findHours({ sortKeys: "10M", items: "0" }), 46);
  t.is(findHours({}, { sortKey: "sk" }), undefined);
  const withTtl = { ...withLsi, expiry: "until" };
  t.is(findHours({ rate: "20/s" }, withTtl), undefined);
  t.is(findHours({ attributes: "until=7d" }, withTtl), 34);
});

test("a request log names the key whose item collection would fill first", (t) => {
  const listCaveats = (table: Partial<DescribedTable>) => {
    const log = {
      format: "csv",
      times: [0, 1e6, 2e6, 4e6],
      operations: ["put", "put", "put", "put"],
      keys: [0, 1, 1, 1],
      sorts: ["1", "1", "2", "3"],
      bytes: [900, 900, 900, 900],
      clients: [-1, -1, -1, -1],
      keyNames: ["cart", "sensor"],
      rejected: [],
      rejectedCount: 0,
    } as const;
    return planCapacity({ table, workload: recorded({ log, reads: "strong" }) }).caveats.join();
  };
  // Three items of 2,000 bytes with their LSI entries, in 4 s, fill 10 GB in 82.9 days.
  t.regex(listCaveats(withLsi), /the key sensor keeps growing .* after 82\.9\sdays/);
  t.notRegex(listCaveats({ sortKey: "sk" }), /item collection/);
});

test("a full item collection makes the answer no, or qualifies it if that comes later", (t) => {
  const plan = (load: object) => answer({ table: withLsi, load: { ...load } });
  t.regex(plan({ ...readings, length: "2days" }), /^No\. Inserts fail .*10 GB .* after 1\.41 days/);
  t.regex(plan(readings), /^Yes\..* If the load continues, .*10 GB .* after 1\.41 days/);
  t.regex(
    plan({ rate: "100/s", length: "1h" }),
    /is an insert .*rejects inserts after [\d.]+ days/,
  );
});

test("the recommendation keeps every item collection below its limit for 12 months [slow]", (t) => {
  const { asItIs, cures, warnings } = advise({ table: withLsi, load: readings });
  t.false(asItIs.meetsTarget);
  t.regex(warnings.join(), /GSI instead of the LSI/);
  for (const { load } of cures)
    t.is(planCapacity({ table: withLsi, load }).fullCollection, undefined);
  // One key receives 2.78 TB in a year, which is 259 times the limit.
  t.true(Number(cures[0]!.flags.shards) >= 1.2 * 259);
  const tooFast = advise({ table: withLsi, load: { ...readings, keys: "1", rate: "400/s" } });
  t.false(tooFast.cures.some(({ meetsTarget }) => meetsTarget));
});

test("an opposite that changes only the cost of later months is in the answer", (t) => {
  t.regex(
    answer({ load: { rate: "100/s" } }),
    /\$60\.77.*\(--keys latest\).*\$286\.73 in month 12/,
  );
});

/** Returns metrics of 200 reads and 100 writes per second. */
function createMetrics(seconds: number, points: number) {
  const rows = Array.from({ length: points }, (_, at) => {
    const time = new Date(Date.UTC(2026, 0, 1) + at * seconds * 1e3).toISOString();
    return `${time},${200 * seconds},${100 * seconds}`;
  });
  const header = "Label,ConsumedReadCapacityUnits,ConsumedWriteCapacityUnits";
  return readMetrics([header, ...rows].join("\n"));
}

test("metrics that can hide a peak do not justify less capacity [slow]", (t) => {
  for (const metrics of [createMetrics(86_400, 3), createMetrics(3_600, 6)]) {
    const { cures, warnings } = advise({ metrics });
    t.like(cures[0], { what: "current configuration", withHiddenPeak: 0 });
    t.true(cures[1]!.withHiddenPeak! > 0.05);
    t.regex(warnings[0]!, /can hide a peak.*1 or 5 minutes/);
  }
  const metrics = createMetrics(3_600, 6);
  t.is(advise({ metrics, load: { wcu: "700", rcu: "1400" } }).cures[0]!.withHiddenPeak, 0);
  t.regex(answer({ metrics, load: { wcu: "150", rcu: "300" } }), /within 5 min, the answer is no/);
  t.is(advise({ metrics: createMetrics(300, 24) }).cures[0]!.what, "auto scaling");
});

test("a hot GSI key that is the table's sort key gets shards that fit most placements [slow]", (t) => {
  const index = { name: "by-sk", partitionKey: "sk", sortKey: "pk", projection: "all" } as const;
  const table = { sortKey: "sk", indexes: [{ ...index, kind: "global" as const }] };
  const load = { writes: "1", keys: "sequential:1M", sortKeys: "1" };
  // A single job stays in on-demand mode, whose four partitions are too few for 3,600 WCU.
  const [once] = advise({ table, load: { ...load, rate: "3000/s:333s" } }).cures;
  t.like(once, { withMoreTraffic: 0, changesApplication: true, flags: { onDemand: "" } });
  t.true(Number(once!.flags.indexWarmWcu) <= 9_000);
  const grown = { ...once!.load, rate: "3600/s:333s" };
  t.true(planCapacity({ table, load: grown }).placementRisk! <= 0.1);
  const [best] = advise({ table, load: { ...load, rate: "3000/s", length: "333s" } }).cures;
  t.like(best, { meetsTarget: true, changesApplication: true });
  t.true(Number(best!.flags.sortKeys) >= 4);
  t.true(
    (planCapacity({ table, load: { ...best!.load, rate: "3600/s" } }).placementRisk ?? 0) <= 0.1,
  );
});

test("warm throughput is not proposed unless it meets the target", (t) => {
  const { cures, others } = advise({ load: { rate: "60000/s:10min", writes: "1", keys: "1G" } });
  t.false([...cures, ...others].some(({ flags }) => "warmWcu" in flags));
});

test("reads of many items under one key get more keys, and no cache", (t) => {
  const queries = { requests: "query", limit: "1", itemBytes: "100B", rate: "12000/s:90min" };
  const load = { ...queries, keys: "1", sortKeys: "200000" };
  const { cures, warnings } = advise({ table: { sortKey: "sk" }, load });
  t.regex(cures[0]!.what, /^\d+ shards per partition key/);
  t.regex(warnings.join(), /splits end the throttling after 18/);
  t.notRegex(warnings.join(), /cache|one item/);
});

test("a growing time series gets a time bucket, and the class that is cheaper for the year [slow]", (t) => {
  const load = { ...readings, keys: "hot:0.2:200", rate: "50/s", length: "24h" };
  const { cures, warnings } = advise({ table: withLsi, load });
  const [best] = cures;
  t.regex(warnings.join(), /--shards simulates the buckets/);
  // The busiest key is full after about 5.5 days, and the table grows by 290 GB per month.
  t.regex(best!.what, /^a time bucket in the partition key \(2\sdays\)/);
  t.is(best!.flags.tableClass, "standard-ia");
});

test("a table keeps its warm throughput in another mode, at no charge [slow]", (t) => {
  const job = { rate: "17000/s:177s,0/s", length: "24h", writes: "1", keys: "1M" };
  const { cures, warnings } = advise({ load: { ...job, wcu: "30000", rcu: "100" } });
  t.like(cures[0], { what: "on-demand mode", flags: { warmWcu: "30000" }, meetsTarget: true });
  t.notRegex(warnings.join(), /Pre-warming/);
  const table = { capacity: { mode: "on-demand" } } as const;
  const provisioned = { rate: "10/s", wcu: "20", warmWcu: "5000", warmRcu: "12000" };
  t.like(planCapacity({ table, load: provisioned }).bill.prewarming, { write: 1_000, read: 0 });
});

test("shards fit in most key placements, without pre-warming", (t) => {
  const index = { name: "by-topic", partitionKey: "topic", projection: "all" } as const;
  const table = { indexes: [{ ...index, kind: "global" as const }] };
  const load = { rate: "800/s", writes: "1", itemBytes: "2KB", keys: "1G", attributes: "topic=1" };
  const { cures, warnings } = advise({ table, load });
  t.notRegex(cures[0]!.what + warnings.join(), /warm throughput of|Pre-warming/);
  t.true((planCapacity({ table, load: cures[0]!.load }).placementRisk ?? 0) <= 0.1);
});

test("the recommendation serves spikes that last longer than those of the sample [slow]", (t) => {
  const reads = { length: "2h", writes: "0", itemBytes: "500B", keys: "1M" };
  const [best] = advise({ load: { ...reads, rate: "100/s:590s,12000/s:10s,repeat" } }).cures;
  const longer = { ...(best?.load ?? reads), rate: "100/s:585s,12000/s:15s,repeat" };
  t.is(planCapacity({ load: longer }).throttledShare, 0);
});

test("a single import does not justify leaving on-demand mode", (t) => {
  const load = { rate: "2500/s:5min", writes: "1", keys: "sequential:750000" };
  const { cures, warnings } = advise({ load });
  t.false("wcu" in (cures[0]?.flags ?? {}));
  t.is(advise({ load: { ...load, wcu: "1000", rcu: "5" } }).cures[0]!.what, "on-demand mode");
  // 750,000 write units at $0.625 per million.
  t.regex(warnings.join(), /a single occurrence costs \$0\.4[67]/);
});

test("queries of a whole hot item collection get a cache first", (t) => {
  const queries = { requests: "query", sortKeys: "100", itemBytes: "8KB", keys: "1" };
  const load = { ...queries, rate: "40/s", length: "10min" };
  const [best] = advise({ table: { sortKey: "sk" }, load }).cures;
  t.regex(best!.what, /^a cache \(DAX\), narrower queries or \d+ shards/);
});

test("the recommendation leaves the projection of an LSI as it is", (t) => {
  const load = { ...readings, keys: "200", rate: "20/s", itemBytes: "2KB" };
  const { cures, others } = advise({ table: withLsi, load });
  t.regex(cures[0]!.what, /^a time bucket/);
  t.false([...cures, ...others].some(({ flags }) => "projection" in flags));
});

test("only the GSI is pre-warmed if the table has enough partitions [slow]", (t) => {
  const index = { name: "by-shop", partitionKey: "shop", projection: "all" } as const;
  const table = { indexes: [{ ...index, kind: "global" as const }] };
  const load = { rate: "2500/s:1h", writes: "1", keys: "1G", attributes: "shop=zipf:0.1:8" };
  const { flags } = advise({ table, load }).cures[0]!;
  t.deepEqual(["warmWcu" in flags, "indexWarmWcu" in flags], [false, true]);
});
