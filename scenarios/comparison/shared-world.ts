/** The input that all systems in a comparison share: machines, clients, requests and faults. */

import type { Zone } from "../../sim/kernel/system.ts";
import { canonicalText } from "../../sim/kernel/trace/canonical-text.ts";
import { Fingerprint } from "../../sim/kernel/trace/fingerprint.ts";
import { isSound } from "../engine/overrides/under-random-faults.ts";
import type { Assembled } from "../engine/runner/assemble.ts";
import { prepare } from "../engine/runner/prepare.ts";
import { type Case, defaultSettle, type Scenario } from "../engine/scenario.ts";
import type { Script, ScriptOperation } from "../engine/shrinking/script.ts";
import { recordScript } from "../engine/shrinking/script-recorder.ts";
import { findZonePartitions, type ZonePartition } from "./zone-partitions.ts";

export interface SharedWorld {
  /** The original scenario, with adjusted machine counts. */
  readonly scenario: Scenario;
  /** The case that supplies the workload and faults. */
  readonly like: Case;
  /** The simulation, assembled with that case's system. */
  readonly assembled: Assembled;
  readonly script: Script;
  /** A hash of all requests, including their clients and times. */
  readonly hash: string;
  /** The network partitions between zones. */
  readonly cuts: readonly ZonePartition[];
  /** Maps a client address to its zone. */
  readonly zoneOf: ReadonlyMap<string, string>;
}

/**
 * With a single machine, an isolated zone could not hold a second replica, whatever the system
 * allows.
 */
const minMachinesPerZone = 2;

/**
 * Records the requests once, from a run without faults. Open-loop arrivals do not depend on
 * responses, and closed-loop clients then send at the same pace to every system.
 *
 * @throws RangeError with a user-facing message if the scenario cannot be deployed
 */
export function buildSharedWorld(scenario: Scenario, seed: number): SharedWorld {
  const baseCase = scenario.compared ?? scenario.cases.find(isSound) ?? scenario.cases[0]!;
  const { topology, settle = defaultSettle } = scenario;
  const zones = topology.zones.map(withMinMachines);
  const resizedScenario = { ...scenario, topology: { ...topology, zones } };
  const [prepared] = prepare({ ...resizedScenario, cases: [baseCase] }, { seed, changes: {} });
  const { assembled } = prepared!;
  const { schedule, phases, clientGroups } = assembled;
  const faultFree = { ...assembled, schedule: [], faults: [] };
  const recorded = recordScript(faultFree, seed, zones, phases.loadEnds, settle);
  const operations = recorded.operations.flatMap(splitBatch).map(assignPutValue);
  return {
    scenario: resizedScenario,
    like: baseCase,
    assembled,
    script: { ...recorded, operations, faults: schedule },
    hash: hashOperations(operations),
    cuts: findZonePartitions(schedule, zones),
    zoneOf: new Map(
      clientGroups.flatMap(({ clients }) => clients.map(({ address, zone }) => [address, zone])),
    ),
  };
}

const withMinMachines = (zone: Zone): Zone => ({
  ...zone,
  machines: zone.machines === 0 ? 0 : Math.max(minMachinesPerZone, zone.machines),
});

/** Splits a batch into single requests, because most databases do not support batches. */
const splitBatch = (operation: ScriptOperation): readonly ScriptOperation[] =>
  operation.call.kind === "batch"
    ? operation.call.calls.map(({ call }) => ({ ...operation, call }))
    : [operation];

/**
 * Sets a put's value to its 1-based position among the requests, so that it is the same for every
 * system.
 */
function assignPutValue(operation: ScriptOperation, index: number): ScriptOperation {
  const { call } = operation;
  const needsNoValue = call.kind !== "put" || call.value !== undefined || call.adds !== undefined;
  return needsNoValue ? operation : { ...operation, call: { ...call, value: index + 1 } };
}

function hashOperations(operations: readonly ScriptOperation[]): string {
  const fingerprint = new Fingerprint();
  for (const operation of operations) fingerprint.addText(canonicalText(operation));
  return fingerprint.hex();
}

/** Finds the scenario's case for the named system, which carries the scenario's settings for it. */
export const findCaseForSystem = (scenario: Scenario, name: string): Case | undefined =>
  [...(scenario.compared === undefined ? [] : [scenario.compared]), ...scenario.cases].find(
    (candidate) => isSound(candidate) && candidate.system.name === name,
  );
