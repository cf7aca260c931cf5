/** Decides which parts of the initial placement depend on the seed, and draws them. */

import { parseRoleName } from "../../sim/faults/role-names.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import type { Plan } from "../../sim/kernel/system.ts";
import { toKeySalt } from "../../sim/parts/items/key-hash.ts";
import { suggestNearest } from "../../sim/parts/text/nearest.ts";
import {
  type Case,
  placementModes,
  type Scenario,
  type Topology,
  withCaseSetup,
} from "./scenario.ts";

/** With several Regions, an operator chooses the leader's Region, so it is not drawn. */
export function drawPlacement(
  { placement = "fixed", regions = {} }: Pick<Topology, "placement" | "regions">,
  seed: number,
): Pick<Plan, "keySalt" | "leaderOffset"> {
  if (placement === "fixed") return {};
  if (!placementModes.includes(placement))
    throw new RangeError(
      `placement is "${placement}"; ${suggestNearest(String(placement), placementModes)}`,
    );
  const random = createStreams(seed)("placement");
  const drawsLeader = placement === "random" && Object.keys(regions).length < 2;
  return { keySalt: toKeySalt(random.u32()), ...(drawsLeader && { leaderOffset: random.u32() }) };
}

/** Runs the placement probe of a case, if it has one. Each limit is simulated only once. */
export const probeCase = (scenario: Scenario, chosen: Case, maxEvents?: number) =>
  withCaseSetup(scenario, chosen).topology.probePlacement?.(maxEvents, chosen.name) ?? {};

/** Probes every case now, which also reports the notes to the reader of the file. */
export function probePlacements(scenario: Scenario, maxEvents?: number): readonly string[] {
  const notes = scenario.cases.flatMap((each) => probeCase(scenario, each, maxEvents).note ?? []);
  return [...new Set(notes)];
}

export const withFixedLeaders = (topology: Topology): Topology =>
  topology.placement === "random" ? { ...topology, placement: "random-keys" } : topology;

/** A fault that names a zone, or a machine in one, relies on the documented initial leader. */
export function fitPlacementToFaults(topology: Topology, faults: readonly FaultSpec[]): Topology {
  const namesZone = (target: string) =>
    parseRoleName(target) === undefined &&
    topology.zones.some(({ name }) => `-${target.replace(":", "-")}-`.includes(`-${name}-`));
  const isAimed =
    topology.placement === "random" && faults.flatMap(listFaultTargets).some(namesZone);
  return isAimed ? withFixedLeaders(topology) : topology;
}
