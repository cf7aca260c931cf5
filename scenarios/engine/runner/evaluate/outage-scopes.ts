/** Tells the outage measurement which clients were isolated and which partition holds each item. */

import { getSystemChecks, type Recorder } from "../../../../properties/contracts/system-checks.ts";
import type { NetworkSide } from "../../../../properties/results/client-impact.ts";
import type { Operation, OutageScopes } from "../../../../sim/client/history.ts";
import type { World } from "../../../../sim/kernel/observer.ts";
import { at, type SimTime } from "../../../../sim/kernel/time.ts";
import type { Assembled } from "../prepare/assemble.ts";
import {
  findNetworkSides,
  listIsolatedSides,
  locateZone,
  type RegionLayout,
} from "./network-sides.ts";
import { hasVoterOnlyZone, listVoters } from "./topology-facts.ts";

/** Must be called while `world` still has the states of its roles. */
export function createOutageScopes(
  { system, schedule, faults, deployment, clientGroups, phases, regions }: Assembled,
  world: World,
  recorders: readonly Recorder[],
): OutageScopes {
  const clients = clientGroups.flatMap((group) => group.clients);
  const layout = createRegionLayout({ deployment }, recorders);
  const sides = listIsolatedSides(schedule, deployment.machines, clients, phases.loadEnds, layout);
  const locate = getSystemChecks(system).locateItems?.(world);
  const findHomeItem = createHomeItemFinder(clientGroups);
  const rolledBack = recorders.flatMap((recorder) => recorder.rolledBackRequests?.(world) ?? []);
  const regionConflicts = recorders.flatMap((recorder) => recorder.listRegionConflicts?.() ?? []);
  return {
    loadEnds: Math.min(at(phases.loadEnds), world.now) as SimTime,
    faults: faults.map(({ from, until }) => ({ from, until })),
    clientPlaces: new Map(
      clients.map(({ address, zone }) => [
        address,
        { zone, region: locateZone(zone, { ...layout, regions }) },
      ]),
    ),
    ...(sides.length > 0 && { isolatedSides: sides }),
    ...(locate && { findPartition: (attempt) => locate(findHomeItem(attempt)) }),
    ...(rolledBack.length > 0 && { rolledBack: new Set(rolledBack) }),
    ...(regionConflicts.length > 0 && { regionConflicts }),
  };
}

/**
 * A client that has switched Regions no longer waits for its own replica. Its requests still count
 * toward that replica's partitions, so that a write served elsewhere ends their outage.
 */
function createHomeItemFinder(clientGroups: Assembled["clientGroups"]) {
  const regionPrefix = /^[^:]+:/;
  const prefixes = new Map<string, string>();
  for (const { workload, clients } of clientGroups) {
    const prefix = workload.table?.match(regionPrefix)?.[0];
    if (prefix !== undefined) for (const { address } of clients) prefixes.set(address, prefix);
  }
  return ({ process, key, item = { key } }: Operation) => {
    const prefix = prefixes.get(process);
    if (prefix === undefined || item.table?.startsWith(prefix) !== false) return item;
    return { ...item, table: item.table.replace(regionPrefix, prefix) };
  };
}

export function listNetworkSides(
  assembled: Assembled,
  recorders: readonly Recorder[],
): readonly NetworkSide[] {
  const { schedule, deployment, clientGroups, phases } = assembled;
  const clients = clientGroups.flatMap((group) => group.clients);
  const layout = createRegionLayout(assembled, recorders);
  return findNetworkSides(schedule, deployment.machines, clients, phases.loadEnds, layout);
}

const createRegionLayout = (
  { regions, deployment }: Pick<Assembled, "regions" | "deployment">,
  recorders: readonly Recorder[],
): RegionLayout => ({
  regions,
  voters: hasVoterOnlyZone(deployment)
    ? listVoters(deployment).map(({ name, zone }) => ({ machine: name, zone }))
    : undefined,
  findRegion: (zone) => recorders.find((each) => each.findRegion)?.findRegion?.(zone),
});
