import test from "ava";
import { metricRecords } from "../../../properties/results/metric-records/metric-records.ts";
import { getSystemFamily } from "../../../sim/parts/settings/system-family.ts";
import { runFile } from "../run-file.test-helper.ts";
import { parseScenario } from "../scenario-file.ts";
import { findBoundedMetric } from "./metrics.ts";

const gsiTable = "systems: dynamodb\ntable: {indexes: [{name: by-state, partitionKey: state}]}";
const globalTable = "systems: dynamodb\ntopology: {regions: [us-east-1, eu-west-1]}";

/** Returns the verdict and the reason of each bound, by the metric's name. */
async function check(setup: string, metrics: string) {
  const { result } = await runFile(`${setup}\nduration: 2s\nexpect: {metrics: {${metrics}}}`);
  const bounds = result.cases[0]!.properties.filter(({ source }) => source === "the scenario file");
  const verdicts = Object.fromEntries(
    bounds.map(({ name, verdict }) => [name.split(" ")[0]!, verdict]),
  );
  return { result, verdicts, reasons: bounds.map(({ reason }) => reason) };
}

test("a bound is in the metric's own unit [slow]", async (t) => {
  const { verdicts } = await check(
    `${gsiTable}\nworkload: {rate: 40/s}`,
    `indexLagMax: {min: 1ms, max: 5s}, indexLagP50: {max: 100us}, longestOutageStart: {max: 2s}, splitBrainDuration: {max: 0s},
    onDemandCost: {min: 0.000001, max: 0.001}, wcuPerPut: {min: 1.5}, cacheHitShare: {max: 1%}`,
  );
  t.deepEqual(verdicts, {
    ...{ indexLagMax: "holds", longestOutageStart: "holds", splitBrainDuration: "holds" },
    ...{ onDemandCost: "holds", wcuPerPut: "holds" },
    ...{ indexLagP50: "broken", cacheHitShare: "broken" },
  });
});

test("a count that stayed at zero meets max: 0 and misses min: 1", async (t) => {
  const { verdicts } = await check(
    "systems: dynamodb",
    "splits: {max: 0}, throttledShare: {max: 0%}, throttledTableWriteKeyRangeThroughputExceeded: {max: 0}, requestsThrottled: {min: 1}",
  );
  t.deepEqual(Object.values(verdicts).sort(), ["broken", "holds", "holds", "holds"]);
  t.is(verdicts.requestsThrottled, "broken");
});

test("a bound on an error that did not occur names the errors that did", async (t) => {
  const { result } = await check(
    "systems: cassandra:ALL\nfaults: [{ at: 0s, kill: storage-a-1 }]\nsettings: { write_request_timeout: 100ms }",
    "failedWithNothing: {max: 0}",
  );
  t.regex(result.sentence, /this run has .*failedWithWriteTimeout/);
});

test("a metric without a value makes the run unknown, with the reason", async (t) => {
  for (const [bound, reason] of [
    ["fullyReplicatedAfter: {max: 1min}", /no replica was replaced/],
    ["refusedNoLaeder: {max: 0}", /no request ended with an error of this name/],
  ] as const) {
    const { result } = await check("systems: dynamodb", bound);
    t.is(result.verdict, "unknown");
    t.regex(result.sentence, reason);
  }
});

test("a metric of one Region is named after it", async (t) => {
  const { verdicts } = await check(
    globalTable,
    "eu-west-1.replicationLagP50: {min: 10ms}, us-east-1.writeLatencyP50: {max: 1ms}, writeConflicts: {max: 999}",
  );
  t.deepEqual(verdicts, {
    "eu-west-1.replicationLagP50": "holds",
    "us-east-1.writeLatencyP50": "broken",
    writeConflicts: "holds",
  });
});

test("a metric that the case cannot have is rejected with its line", async (t) => {
  for (const [setup, name, message] of [
    ["systems: dynamodb", "indexLagMax", /indexLagMax needs a GSI/],
    ["systems: dynamodb", "indexLagMx", /did you mean indexLagMax/],
    ["systems: dynamodb", "replicationLagMax", /needs an eventually consistent global table/],
    ["systems: dynamodb", "streamLagMax", /needs a single-Region table with a stream/],
    ["systems: dynamodb-partition", "fullyReplicatedAfter", /single replication group/],
    ["systems: postgres", "indexLagMax", /does not apply to postgres/],
    [gsiTable, "indexBackfillTime", /needs a GSI that add-index creates/],
    [globalTable, "eu-west-2.writeLatencyP50", /did you mean eu-west-1/],
  ] as const) {
    const text = `expect:\n  metrics:\n    ${name}: {max: 1s}\n${setup}`;
    const error = await t.throwsAsync(parseScenario(text), { message });
    t.regex(error.message, /^scenario.yaml:3:/);
  }
});

test("a file that expects throttling may serve nothing", async (t) => {
  const { cases } = await parseScenario(
    "systems: dynamodb\nexpect: {metrics: {throttledShare: {min: 50%}}}",
  );
  t.false(cases[0]!.expect.some(({ property }) => property.name === "serves-requests"));
  const guarded = await parseScenario(
    "systems: dynamodb\nexpect: {metrics: {throttledShare: {max: 50%}}}",
  );
  t.true(guarded.cases[0]!.expect.some(({ property }) => property.name === "serves-requests"));
});

const boundUnits: Readonly<Record<string, string>> = {
  µs: "time",
  ms: "time",
  s: "time",
  $: "dollars",
  µ$: "dollars",
};

test("every metric of a run can be bounded, in its unit and for its system [slow]", async (t) => {
  const faults = "faults: [{at: 1s, isolate: c, for: 2s}, {at: 4s, crash: leader}]\nduration: 12s";
  const files = [
    `systems: [dynamodb, dynamo, cassandra, mongodb, postgres, mysql]\n${faults}`,
    `systems: [dynamodb, mongodb, postgres]\nworkload: {requests: "add-one,transact-put,get"}\n${faults}`,
    `systems: dynamodb\ntable: {wcu: 5, rcu: 5, stream: new-and-old-images, indexes: [{name: by-state, partitionKey: state}]}
workload: {rate: 30/s, requests: "put,query,scan,get", index: by-state}\n${faults}`,
    `${globalTable}\nduration: 2s`,
  ];
  for (const file of files) {
    for (const { system, measures } of (await runFile(file)).result.cases) {
      for (const [name, { unit }] of Object.entries(measures)) {
        const metric = findBoundedMetric(name.slice(name.lastIndexOf(".") + 1));
        const kind = boundUnits[unit] ?? (unit.startsWith("share") ? "share" : "number");
        t.is<unknown, string>(
          metric?.unit === "count" ? "number" : metric?.unit,
          kind,
          `${name} of ${system}`,
        );
        t.true(metric?.systems?.includes(getSystemFamily(system)) ?? true, `${name} of ${system}`);
      }
    }
  }
});

test("the stream metrics of a global table can be bounded", async (t) => {
  const { verdicts } = await check(globalTable, "streamRecordsApplied: {max: 0}");
  t.deepEqual(verdicts, { streamRecordsApplied: "broken" });
});

test("only the metrics of the outage models have a label but no bound", (t) => {
  const unbounded = [...metricRecords.keys()].filter(
    (name) => findBoundedMetric(name) === undefined,
  );
  t.deepEqual(unbounded.sort(), [
    "dnsLookupsFailed",
    "emptyDnsRecordDuration",
    "staleDnsUpdateDelay",
    "timeToRepair",
  ]);
});
