import test from "ava";
import { planCapacity } from "../capacity/plan/plan.ts";
import type { DescribedIndex, DescribedTable } from "../engine/described-table.ts";
import {
  type AdviceOptions,
  adviseOnCapacity as adviseWithLatency,
  type CapacityAdvice,
} from "./advice.ts";
import { searchCapacity } from "./search.ts";
import { createTrialRunner } from "./trials.ts";

const adviseOnCapacity = (options: AdviceOptions) =>
  adviseWithLatency({ skipsLatency: true, ...options });

const named = ({ cures, others }: CapacityAdvice, what: string) =>
  [...cures, ...others].find((fix) => fix.what.startsWith(what))!;

const findCheapest = ({ cures }: CapacityAdvice) => cures.find(({ role }) => role === "cheapest")!;

const provisioned = (write: number, read: number) =>
  ({ mode: "provisioned", write, read }) as const;

const gsi = (name: string, about: Partial<DescribedIndex>): DescribedIndex => ({
  name,
  kind: "global",
  partitionKey: name,
  projection: "all",
  ...about,
});

test("advice covers a day, so burst capacity does not hide a shortage [slow]", (t) => {
  const advice = adviseOnCapacity({ load: { wcu: "100", rate: "120/s", writes: "1" } });
  const { asItIs, cures, length } = advice;
  t.is(length, 86_400_000_000);
  t.true(Math.abs(asItIs.throttledShare - 1 / 6) < 0.005);
  const best = findCheapest(advice);
  t.true(best.meetsTarget);
  t.true(Number(best.flags.wcu) >= 120 && Number(best.flags.wcu) <= 125);
  t.true(cures.every(({ served }) => served > asItIs.served));
});

test("reads and writes are sized separately [slow]", (t) => {
  const advice = adviseOnCapacity({ load: { wcu: "5", rcu: "1000", writes: "0.2", keys: "100" } });
  // 40 writes and 160 eventually consistent reads per second.
  const usual = named(advice, "fixed capacity with the peak at 70");
  t.like(usual, { flags: { wcu: "58", rcu: "115" }, meetsTarget: true });
  const { wcu, rcu } = findCheapest(advice).flags;
  t.true(Number(wcu) >= 40 && Number(wcu) <= 42 && Number(rcu) >= 80 && Number(rcu) <= 83);
});

test("a table's maximum throughput is removed or raised [slow]", (t) => {
  const advice = adviseOnCapacity({
    table: { capacity: { mode: "on-demand", maxWrite: 10 } },
    load: { rate: "30/s", writes: "1", length: "1h" },
  });
  t.false(advice.asItIs.meetsTarget);
  t.like(named(advice, "on-demand mode without"), { throttledShare: 0 });
  t.like(named(advice, "a maximum throughput"), { flags: { maxWcu: "90" }, meetsTarget: true });
});

test("a looser target allows less capacity", (t) => {
  const load = { wcu: "500", rate: "100/s", writes: "1", length: "6h" };
  const best = findCheapest(adviseOnCapacity({ load, maxThrottled: 0.2 }));
  t.true(best.throttledShare <= 0.2);
  t.true(Number(best.flags.wcu) >= 80 && Number(best.flags.wcu) <= 83);
});

test("each GSI gets its own capacity, and an index without queries keeps its RCU [slow]", (t) => {
  const capacity = provisioned(5, 70);
  const table: Partial<DescribedTable> = {
    capacity,
    indexes: [gsi("full", { capacity }), gsi("keys", { capacity, projection: "keys-only" })],
  };
  const load = { rate: "100/s", writes: "1", itemBytes: "4KB", sortKeys: "time", length: "2h" };
  const { cures, warnings } = adviseOnCapacity({ table, load });
  t.is(cures[0]!.flags.indexWcu, "full=572..2000:70%,keys=143..2000:70%");
  t.regex(cures[1]!.flags.indexWcu!, /^full=4[01]\d,keys=10\d$/);
  t.is(cures[0]!.flags.indexRcu, "70");
  t.regex(warnings.join(), /No index queries were given for full, keys \(--index\)/);
});

test("auto scaling is tuned for a daily cycle, and every result can be reproduced [slow]", (t) => {
  const load = { rate: "50/s:8h,50..1000/s:4h,1000..50/s:4h,50/s:8h", writes: "1" };
  let plans = 0;
  const advice = adviseOnCapacity({ load, onTrial: () => (plans += 1) });
  const best = findCheapest(advice);
  t.like(best, { what: "tuned auto scaling", meetsTarget: true });
  t.true(best.month! < 0.5 * named(advice, "lowest fixed").month!);
  t.true(plans <= 40, `${plans}`);
  for (const fix of advice.cures) {
    const { throttledShare, monthlyCost } = planCapacity({ load: fix.load });
    t.deepEqual([throttledShare, monthlyCost], [fix.throttledShare, fix.month]);
  }
});

test("sudden traffic on a new on-demand table needs warm throughput", (t) => {
  const advice = adviseOnCapacity({
    load: { rate: "20000/s", writes: "1", keys: "1M", length: "10min" },
  });
  t.false(advice.asItIs.meetsTarget);
  t.like(named(advice, "warm"), { flags: { warmWcu: "25000" }, meetsTarget: true });
});

test("warm throughput, not extra capacity, gives a GSI with few keys its partitions [slow]", (t) => {
  const capacity = provisioned(5, 5);
  const table = { capacity, indexes: [gsi("status", { capacity, sortKey: "updated_at" })] };
  const attributes = "status=zipf:0.1:24";
  const load = { rate: "4000/s", writes: "1", keys: "sequential:1e9", attributes };
  let plans = 0;
  const advice = adviseOnCapacity({ table, load, onTrial: () => (plans += 1) });
  const best = findCheapest(advice);
  t.true(best.meetsTarget);
  t.true(Number(best.flags.wcu) <= 4_100 && Number(best.flags.indexWcu) <= 4_100);
  t.truthy(best.flags.indexWarmWcu);
  t.true(plans <= 60, `${plans}`);
});

test("auto scaling gets the warm throughput that a spike needs [slow]", (t) => {
  const rate = "2000/s:6h,20000/s:20min,2000/s:1060min";
  const load = { wcu: "1000..40000", rcu: "100", rate, writes: "1", keys: "1e8" };
  let plans = 0;
  const advice = adviseOnCapacity({ load, onTrial: () => (plans += 1) });
  const tuned = named(advice, "tuned auto scaling");
  const byHand = planCapacity({ load: { ...load, wcu: "12000..28572", warmWcu: "25000" } });
  t.like(tuned, { meetsTarget: true, flags: { warmWcu: "25000" } });
  t.true(tuned.month! <= byHand.monthlyCost * 1.05, `${tuned.month}`);
  t.is(named(advice, "fixed capacity with").flags.warmWcu, undefined);
  t.true(plans <= 60, `${plans}`);
});

test("a note names each kind of configuration that was not found [slow]", (t) => {
  // The search cannot shard a GSI key whose values are not uniform.
  const table = { indexes: [gsi("state", { capacity: { mode: "on-demand" } })] };
  const rate = "100/s:30min,3000/s:30min";
  const load = { rate, writes: "1", keys: "1M", attributes: "state=hot:0.9:10" };
  const notes = adviseOnCapacity({ table, load }).notes.join();
  t.regex(notes, /no fixed capacity that meets the target/);
  t.regex(notes, /No auto scaling policy was found/);
  t.notRegex(adviseOnCapacity({ load: { length: "1h" } }).notes.join(), /found no/);
});

test("only sharding fixes a hot key, and it is labeled as a change to the application [slow]", (t) => {
  const { cures } = adviseOnCapacity({
    load: { rate: "2500/s", writes: "1", keys: "hot:0.9:1000", length: "1h" },
  });
  const fixes = cures.filter(({ meetsTarget }) => meetsTarget);
  t.true(fixes.length > 0);
  t.true(
    fixes.every(({ flags, changesApplication }) => changesApplication && Number(flags.shards) >= 3),
  );
});

test("a hot GSI key is sharded [slow]", (t) => {
  const table = { indexes: [gsi("state", { capacity: { mode: "on-demand" } })] };
  const load = { rate: "1500/s", writes: "1", keys: "1M", attributes: "state=1", length: "1h" };
  const [best] = adviseOnCapacity({ table, load }).cures;
  t.like(best, { meetsTarget: true, changesApplication: true });
  t.regex(best!.flags.attributes!, /^state=\d+$/);
});

test("eventually consistent reads are a change to the application, and are never first", (t) => {
  const { cures } = adviseOnCapacity({ load: { writes: "0", reads: "strong", length: "1h" } });
  t.like(cures.at(-1), { flags: { reads: "eventual" }, changesApplication: true });
  t.is(cures[0]!.changesApplication, undefined);
});

test("Standard-IA is recommended only if storage dominates the bill [slow]", (t) => {
  const load = { rate: "10/s", length: "1h" };
  t.is(
    adviseOnCapacity({ load: { ...load, stored: "2000GB" } }).cures[0]!.flags.tableClass,
    "standard-ia",
  );
  t.false(adviseOnCapacity({ load }).cures.some(({ flags }) => "tableClass" in flags));
});

test("a workload above the table quota gets advice that names the quota", (t) => {
  const load = { writes: "1", keys: "1M", length: "10min" };
  const { cures, notes, warnings } = adviseOnCapacity({ load: { ...load, rate: "60000/s" } });
  t.regex(warnings.join(), /The remaining limit is that table my-table needs 60,000 WCU/);
  t.false(cures.some(({ meetsTarget }) => meetsTarget));
  t.regex(notes.join(), /Provisioned mode was not searched.*quota.*AWS can raise/);
  const below = adviseOnCapacity({ load: { ...load, rate: "30000/s" } });
  t.is(named(below, "fixed capacity at the table quota").flags.wcu, "40000");
});

test("a shortage of the table does not hide one of a GSI from the search [slow]", (t) => {
  const capacity = { mode: "on-demand" } as const;
  const table = { indexes: [gsi("a", { capacity }), gsi("b", { capacity })] };
  const load = { rate: "100..5000/s:3h,5000..100/s:3h", requests: "put=3,query=7", index: "a" };
  const advice = adviseOnCapacity({ table, load });
  t.like(findCheapest(advice), { what: "tuned auto scaling", meetsTarget: true });
  t.true(named(advice, "lowest fixed").meetsTarget);
});

test("a quick search plans a few alternatives, with the cheapest first", (t) => {
  let plans = 0;
  const load = { wcu: "100", rate: "120/s", length: "1h", writes: "1" };
  const tried = searchCapacity(createTrialRunner({ load }, { onTrial: () => (plans += 1) }), {
    isQuick: true,
  });
  t.true(plans <= 5 && tried.length >= 3);
  const costs = tried.map(({ plan }) => plan.monthlyCost);
  t.deepEqual(
    costs,
    costs.toSorted((one, other) => one - other),
  );
  t.throws(() => adviseOnCapacity({ load, maxThrottled: 5 }), {
    message: /fraction from 0 to 1/,
  });
});

test("each outcome has the latency of its worst moment [slow]", (t) => {
  const { asItIs, cures } = adviseWithLatency({
    load: { wcu: "2", rate: "8/s", writes: "1", keys: "10" },
  });
  t.true(asItIs.waited! > 100, "throttled requests wait for a retry");
  t.true(cures.find(({ flags }) => "onDemand" in flags)!.waited! < 20);
});

test("the worst moment runs with the placement of the plan [slow]", (t) => {
  const load = { rate: "8/s", writes: "1", keys: "10", length: "5s" };
  const getLatency = (options: object) => adviseWithLatency({ load, ...options }).asItIs.waited;
  const fixed = getLatency({ placement: "fixed" });
  t.is(fixed, getLatency({ settings: { "topology.placement": "fixed" } }));
  t.not(fixed, getLatency({}));
  t.throws(() => getLatency({ settings: { "topology.placement": "fixd" } }), { message: /fixed/ });
});

test("static admission, which a plan does not model, is simulated [slow]", (t) => {
  const load = { wcu: "40", rate: "30/s", writes: "1", keys: "1", stored: "40GB" };
  t.is(adviseOnCapacity({ load }).asItIs.throttledShare, 0);
  t.true(adviseOnCapacity({ load, settings: { admission: "static" } }).asItIs.throttledShare > 0.3);
});
