/** Derives the lab's nodes and their roles over time from a run. */

import type { StatusInterval } from "../../../../properties/results/diagram-data.ts";
import type { NodeStatus } from "../../../../reports/browser/lab-protocol.ts";
import type { Assembled } from "../../../../scenarios/engine/runner/prepare/assemble.ts";
import { getFaultEnd } from "../../../../sim/faults/schedule.ts";
import { describeEffect } from "./lab-faults.ts";
import { listNodeReplicas, type NamedPartition } from "./lab-partitions.ts";

export interface ClusterNode {
  readonly name: string;
  readonly zone: string;
  /** Set if the topology has Regions. */
  readonly region: string | undefined;
  readonly statuses: readonly NodeStatus[];
}

/**
 * Lists the storage machines, and any other machine that hosts a role with a status.
 *
 * @param partitions those of DynamoDB's fleet, whose idle replicas have no status
 */
export function listNodes(
  { deployment, schedule, phases, regions = {} }: Assembled,
  statuses: readonly StatusInterval[],
  partitions: readonly NamedPartition[],
): readonly ClusterNode[] {
  const hosts = new Map<string, string>(
    deployment.placements.map(({ address, machine }) => [address, machine]),
  );
  return deployment.machines.flatMap(({ name, zone }) => {
    const own = statuses.filter(({ role }) => hosts.get(role) === name);
    if (own.length === 0 && !name.startsWith("storage-")) return [];
    const fleet = partitions.length === 0 ? [] : listNodeReplicas(partitions, name);
    const stops = schedule.flatMap((spec) => {
      const look = stoppedLooks[spec.kind];
      const isAffected = describeEffect(spec).places.some(
        (place) => place === name || place === zone,
      );
      return look && isAffected ? [{ from: spec.from, until: getFaultEnd(spec), look }] : [];
    });
    const times = [
      0,
      ...[...own, ...stops].flatMap(({ from, until }) => [from, until]),
      ...fleet.map(({ from }) => from),
    ];
    const all = [...new Set(times)]
      .filter((time) => time < phases.loadEnds)
      .sort((one, other) => one - other)
      .map((time): NodeStatus => {
        const isActive = ({ from, until }: { from: number; until: number }) =>
          from <= time && time < until;
        const stopped = stops.filter(isActive).map(({ look }) => look);
        const look = stopped.includes("down") ? "down" : stopped[0];
        const running =
          fleet.findLast(({ from }) => from <= time) ?? summarize(own.filter(isActive));
        return { ...running, from: time, ...(look && { text: look, look }) };
      });
    const toKey = (status?: NodeStatus) => JSON.stringify([status?.text, status?.replicas]);
    const changes = all.filter((status, index) => toKey(status) !== toKey(all[index - 1]));
    const region = Object.keys(regions).find((each) => regions[each]!.includes(zone));
    return [{ name, zone, region, statuses: changes }];
  });
}

const stoppedLooks: Readonly<Record<string, string>> = {
  crash: "down",
  wipe: "down",
  "zone-outage": "down",
  pause: "paused",
};

/** A machine can host several roles. */
function summarize(active: readonly StatusInterval[]): Omit<NodeStatus, "from"> {
  const main = active.find(({ look }) => look === "serving") ?? active[0];
  if (main === undefined) return { text: "running", look: "standby" };
  if (active.length === 1) return { text: main.as, look: main.look };
  const counts = [...new Set([main.as, ...active.map(({ as: statusName }) => statusName)])].map(
    (name) =>
      `${active.filter(({ as: statusName }) => statusName === name).length}\u00a0×\u00a0${name}`,
  );
  return { text: counts.join(", "), look: main.look };
}
