import test from "ava";
import { findMetricRecord } from "../../../properties/metrics/metric-labels.ts";
import { toMetrics } from "../../../properties/metrics/metric-values.ts";
import type { LatencyMetricName } from "../../../properties/results/metric-records/latency-records.ts";
import { latencies } from "../../../properties/results/metric-records/latency-records.ts";
import {
  type MetricName,
  metricRecords,
} from "../../../properties/results/metric-records/metric-records.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../../engine/run.ts";
import { simulate } from "../../engine/testing/simulate.ts";
import { buildScenario } from "../build-scenario.ts";
import type { ScenarioDescription } from "../schema/description-type.ts";

const brief = { systems: "dynamodb", workload: { rate: "10/s" }, duration: "1s" };

const measure = (description: Partial<ScenarioDescription>) =>
  simulate(buildScenario({ ...brief, ...description })).cases[0]!.metrics;

test("an outage is compared with seconds() in the same unit", (t) => {
  const metrics = measure({ faults: [{ at: "1s", crash: "leader", for: "3s" }], duration: "5s" });
  t.false(metrics.longestOutage! < seconds(1));
  t.true(metrics.longestOutage! < seconds(3));
  t.true(metrics.longestOutageStart! > ms(900) && metrics.longestOutageStart! < seconds(2));
  // @ts-expect-error
  t.is(metrics.longestOutge, undefined);
});

test("every metric is converted from each unit of its kind [slow]", (t) => {
  const sizes = {
    time: { µs: 1, ms: ms(1), s: seconds(1), min: seconds(60) },
    share: { share: 1, "share of writes": 1, "%": 0.01 },
    dollars: { $: 1, µ$: 1e-6 },
    count: { count: 1 },
    number: { "1/s": 1, units: 1 },
  };
  for (const [name, { unit: kind, sources = [name] }] of metricRecords) {
    for (const [unit, size] of Object.entries(sizes[kind])) {
      const metrics = toMetrics(
        { [sources[0]!]: { value: 1, unit } },
        { system: "", features: [] },
      );
      t.is(metrics[name as MetricName], size, `${name} in ${unit}`);
    }
  }
});

test("the type of latency names matches their records", (t) => {
  const names: readonly LatencyMetricName[] = [
    ...(
      [
        "write",
        "read",
        "strongRead",
        "eventualRead",
        "query",
        "scan",
        "transactWrite",
        "transactGet",
      ] as const
    ).flatMap((type) => [
      `${type}LatencyP95` as const,
      ...(["Latency", "AttemptLatency", "LatencyWithFailures"] as const).flatMap((kind) =>
        (["P50", "P99", "Max"] as const).map((each) => `${type}${kind}${each}` as const),
      ),
    ]),
    ...(["write", "strongRead", "eventualRead"] as const).flatMap((type) =>
      (["Before", "During", "After"] as const).flatMap((period) =>
        (["P50", "P99"] as const).map((each) => `${type}Latency${period}Faults${each}` as const),
      ),
    ),
  ];
  t.deepEqual<string[], string[]>(names.toSorted(), Object.keys(latencies).sort());
});

test("the metrics of real runs are in base units, and the measures keep theirs [slow]", (t) => {
  const faults = [
    { at: "1s", isolate: "c", for: "2s" },
    { at: "4s", crash: "leader" },
  ];
  const indexes = [{ partitionKey: "state" }];
  const factors: Record<string, Record<string, number>> = {
    time: { µs: 1, ms: 1e3, s: 1e6 },
    dollars: { $: 1, µ$: 1e-6 },
  };
  const seen = new Set<string>();
  for (const description of [
    {
      systems: ["dynamodb", "dynamo", "cassandra", "mongodb", "postgres"],
      faults,
      duration: "12s",
    },
    { table: { wcu: 5, stream: true, indexes }, workload: { rate: "30/s" }, duration: "3s" },
    { table: { regions: ["us-east-1", "eu-west-1"] }, duration: "2s" },
  ] as const) {
    for (const { metrics, measures } of simulate(buildScenario({ ...brief, ...description })).cases)
      for (const [name, { value, unit }] of Object.entries(measures)) {
        const { unit: kind, sources } = findMetricRecord(name)!;
        const converted = metrics[name as MetricName]!;
        if (sources) continue;
        seen.add(unit);
        const expected = value * (factors[kind] ? factors[kind][unit]! : 1);
        t.true(Math.abs(converted - expected) <= expected * 1e-12, `${name} in ${unit}`);
        if (kind === "share") t.true(converted >= 0 && converted <= 1, name);
      }
  }
  for (const unit of ["µs", "ms", "s", "share", "$", "µ$"]) t.true(seen.has(unit), unit);
});

test("a count is 0 only if the system has it [slow]", (t) => {
  const list = (description: Partial<ScenarioDescription>) => {
    const { requestsThrottled, throttledByGsi, streamRecordsDiscarded, expiredItems } =
      measure(description);
    return [requestsThrottled, throttledByGsi, streamRecordsDiscarded, expiredItems];
  };
  const none = undefined;
  t.deepEqual(list({ systems: "cassandra" }), [none, none, none, none]);
  t.deepEqual(list({ systems: "dynamodb-partition" }), [none, none, none, none]);
  t.deepEqual(list({ table: { sortKey: "a", indexes: [{ sortKey: "b" }] } }), [
    0,
    none,
    none,
    none,
  ]);
  const table = { indexes: [{ partitionKey: "state" }], stream: true, ttl: "until" } as const;
  t.deepEqual(list({ table, workload: { rate: "10/s", requests: "get" } }), [0, 0, 0, 0]);
  t.deepEqual(list({ table: { regions: ["us-east-1", "eu-west-1"] } }), [0, none, 0, none]);
  t.deepEqual(list({ faults: [{ at: "500ms", "add-index": { partitionKey: "day" } }] }), [
    0,
    0,
    none,
    none,
  ]);
});

test("a run that stopped early has no metrics, and no result stores them", (t) => {
  const scenario = buildScenario(brief);
  t.deepEqual(simulate(scenario, { maxEvents: 100 }).cases[0]!.metrics, {});
  const { result } = runScenario(scenario, { seed: 1, mode: "fast", record: true }).recording;
  t.is(result.cases[0]!.metrics?.requestsServed, 1);
  t.false("metrics" in JSON.parse(JSON.stringify(result)).cases[0]);
});

test("the WCU per second of a hot key are metrics [slow]", (t) => {
  const metrics = measure({
    table: { wcu: 10_000 },
    workload: { rate: "100/s", writes: 1, itemBytes: "50KB", keys: 1 },
    duration: "4s",
  });
  // The key's seconds have 1,950, 1,000, 1,000 and 1,000 WCU.
  t.is(metrics.peakWriteUnitsPerSecond, 1_950);
  t.is(metrics.writeUnitsPerSecond, 4_950 / 4);
  t.is(metrics.peakReadUnitsPerSecond, 0);
  t.is(measure({ systems: "mongodb" }).writeUnitsPerSecond, undefined);
});
