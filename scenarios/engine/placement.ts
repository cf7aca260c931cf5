/** Decides which parts of the initial placement depend on the seed, and draws them. */

import { parseRoleName } from "../../sim/faults/role-names.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../sim/faults/unknown-targets.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import type { Plan } from "../../sim/kernel/system.ts";
import { toKeySalt } from "../../sim/parts/items/key-hash.ts";
import { suggestNearest } from "../../sim/parts/text/nearest.ts";
import { placementModes, type Topology } from "./scenario.ts";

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
