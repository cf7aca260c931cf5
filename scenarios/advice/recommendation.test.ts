import test from "ava";
import { propertySeed as firstSeed } from "../../scripts/seed-properties.js";
import { planCapacity } from "../capacity/plan/plan.ts";
import type { DescribedTable } from "../engine/described-table.ts";
import { readMetrics } from "../inputs/metrics/metrics-file.ts";
import { readProvisioned } from "../inputs/workload/option-values.ts";
import { type AdviceOptions, adviseOnCapacity } from "./advice.ts";
import { checkDrawnAdvice } from "./drawn-advice.test-helper.ts";

const advise = (options: AdviceOptions) => adviseOnCapacity({ skipsLatency: true, ...options });

for (const seed of [firstSeed, firstSeed + 1]) {
  test(`the first recommendation for drawn case ${seed} is safe to deploy [slow]`, async (t) => {
    t.deepEqual((await checkDrawnAdvice(seed)).defects, []);
  });
}

test("the first recommendation for 30 drawn cases is safe to deploy [slow]", async (t) => {
  t.timeout(600_000);
  const cases = [];
  for (let seed = firstSeed + 2; cases.length < 30; seed += 1)
    cases.push(await checkDrawnAdvice(seed));
  t.deepEqual(
    cases.flatMap(({ defects }) => defects),
    [],
  );
  // Recommending on-demand mode every time would also be safe.
  t.true(cases.filter(({ what }) => what.includes("auto scaling")).length >= 10);
});

test("a steady load runs at 70% utilization, and the cheapest fit follows with its risk [slow]", (t) => {
  const [best, cheapest] = advise({ load: { wcu: "100", rate: "120/s", writes: "1" } }).cures;
  t.like(best, { role: "recommended", flags: { wcu: "172..400:70%" }, withMoreTraffic: 0 });
  t.like(cheapest, { role: "cheapest", flags: { wcu: "120" }, meetsTarget: true });
  t.true(Math.abs(cheapest!.withMoreTraffic! - 1 / 6) < 0.001);
  t.is(best!.withMovedPeak, undefined);
});

test("the maximum of auto scaling is well above the peak of a daily cycle [slow]", (t) => {
  const load = { rate: "100..2000/s:12h,2000..100/s:12h", writes: "1", keys: "1M" };
  const {
    cures: [best],
    asItIs,
  } = advise({ load });
  t.like(readProvisioned(best!.flags.wcu!), { most: 6_000, target: 0.7 });
  t.true(best!.month! < asItIs.month! / 2);
  const rate = "120..2400/s:12h,2400..120/s:12h";
  t.is(planCapacity({ load: { ...best!.load, rate } }).throttledShare, 0);
});

test("a peak at the start of the sample is also served at any other time [slow]", (t) => {
  const load = { rate: "2000/s:4h,400/s:20h", writes: "1", keys: "1M" };
  const [best, cheapest] = advise({ load }).cures;
  const plan = (fix: typeof best, start: number) => {
    const rate = `480/s:${start}s,2400/s:4h,480/s:${72_000 - start}s`;
    return planCapacity({ load: { ...fix!.load, rate } }).throttledShare;
  };
  t.regex(best!.what, /^auto scaling/);
  for (let second = 0; second < 60; second += 5) t.true(plan(best, 36_000 + second) <= 0.001);
  t.true(cheapest!.withMoreTraffic! <= 0.001 && cheapest!.withMovedPeak! > 0.001);
  t.true(Math.abs(plan(cheapest, 36_000) - cheapest!.withMovedPeak!) < 0.001);
});

test("a global table never gets fixed write capacity [slow]", (t) => {
  const regions = ["us-east-1", "us-east-2", "us-west-2"];
  for (const writes of ["0.5", "0"]) {
    const load = { rate: "100/s", writes, wcu: "72", rcu: "72", length: "2h" };
    const { cures, others, warnings } = advise({ table: { regions }, load });
    t.regex(warnings.join(), /global table only in on-demand mode or with auto scaling/);
    t.notDeepEqual(cures[0]!.flags, {});
    for (const fix of [...cures, ...others]) t.regex(fix.load.wcu ?? "..", /\.\./, fix.what);
  }
});

test("a KEYS_ONLY GSI is sized for the inserts into its table [slow]", (t) => {
  const capacity = { mode: "provisioned", read: 5, write: 5 } as const;
  const table: Partial<DescribedTable> = {
    capacity,
    indexes: [{ name: "a", kind: "global", partitionKey: "a", projection: "keys-only", capacity }],
  };
  const load = { onDemand: "", rate: "100/s", writes: "1", keys: "1G" };
  const { cures, warnings } = advise({ table, load });
  for (const { flags } of cures.slice(0, 2)) t.true(readProvisioned(flags.indexWcu!)!.least >= 100);
  t.is(cures[0]!.flags.indexRcu, "5..12000:70%");
  t.regex(warnings.join(), /No index queries were given for a/);
});

test("a GSI that overwrites leave unchanged can still scale for inserts [slow]", (t) => {
  const capacity = { mode: "provisioned", read: 5, write: 5 } as const;
  const table: Partial<DescribedTable> = {
    capacity,
    indexes: [{ name: "a", kind: "global", partitionKey: "a", projection: "keys-only", capacity }],
  };
  const { cures } = advise({ table, load: { rate: "100/s", writes: "1", length: "1h" } });
  t.like(readProvisioned(cures[0]!.flags.indexWcu!), { least: 5, most: 4_000 });
});

test("the reads of one item get a cache or copies, and not shards", (t) => {
  const { cures } = advise({ load: { rate: "10000/s", writes: "0", keys: "1", length: "1h" } });
  t.regex(cures[0]!.what, /^a cache \(DAX\) or \d+ copies of each hot item/);
  t.false(cures.some(({ what }) => what.includes("shard")));
});

test("on-demand mode is recommended if it costs little more [slow]", (t) => {
  const [best, cheapest] = advise({ load: { wcu: "1", rate: "5/s", writes: "1" } }).cures;
  t.is(best!.what, "on-demand mode");
  t.true(cheapest!.month! < best!.month!);
});

test("a table with enough headroom is kept, and one without is not [slow]", (t) => {
  const load = { rate: "100/s", writes: "1", length: "2h", rcu: "1" };
  const recommend = (wcu: string) => advise({ load: { ...load, wcu } }).cures[0]!;
  t.like(recommend("140"), { what: "current configuration", role: "recommended" });
  t.is(recommend("105").flags.wcu, "143..300:70%");
  t.like(recommend("10..150"), {
    what: "a higher auto scaling maximum",
    flags: { wcu: "10..300" },
  });
});

test("a schedule that is fitted to the sample is not kept [slow]", (t) => {
  const load = { rate: "50/s:1h,100/s:1h", writes: "1", wcu: "65", updateTable: "50min:130" };
  const { asItIs, cures } = advise({ load });
  t.is(asItIs.withMoreTraffic, 0);
  t.is(cures[0]!.load.updateTable, undefined);
});

test("a raised quota is used, and the account quota is respected [slow]", (t) => {
  const load = { rate: "35000/s", writes: "1", keys: "1G", length: "2h" };
  const settings = { tableQuota: "200000", accountQuota: "200000" };
  t.like(advise({ load, settings }).cures[0], {
    flags: { wcu: "50000..100000:70%" },
    withMoreTraffic: 0,
  });
  const limited = advise({ load, settings: { tableQuota: "200000", accountQuota: "45000" } });
  t.false(limited.cures.some(({ flags }) => "wcu" in flags));
  t.regex(limited.notes.join(), /--set accountQuota=/);
  t.regex(advise({ load }).warnings.join(), /With 20% more traffic.* needs 42,000 WCU.*tableQuota/);
});

test("every fix for a throttled table serves more requests", (t) => {
  const load = { rate: "60000/s", writes: "1", keys: "1G", warmWcu: "40000", length: "1h" };
  t.deepEqual(advise({ load }).cures, []);
  const { asItIs, cures } = advise({ load: { rate: "2/s", writes: "1", wcu: "1", length: "10s" } });
  t.true(cures.length > 0 && cures.every(({ served }) => served > asItIs.served));
});

/** Six hours of metrics, in whose first two hours the GSI has ten times as many reads. */
function adviseOnMetrics(capacity: DescribedTable["capacity"], columns: number) {
  const [read, write] = ["ConsumedReadCapacityUnits", "ConsumedWriteCapacityUnits"];
  const rows = [
    ["Label", write, read, write, read],
    ["GlobalSecondaryIndexName", "", "", "a", "a"],
    ...Array.from({ length: 360 }, (_, minute) => [
      new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString(),
      ...[500, 50, 10, minute < 120 ? 2_000 : 200].map((rate) => 60 * rate),
    ]),
  ];
  const table: Partial<DescribedTable> = {
    capacity,
    indexes: [{ name: "a", kind: "global", partitionKey: "a", projection: "all", capacity }],
  };
  const text = rows.map((row) => row.slice(0, 1 + columns).join()).join("\n");
  return advise({ table, metrics: readMetrics(text, table) });
}

test("the peak in the metrics of a GSI is moved too [slow]", (t) => {
  const [best, cheapest] = adviseOnMetrics({ mode: "on-demand" }, 4).cures;
  t.true(readProvisioned(best!.flags.indexRcu!)!.least > 1_000);
  t.true(best!.withMovedPeak! <= 0.001 && cheapest!.withMovedPeak! > 0.001);
});

test("capacity that the metrics do not show keeps its value or its mode [slow]", (t) => {
  const { cures, warnings } = adviseOnMetrics({ mode: "provisioned", read: 77, write: 77 }, 3);
  t.like(cures[0]!.flags, { wcu: "715..2000:70%", indexRcu: "77" });
  t.regex(warnings.join(), /do not include the reads of GSI a.*keeps its current value/);
  const onDemand = adviseOnMetrics({ mode: "on-demand" }, 3);
  t.false([...onDemand.cures, ...onDemand.others].some(({ flags }) => "wcu" in flags));
});

test("the warnings name ignored resources, month 12 and the charge for pre-warming [slow]", (t) => {
  const note = { kind: "ignored", subject: "backup", affectsAnswer: true } as const;
  const table = { sortKey: "at", noteDetails: [{ ...note, text: "Ignored the resource backup." }] };
  const load = { rate: "0/s:1h,20000/s:10min", writes: "1", keys: "1M", sortKeys: "time" };
  const text = advise({ table, load }).warnings.join(" ");
  for (const pattern of [/Ignored the resource/, /in month 12/, /Pre-warming costs about \$\d/]) {
    t.regex(text, pattern);
  }
});

test("the table class is chosen together with the capacity mode", (t) => {
  const load = { rate: "600/s", writes: "0.25", stored: "3TB", length: "1h" };
  const [best] = advise({ load }).cures;
  t.is(best!.flags.tableClass, "standard-ia");
  t.regex(best!.flags.wcu!, /:70%$/);
});

test("--index-wcu applies to a GSI that has no capacity of its own", (t) => {
  const indexes = [{ name: "a", kind: "global", partitionKey: "a", projection: "all" }] as const;
  const load = { wcu: "100", indexWcu: "7", rate: "1/s", length: "1min" };
  t.is(planCapacity({ table: { indexes }, load }).resources[1]!.write.provisioned![0], 7);
});
