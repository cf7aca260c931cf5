import test from "ava";
import { buildScenario } from "../../api/index.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { isServed } from "../../sim/client/request-classes.ts";
import { metricGroups } from "../results/metric-records/metric-records.ts";
import { listLimitCauses } from "./limit-causes.ts";
import { tallyRequests } from "./limit-rules.ts";

/** Returns the cause of each broken limit, by its metric. */
function explain(description: object, metrics: object) {
  const scenario = buildScenario({
    systems: "dynamodb",
    ...description,
    expect: { metrics },
  } as never);
  const { recording } = runScenario(scenario, {
    seed: 1,
    mode: "fast",
    record: true,
    testsCauses: false,
  });
  const causes = listLimitCauses(recording.cases[0]!);
  return Object.fromEntries(causes.map((each) => [each.check.compared!.metric!, each]));
}

const listIncidents = (causes: ReturnType<typeof explain>) =>
  Object.fromEntries(Object.entries(causes).map(([name, { incident }]) => [name, incident?.id]));

test("of two outages, the longer one broke a limit, unless a healthy run breaks it too [slow]", (t) => {
  const faults = [
    { at: "1s", pause: "leader", for: "600ms" },
    { at: "4s", crash: "leader" },
  ];
  const causes = explain(
    { workload: { rate: 40, writes: 1 }, faults, duration: "8s" },
    {
      longestOutage: { max: "300ms" },
      writeLatencyWithFailuresMax: { max: "300ms" },
      writeLatencyP95: { max: "50ms" },
      writeLatencyBeforeFaultsP99: { max: "1µs" },
      writesServed: { min: "99.9%" },
      availability: { min: "99%" },
      putsPerSecond: { min: 1_000 },
      failovers: { min: 5 },
    },
  );
  t.deepEqual(listIncidents(causes), {
    longestOutage: "outage-2",
    writeLatencyWithFailuresMax: "outage-2",
    writeLatencyP95: "outage-2",
    writeLatencyBeforeFaultsP99: undefined,
    writesServed: "outage-2",
    availability: "outage-2",
    putsPerSecond: undefined,
    failovers: undefined,
  });
  const { worst, check } = causes.writeLatencyWithFailuresMax!;
  t.is(worst!.latency, check.compared!.measure.value);
  t.false(isServed(causes.writesServed!.worst!.last));
  t.true(causes.writeLatencyBeforeFaultsP99!.worst!.invoked < 1e6);
  t.is(causes.putsPerSecond!.worst, undefined);
});

test("a tenant's limit has that tenant's worst request [slow]", (t) => {
  const tenants = { web: { rate: 30, writes: 1 }, batch: { rate: 30, writes: 1 } };
  const table = { wcu: 10, rcu: 10, start: "new" };
  const causes = explain(
    { table, tenants, duration: "4s" },
    { "web.throttledShare": { max: 0 }, "batch.throttledShare": { max: 0 } },
  );
  for (const name of ["web", "batch"])
    t.like(causes[`${name}.throttledShare`], {
      incident: { kind: "throttling" },
      worst: { last: { tenant: name } },
    });
});

test("a limit on lag names the lag incident or, without one, the write with the longest lag [slow]", (t) => {
  const explainLag = (wcu: number) =>
    explain(
      {
        table: {
          wcu: 100,
          rcu: 10,
          start: "new",
          indexes: [{ name: "by-day", partitionKey: "day", wcu }],
        },
        workload: { rate: 30, writes: 1 },
        duration: "4s",
      },
      { indexLagMax: { max: "1ms" } },
    ).indexLagMax!;
  t.is(explainLag(5).incident?.kind, "lag");
  const { incident, worst } = explainLag(200);
  t.deepEqual([incident, worst?.last.outcome], [undefined, "ok"]);
});

test("a limit on latency counts the workload's requests, and one on streams does not", (t) => {
  const recording = { operations: [], result: { faults: [] } } as never;
  const listMetrics = (group: string, isCounted: boolean) =>
    Object.keys(metricGroups[group]!).filter(
      (metric) =>
        Boolean(tallyRequests({ metric, prefix: undefined, bound: 1 }, recording)) === isCounted,
    );
  t.deepEqual(listMetrics("Latency", false), []);
  t.deepEqual(listMetrics("Streams", true), []);
});
