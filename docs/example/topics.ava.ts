import { fc, testProp } from "@fast-check/ava";
import type { ExecutionContext } from "ava";
import type { ExpectDescription, Scenario, ScenarioDescription, TimelineEntry } from "quorate";
import { buildScenario, simulate } from "quorate";

fc.configureGlobal({ seed: 1, numRuns: 5 });

type DrawnKeys = fc.Arbitrary<Pick<ScenarioDescription, "faults" | "workload">>;

/** Scenarios with the `fixed` keys of a scenario file, the `drawn` ones and a seed. */
const scenarios = (fixed: ScenarioDescription, drawn: DrawnKeys) =>
  fc
    .tuple(drawn, fc.noShrink(fc.nat()))
    .map(([keys, seed]) => buildScenario({ workload: { rate: "10/s" }, ...fixed, ...keys, seed }));

/** Up to four of these faults, one after another. Each lasts 1 to 3 s. */
const timelines = (...faults: Omit<TimelineEntry, "at">[]): DrawnKeys =>
  fc
    .array(fc.tuple(fc.constantFrom(...faults), fc.integer({ min: 1, max: 3 })), { maxLength: 4 })
    .map((list) => ({
      faults: list.map(([fault, s], i) => ({ at: `${1 + 5 * i}s`, for: `${s}s`, ...fault })),
    }));

/** The verdict is "unknown" if a check had nothing to examine, so that is a failure too. */
function holds(t: ExecutionContext, scenario: Scenario) {
  const { verdict, sentence } = simulate(scenario);
  t.is(verdict, "holds", sentence);
}

// Leader election

const failovers = (expect: ExpectDescription) =>
  scenarios(
    { systems: "dynamodb", duration: "22s", expect },
    timelines({ crash: "leader" }, { pause: "leader" }),
  );

const fourSeconds = { metrics: { longestOutage: { max: "4s" } } };
testProp("writes resume within 4 s of a leader's failure", [failovers(fourSeconds)], holds);

const oneSecond = { metrics: { longestOutage: { max: "1s" } } };
testProp.failing("writes resume within 1 s", [failovers(oneSecond)], holds);

// Quorum writes

const replicaFailures = (systems: string) =>
  scenarios(
    { systems, duration: "22s", expect: { maxOutage: "1s", holds: "acknowledged-writes-survive" } },
    timelines({ restart: "storage-a" }, { restart: "storage-b" }),
  );

testProp("QUORUM writes need only two replicas", [replicaFailures("cassandra:QUORUM")], holds);

testProp.failing("ALL writes need only two replicas", [replicaFailures("cassandra:ALL")], holds);

// Network partitions

const partitions = (expect: ExpectDescription) =>
  scenarios(
    { systems: "dynamodb", duration: "22s", workload: { rate: "10/s", keys: 3 }, expect },
    timelines({ isolate: "a" }, { isolate: "b" }, { isolate: "c" }),
  );

testProp("strong reads stay linearizable", [partitions({ holds: "linearizable" })], holds);

const available = { metrics: { availability: { min: "100%" } } };
testProp.failing("both sides stay available", [partitions(available)], holds);

// GSI lag

const table = { indexes: [{ partitionKey: "state" }] };
const workload = { rate: "10/s", requests: "put", items: 0 };
const gsiLag = (indexLagMax: { max: string }) =>
  scenarios(
    { systems: "dynamodb", table, workload, duration: "22s", expect: { metrics: { indexLagMax } } },
    timelines({ isolate: "index-leader" }, { crash: "index-leader" }),
  );

testProp("a GSI lags by at most 5 s", [gsiLag({ max: "5s" })], holds);

testProp.failing("a GSI lags by at most 500 ms", [gsiLag({ max: "500ms" })], holds);

// Hot-partition throttling

const rates = fc.integer({ min: 10, max: 100 }).map((perSecond) => `${perSecond}/s`);
const hotKey = (metrics: Required<ExpectDescription>["metrics"]) =>
  scenarios(
    { systems: "dynamodb", table: { wcu: 10_000 }, duration: "6s", expect: { metrics } },
    rates.map((rate) => ({ workload: { rate, writes: 1, keys: 1, itemBytes: "50KB" } })),
  );

// A partition serves 1,000 WCU, and up to twice as much in its first second.
testProp("a key gets at most 1,200 WCU", [hotKey({ writeUnitsPerSecond: { max: 1_200 } })], holds);

testProp.failing("10,000 WCU serve a hot key", [hotKey({ throttled: { max: 0 } })], holds);
