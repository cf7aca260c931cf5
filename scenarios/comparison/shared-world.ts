/** What all systems of a comparison are given: machines, clients, every request, and every fault. */

import type { Zone } from "../../sim/kernel/system.ts";
import { canonicalText } from "../../sim/kernel/trace/canonical-text.ts";
import { Fingerprint } from "../../sim/kernel/trace/fingerprint.ts";
import { isSound } from "../engine/overrides/under-random-faults.ts";
import type { Assembled } from "../engine/runner/assemble.ts";
import { prepare } from "../engine/runner/prepare.ts";
import { type Case, defaultSettle, type Scenario } from "../engine/scenario.ts";
import type { Script, ScriptOperation } from "../engine/shrinking/script.ts";
import { writeDown } from "../engine/shrinking/write-down.ts";
import { type Cut, cutsOf } from "./cuts.ts";

export interface SharedWorld {
  /** As it is, but for machines. */
  readonly scenario: Scenario;
  /** The case whose load and faults these are. */
  readonly like: Case;
  /** Laid out with the system of that case. */
  readonly assembled: Assembled;
  readonly script: Script;
  /** Of all requests: who asks for what and when. */
  readonly hash: string;
  readonly cuts: readonly Cut[];
  /** By a client's address. */
  readonly zoneOf: ReadonlyMap<string, string>;
}

/** With a single machine a zone that is cut off could keep no second copy, whatever its system allows. */
const leastMachines = 2;

/**
 * Requests are written down once, as clients ask for them while nothing is wrong: with open arrivals
 * they do not depend on answers, and where clients wait for these, all systems are asked at one pace.
 * Throws a RangeError, whose message is a sentence, for a scenario that cannot be laid out.
 */
export function sharedWorld(scenario: Scenario, seed: number): SharedWorld {
  const like = scenario.compared ?? scenario.cases.find(isSound) ?? scenario.cases[0]!;
  const { topology, settle = defaultSettle } = scenario;
  const zones = topology.zones.map(withMachines);
  const laidOut = { ...scenario, topology: { ...topology, zones } };
  const [prepared] = prepare({ ...laidOut, cases: [like] }, { seed, changes: {} });
  const { assembled } = prepared!;
  const { schedule, phases, clientGroups } = assembled;
  const calm = { ...assembled, schedule: [], faults: [] };
  const written = writeDown(calm, seed, zones, phases.loadEnds, settle);
  const operations = written.operations.flatMap(oneByOne).map(numbered);
  return {
    scenario: laidOut,
    like,
    assembled,
    script: { ...written, operations, faults: schedule },
    hash: hashOf(operations),
    cuts: cutsOf(schedule, zones),
    zoneOf: new Map(
      clientGroups.flatMap(({ clients }) => clients.map(({ address, zone }) => [address, zone])),
    ),
  };
}

const withMachines = (zone: Zone): Zone => ({
  ...zone,
  machines: zone.machines === 0 ? 0 : Math.max(leastMachines, zone.machines),
});

/** Most databases know no batches. */
const oneByOne = (operation: ScriptOperation): readonly ScriptOperation[] =>
  operation.call.kind === "batch"
    ? operation.call.calls.map(({ call }) => ({ ...operation, call }))
    : [operation];

/** A put's value is its place among the requests, from 1: the same for every system. */
function numbered(operation: ScriptOperation, index: number): ScriptOperation {
  const { call } = operation;
  const isOwn = call.kind !== "put" || call.value !== undefined || call.adds !== undefined;
  return isOwn ? operation : { ...operation, call: { ...call, value: index + 1 } };
}

function hashOf(operations: readonly ScriptOperation[]): string {
  const print = new Fingerprint();
  for (const operation of operations) print.addText(canonicalText(operation));
  return print.hex();
}

/** The scenario's own system of this name, with the settings that it gives it. */
export const ownCase = (scenario: Scenario, name: string): Case | undefined =>
  [...(scenario.compared === undefined ? [] : [scenario.compared]), ...scenario.cases].find(
    (chosen) => isSound(chosen) && chosen.system.name === name,
  );
