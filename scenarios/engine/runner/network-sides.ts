/** Divides storage nodes and clients into the sides of a run's network partitions. */

import type { NetworkSide, SideInPartition } from "../../../properties/client-impact.ts";
import type { IsolatedSide } from "../../../sim/client/history.ts";
import { findGroupIndex, isInPlaces } from "../../../sim/faults/link.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { Endpoint } from "../../../sim/kernel/fault.ts";
import type { MachineSpec } from "../../../sim/kernel/topology.ts";

type NetworkPartition = Extract<FaultSpec, { kind: "cut" | "one-way-cut" | "bridge" }>;

/** A client, or a storage node if it has no address. */
interface Member extends Endpoint {
  readonly address?: string;
}

export function findNetworkSides(
  schedule: readonly FaultSpec[],
  machines: readonly MachineSpec[],
  clients: readonly Required<Member>[],
  loadEnds: number,
): readonly NetworkSide[] {
  const partitions = schedule.filter(isNetworkPartition).filter(({ from }) => from < loadEnds);
  if (partitions.length === 0) return [];
  const nodes = listStorageNodes(machines, clients);
  const everyone: readonly Member[] = [...nodes, ...clients];
  const sides = new Map<string, Member[]>();
  for (const member of everyone) {
    const groups = partitions.map((partition) => findGroup(partition, member)).join();
    sides.set(groups, sides.get(groups) ?? []);
    sides.get(groups)!.push(member);
  }
  return [...sides.values()].map((members) => {
    const splitZones = new Set(
      everyone.filter((each) => !members.includes(each)).map(({ zone }) => zone),
    );
    const ownNodes = members.filter(({ address }) => address === undefined);
    return {
      zones: [...new Set(members.map(({ zone }) => zone))].filter((zone) => !splitZones.has(zone)),
      nodes: ownNodes.map(({ machine }) => machine),
      otherNodes: ownNodes.filter(({ zone }) => splitZones.has(zone)).map(({ machine }) => machine),
      clients: members.flatMap(({ address }) => address ?? []),
      partitions: partitions.map((partition) => ({
        from: partition.from,
        until: Math.min(partition.until, loadEnds),
        position: findPosition(partition, members[0]!, nodes),
      })),
    };
  });
}

export function listIsolatedSides(
  schedule: readonly FaultSpec[],
  machines: readonly MachineSpec[],
  clients: readonly Required<Member>[],
  loadEnds: number,
): readonly IsolatedSide[] {
  const partitions = schedule.filter(isNetworkPartition).filter(({ from }) => from < loadEnds);
  const nodes = partitions.length === 0 ? [] : listStorageNodes(machines, clients);
  return partitions.flatMap((partition) => {
    const groups = clients.map((client) => findGroup(partition, client));
    const isolated = [...new Set(groups)].filter(
      (group) => group !== -1 && compareWithMajority(partition, group, nodes) !== "majority",
    );
    return isolated.map((group) => ({
      hasOtherClients: groups.some((each) => !isolated.includes(each)),
      from: partition.from,
      until: Math.min(partition.until, loadEnds),
      clients: new Set(
        clients.filter((_, at) => groups[at] === group).map(({ address }) => address),
      ),
    }));
  });
}

const isNetworkPartition = (spec: FaultSpec): spec is NetworkPartition =>
  spec.kind === "cut" || spec.kind === "one-way-cut" || spec.kind === "bridge";

/** If a system does not identify its storage nodes, every server counts as one. */
function listStorageNodes(machines: readonly MachineSpec[], clients: readonly Member[]): Member[] {
  const servers = machines.filter(({ name }) => !clients.some(({ machine }) => machine === name));
  const candidates = [
    servers.filter(({ keepsData }) => keepsData),
    servers.filter(({ name }) => name.startsWith("storage-")),
  ];
  return (candidates.find((list) => list.length > 0) ?? servers).map(({ name, zone }) => ({
    machine: name,
    zone,
  }));
}

/** Returns -1 for a machine that the partition does not affect. */
function findGroup(partition: NetworkPartition, member: Endpoint): number {
  if (partition.kind === "cut") return findGroupIndex(member, partition.groups);
  if (partition.kind === "one-way-cut")
    return [partition.senders, partition.receivers].findIndex((at) => isInPlaces(member, at));
  const group = findGroupIndex(member, [...partition.sides, [partition.bridge]]);
  return group === 2 ? -1 : group;
}

function findPosition(
  partition: NetworkPartition,
  member: Endpoint,
  nodes: readonly Endpoint[],
): SideInPartition["position"] {
  const group = findGroup(partition, member);
  if (group === -1) return "outside";
  if (partition.kind === "one-way-cut") return group === 0 ? "sender" : "receiver";
  return compareWithMajority(partition, group, nodes);
}

function compareWithMajority(
  partition: NetworkPartition,
  group: number,
  nodes: readonly Endpoint[],
): "majority" | "half" | "minority" {
  const reachable = nodes.filter((node) => [group, -1].includes(findGroup(partition, node))).length;
  if (reachable * 2 === nodes.length) return "half";
  return reachable * 2 > nodes.length ? "majority" : "minority";
}
