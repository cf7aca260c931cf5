import test, { type ExecutionContext } from "ava";
import { preset } from "../../../sim/client/workload/presets.ts";
import { recorded } from "../../../sim/client/workload/workload.ts";
import type { DescribedIndex } from "../../engine/described-table.ts";
import type { Metrics } from "../../inputs/metrics/metrics-file.ts";
import { runEvents } from "./compare-models.test-helper.ts";
import { planCapacity } from "./plan.ts";
import { withStartingCapacity } from "./starting-capacity.ts";

const near = (t: ExecutionContext, actual: number | undefined, expected: number, share = 0.005) =>
  t.true(Math.abs(actual! - expected) <= share * expected, `expected ${expected}, got ${actual}`);

const [second, minute] = [1_000_000, 60_000_000];
const secondsPerMonth = 730 * 3_600;

const gsi: DescribedIndex = {
  name: "by-state",
  kind: "global",
  partitionKey: "state",
  projection: "all",
  capacity: { mode: "on-demand" },
};

const perMinute = (rates: readonly number[]) =>
  rates.map((rate, index) => ({ time: index * minute, units: 60 * rate }));

test("a plan lasts a day, and its bill follows the rates on every seed", (t) => {
  for (const seed of [1, 2, 3]) {
    const plan = planCapacity({ load: { rate: "1/s" }, seed });
    t.is(plan.requests, 86_400);
    near(t, plan.monthlyCost, (secondsPerMonth * (0.3 * 0.625 + 0.7 * 0.5 * 0.125)) / 1e6);
    t.deepEqual([plan.limits, plan.caveats], [[], []]);
  }
  near(t, planCapacity({ load: { rate: "50/day", wcu: "80" } }).monthlyCost, 45.55);
  t.is(planCapacity({ load: { rate: "5/s:1min,0/s:2min" } }).length, 3 * minute);
});

test("throttling starts when five minutes of burst capacity are used up", (t) => {
  const plan = planCapacity({
    load: { wcu: "100", rate: "120/s", writes: "1", start: "in-service" },
  });
  t.like(plan.limits, [
    { reason: "TableWriteProvisionedThroughputExceeded", limit: 100, demand: 120 },
  ]);
  near(t, plan.limits[0]!.from, (300 * 100 * second) / 20, 0.02);
  near(t, plan.throttledRequests, 20 * 86_400 - 300 * 100);
  t.is(plan.resources[0]!.write.peakRequested, 120);
});

test("retries save a short overload, as far as the SDK's attempts and quota allow", (t) => {
  const load = { wcu: "20", rate: "40/s:20s", writes: "1" };
  const throttled = (changes = {}) => planCapacity({ load, settings: changes }).throttledRequests;
  t.is(throttled({ "client.retries": "off" }), 800 - 22 * 20);
  t.true(throttled({ "client.sdk": "botocore-1.43" }) < 30);
  t.true(throttled({ "client.retryQuota": "100000" }) < throttled() - 20);
});

test("a hot key stays throttled after it is isolated, and shards remove the throttling", (t) => {
  const load = { rate: "3000/s", writes: "1", keys: "hot:0.5:100k" };
  const plan = planCapacity({ load });
  t.like(plan.limits, [{ kind: "partition", key: "hot-key", limit: 1_000 }]);
  t.like(plan.hotKeys[0], { key: "hot-key", share: 0.5, peak: 1_500 });
  near(t, plan.resources[0]!.write.consumed.at(-1), 2_500);
  t.deepEqual(plan.resources[0]!.partitions, { start: 4, end: 6 });
  t.true(planCapacity({ load: { ...load, shards: "10" } }).throttledShare < 0.001);
  t.deepEqual(planCapacity({ load }), plan);
  t.not(planCapacity({ load, seed: 2 }).throttledRequests, plan.throttledRequests);
});

test("splits divide a hot item collection, unless its sort keys ascend", (t) => {
  const lastRate = (sortKeys: string) =>
    planCapacity({
      table: { sortKey: "sk" },
      load: { rate: "3000/s", writes: "1", keys: "1", sortKeys, itemBytes: "100B", length: "2h" },
    }).resources[0]!.write.consumed.at(-1);
  near(t, lastRate("random"), 3_000);
  near(t, lastRate("time"), 1_000);
});

test("an on-demand table doubles every 30 minutes, unless it is warm", (t) => {
  const load = { rate: "10000/s", writes: "1", keys: "1e6", stored: "500GB" };
  const { resources, limits } = planCapacity({ load });
  // The first peak includes the tokens that the table starts with.
  for (const [at, rate] of [
    [10, 4_000],
    [40, 8_000],
    [70, 10_000],
  ] as const) {
    near(t, resources[0]!.write.consumed[at], rate, 0.04);
  }
  t.like(limits, [{ kind: "previous-peak", limit: 4_000 }]);
  t.deepEqual(planCapacity({ load: { ...load, warmWcu: "12000" } }).limits, []);
});

test("a GSI throttles the table's writes once its queue is full", (t) => {
  const load = { rate: "60/s", writes: "1", wcu: "100", indexWcu: "10" };
  const plan = planCapacity({ table: { indexes: [gsi] }, load });
  t.like(plan.limits, [{ resource: "by-state", resourceKind: "gsi", limit: 10, demand: 60 }]);
  near(t, plan.limits[0]!.from, (1_000 / 50) * second, 0.03);
  near(t, plan.throttledShare, 5 / 6);
  t.is(
    planCapacity({ table: { indexes: [gsi] }, load: { ...load, indexCoverage: "0.1" } })
      .throttledRequests,
    0,
  );
});

test("queries of a GSI consume its read capacity", (t) => {
  const { resources } = planCapacity({
    table: { indexes: [gsi] },
    load: {
      rate: "10/s",
      requests: "query",
      index: "by-state",
      keys: "1000",
      attributes: "state=1",
    },
  });
  t.deepEqual(
    resources.map(({ read }) => read.consumed[0]),
    [0, (10 * Math.ceil(1e6 / 4_096)) / 2],
  );
});

test("a table with auto scaling starts in service, unless it is new", (t) => {
  const load = { wcu: "5..1000", rate: "100/s" };
  const plan = planCapacity({ load });
  t.is(plan.throttledRequests, 0);
  near(t, plan.monthlyCost, 730 * (43 * 0.00065 + 50 * 0.00013));
  t.true(planCapacity({ load: { ...load, start: "new" } }).throttledRequests > 10_000);
  const scaling = { write: { least: 5, most: 1_000 } };
  const table = { capacity: { mode: "provisioned", read: 5, write: 5, scaling } } as const;
  t.like(withStartingCapacity(table, { load: { rate: "100/s" } }).capacity, { read: 5, write: 43 });
});

test("auto scaling reacts after five minutes, and decreases hourly after the fourth time", (t) => {
  const provisioned = (rate: string) =>
    planCapacity({ load: { wcu: "1..9000", writes: "1", keys: "1e6", rate, length: "1d" } })
      .resources[0]!.write.provisioned!;
  const rising = provisioned("70/s:10min,140/s");
  t.deepEqual([rising[14], rising[15]], [100, 200]);
  const halving = Array.from({ length: 10 }, (_, step) => `${512 >> step}/s:20min`);
  const falling = provisioned(`${halving.join(",")},0/s`);
  const decreases = [...falling.keys()].filter((at) => falling[at]! < falling[at - 1]!);
  t.deepEqual(
    decreases.slice(1, 6).map((at, index) => at - decreases[index]!),
    [20, 20, 20, 60, 60],
  );
});

test("--update-table takes effect after two minutes, and a rejected update is reported", (t) => {
  const plan = planCapacity({
    load: { wcu: "10", rate: "50/s", writes: "1", updateTable: "5min:on-demand,6min:20" },
  });
  t.like(plan, { mode: "on-demand", limits: [{ limit: 10 }] });
  near(t, plan.limits[0]!.until, 7 * minute, 0.1);
  t.regex(plan.caveats.join(), /rejects the update at 360 s, because the previous update/);
});

test("a slow consumer catches up after a finite job, unless its records expire first", (t) => {
  const plan = (rate: string, consumer = "batch=1") =>
    planCapacity({
      load: { rate, writes: "1", keys: "1", function: consumer },
      settings: { consumerProcessingTime: "250ms" },
    }).stream!;
  // 2,000 records take 500 s, and the last one arrives after 20 s.
  t.is(plan("100/s:20s").fallsBehindAt, undefined);
  near(t, plan("100/s:20s").maxAge, 480 * second);
  t.is(plan("100/s:20s", "batch=1,max-age=60s").fallsBehindAt, 0);
  t.is(plan("100/s:20s", "fails-on=key-0").fallsBehindAt, 0);
});

test("a slow consumer falls behind, and a failing one blocks its shard", (t) => {
  const load = { rate: "100/s", writes: "1", keys: "1", length: "1000s" };
  const { stream } = planCapacity({
    load: { ...load, function: "batch=1" },
    settings: { consumerProcessingTime: "250ms" },
  });
  t.like(stream, { records: 100_000, delay: { from: 0, until: 25_000 * second } });
  near(t, stream!.backlog.at(-1), 96_000);
  // The load ends, and the consumer processes 4 records per second.
  near(t, stream!.maxAge, 24_000 * second);
  t.is(planCapacity({ load: { ...load, function: "batch=100" } }).stream!.maxAge, 0);
  near(
    t,
    planCapacity({ load: { ...load, function: "fails-on=key-0" } }).stream!.maxAge,
    1_000 * second,
  );
});

test("new items add to the storage and to the bill", (t) => {
  const plan = planCapacity({
    table: { sortKey: "sk" },
    load: { rate: "100/s", writes: "1", sortKeys: "time", itemBytes: "4KB" },
  });
  near(t, plan.storedBytes.end, 8_640_000 * (4_096 + 100));
  near(t, plan.bill.lines.find(({ what }) => what === "storage")?.onDemand, 122, 0.02);
});

test("metrics count quiet minutes, and throttle events as demand", (t) => {
  const metrics: Metrics = { read: [], write: perMinute([0, 10, 0, 0]), period: minute };
  const plan = planCapacity({ metrics });
  t.like(plan, { length: 4 * minute, requests: 600 });
  near(t, plan.monthlyCost, (2.5 * secondsPerMonth * 0.625) / 1e6);
  const throttled = { read: [], write: perMinute([0, 5]) };
  const settings = { "client.attempts": "1" };
  t.is(planCapacity({ metrics: { ...metrics, throttled }, settings }).requests, 900);
  t.is(planCapacity({ metrics, scale: 3 }).requests, 1_800);
  const busy = { read: [], write: perMinute([9_000]), period: minute };
  t.deepEqual(planCapacity({ metrics: busy, load: { keys: "1e6" } }).limits, []);
});

test("a request log and a preset give their own rates and sizes", (t) => {
  const log = {
    format: "csv",
    times: [0, second, 2.5 * second],
    operations: ["put", "get", "delete"],
    keys: [0, 0, 0],
    bytes: [5_000, 0, 0],
    clients: [-1, -1, -1],
    keyNames: ["cart"],
    rejected: [],
    rejectedCount: 0,
  } as const;
  const plan = planCapacity({
    table: { indexes: [gsi] },
    workload: recorded({ log, reads: "strong" }),
  });
  t.like(plan, { requests: 3, length: 3 * second });
  t.deepEqual(
    plan.resources.map(({ read, write }) => [read.consumedUnits, write.consumedUnits]),
    [
      [2, 10],
      [0, 10],
    ],
  );
  t.is(planCapacity({ workload: preset("ycsb-a").workload() }).requests, 86_400_000);
});

test("defaults are listed with their flags, and given options are not", (t) => {
  const flags = (load = {}) => planCapacity({ load }).assumptions.map(({ flag }) => flag);
  for (const flag of [
    "--rate",
    "--length",
    "--writes",
    "--item-bytes",
    "--keys",
    "--reads",
    "--wcu",
  ]) {
    t.true(flags().includes(flag), flag);
  }
  t.false(flags({ itemBytes: "2KB" }).includes("--item-bytes"));
});

test("an option that the plan does not model is an error or a caveat", (t) => {
  const metrics = { read: [], write: perMinute([1]) };
  t.throws(() => planCapacity({ metrics, load: { rate: "5/s" } }), { message: /^--rate cannot/ });
  t.throws(() => planCapacity({ scale: 2 }), { message: /^--scale requires --workload/ });
  t.throws(() => planCapacity({ settings: { admission: "static" } }), { message: /admission=gac/ });
  t.throws(() => planCapacity({ settings: { burstSecond: "1" } }), { message: /burstSeconds/ });
  const lsi = { name: "l", kind: "local", sortKey: "rank", projection: "all" } as const;
  t.throws(
    () => planCapacity({ table: { sortKey: "sk", indexes: [lsi] }, load: { itemBytes: "210KB" } }),
    {
      message: /rejects every write/,
    },
  );
  t.regex(planCapacity({ settings: { leaderLease: "3s" } }).caveats.join(), /leaderLease/);
});

test("the flags of the worst moment make the event simulation throttle too [slow]", (t) => {
  const table = { indexes: [gsi] };
  const load = { wcu: "200", indexWcu: "20", writes: "1", keys: "100", rate: "10/s:1h,40/s:1h" };
  const { worstMoment } = planCapacity({ table, load });
  t.true(worstMoment.at > 60 * minute);
  t.like(worstMoment.load, { rate: "40/s", indexWcu: "20" });
  t.true(
    runEvents({ table, load: worstMoment.load, settings: worstMoment.changes }).throttledShare >
      0.1,
  );
});
