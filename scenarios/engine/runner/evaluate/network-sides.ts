/**
 * Divides storage nodes and clients into the sides of a run's network partitions. Each partition
 * numbers its groups of machines, and a side is a set of members that are in the same group in
 * every partition. A bridge is a partial partition: one place still reaches both groups.
 */

import type { NetworkSide, SideInPartition } from "../../../../properties/results/client-impact.ts";
import type { IsolatedSide } from "../../../../sim/client/history.ts";
import { findDuplicatePlace, findGroupIndex, isInPlaces } from "../../../../sim/faults/link.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import type { Endpoint } from "../../../../sim/kernel/fault.ts";
import type { MachineSpec } from "../../../../sim/kernel/topology.ts";

type NetworkPartition = Extract<FaultSpec, { kind: "cut" | "one-way-cut" | "bridge" }>;

/** A client, or a storage node if it has no address. */
interface Member extends Endpoint {
  readonly address?: string;
}

export interface RegionLayout {
  /** The zones of each Region, if the topology names them. */
  readonly regions?: Readonly<Record<string, readonly string[]>> | undefined;
  /** Names a zone's Region if that accepts writes on its own, as in a global table. */
  readonly findRegion?: (zone: string) => string | undefined;
  /** The machines that decide which side is the majority. Defaults to the storage nodes. */
  readonly voters?: readonly Endpoint[] | undefined;
}

export function findNetworkSides(
  schedule: readonly FaultSpec[],
  machines: readonly MachineSpec[],
  clients: readonly Required<Member>[],
  loadEnds: number,
  layout: RegionLayout = {},
): readonly NetworkSide[] {
  const partitions = listPartitions(schedule, loadEnds);
  if (partitions.length === 0) return [];
  const nodes = listStorageNodes(machines, clients);
  const allMembers: readonly Member[] = [...nodes, ...clients];
  const sides = new Map<string, Member[]>();
  for (const member of allMembers) {
    const groups = partitions.map((partition) => findGroup(partition, member)).join();
    sides.set(groups, sides.get(groups) ?? []);
    sides.get(groups)!.push(member);
  }
  return [...sides.values()].map((members) => {
    const otherZones = new Set(
      allMembers.filter((each) => !members.includes(each)).map(({ zone }) => zone),
    );
    const ownNodes = members.filter(({ address }) => address === undefined);
    const zones = [...new Set(members.map(({ zone }) => zone))].filter(
      (zone) => !otherZones.has(zone),
    );
    const regions = listWholeRegions(zones, otherZones, layout);
    return {
      zones,
      ...(regions && { regions }),
      nodes: ownNodes.map(({ machine }) => machine),
      otherNodes: ownNodes.filter(({ zone }) => otherZones.has(zone)).map(({ machine }) => machine),
      clients: members.flatMap(({ address }) => address ?? []),
      partitions: partitions.map((partition) => ({
        from: partition.from,
        until: Math.min(partition.until, loadEnds),
        group: findGroup(partition, members[0]!),
        position: findPosition(partition, members, nodes, layout),
      })),
    };
  });
}

/** Lists, for each partition, the client groups without a majority or with only a shared one. */
export function listIsolatedSides(
  schedule: readonly FaultSpec[],
  machines: readonly MachineSpec[],
  clients: readonly Required<Member>[],
  loadEnds: number,
  layout: RegionLayout = {},
): readonly IsolatedSide[] {
  const partitions = listPartitions(schedule, loadEnds);
  const nodes = partitions.length === 0 ? [] : listStorageNodes(machines, clients);
  return partitions.flatMap((partition) => {
    const groups = clients.map((client) => findGroup(partition, client));
    const selectGroups = (...positions: readonly SideInPartition["position"][]) =>
      [...new Set(groups)].filter((group) => {
        const members = clients.filter((_, at) => groups[at] === group);
        return (
          group !== unaffected &&
          positions.includes(compareWithMajority(partition, members, nodes, layout))
        );
      });
    const isolated = selectGroups("minority", "half");
    return [...isolated, ...selectGroups("bridged")].map((group) => ({
      hasOtherClients: isolated.includes(group) && groups.some((each) => !isolated.includes(each)),
      from: partition.from,
      until: Math.min(partition.until, loadEnds),
      clients: new Set(
        clients.filter((_, at) => groups[at] === group).map(({ address }) => address),
      ),
    }));
  });
}

/** The test reads the schedule when it is called, because a run resolves targets such as "leader". */
export function createSeparationTest(
  schedule: readonly FaultSpec[],
  machines: readonly MachineSpec[],
) {
  const locate = (machine: string): Endpoint => ({
    machine,
    zone: machines.find(({ name }) => name === machine)?.zone ?? "",
  });
  let [active, listedAt] = [[] as readonly NetworkPartition[], -1];
  return (one: string, other: string, time: number): boolean => {
    if (time !== listedAt)
      active = listPartitions(schedule, time).filter(({ until }) => time < until);
    listedAt = time;
    return active.some((partition) => {
      const groups = [one, other].map((machine) => findGroup(partition, locate(machine)));
      return groups[0] !== groups[1] && !groups.includes(unaffected);
    });
  };
}

/** While a clog between two groups lasts, it separates them just as a cut does. */
export const listPartitions = (schedule: readonly FaultSpec[], loadEnds: number) =>
  schedule
    .map(
      (spec): FaultSpec =>
        spec.kind === "clog" && !spec.message && spec.between && !findDuplicatePlace(spec.between)
          ? { kind: "cut", groups: spec.between, from: spec.from, until: spec.until }
          : spec,
    )
    .filter(isNetworkPartition)
    .filter(({ from }) => from < loadEnds);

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

/** The group of a machine that can still reach every other one. */
const unaffected = -1;

function findGroup(partition: NetworkPartition, member: Endpoint): number {
  if (partition.kind === "cut") return findGroupIndex(member, partition.groups);
  if (partition.kind === "one-way-cut")
    return [partition.senders, partition.receivers].findIndex((at) => isInPlaces(member, at));
  const group = findGroupIndex(member, [...partition.sides, [partition.bridge]]);
  return group === partition.sides.length ? unaffected : group;
}

export const locateZone = (zone: string, { regions = {}, findRegion }: RegionLayout) =>
  Object.keys(regions).find((name) => regions[name]!.includes(zone)) ?? findRegion?.(zone);

function listWholeRegions(
  zones: readonly string[],
  otherZones: ReadonlySet<string>,
  layout: RegionLayout,
): readonly string[] | undefined {
  const locate = (zone: string) => locateZone(zone, layout);
  const names = [...new Set(zones.map(locate))];
  const isSplit = [...otherZones].some((zone) => names.includes(locate(zone)));
  return names.length === 0 || isSplit || names.includes(undefined)
    ? undefined
    : (names as string[]);
}

/** @param members all in the same group of the partition */
function findPosition(
  partition: NetworkPartition,
  members: readonly Endpoint[],
  nodes: readonly Endpoint[],
  layout: RegionLayout,
): SideInPartition["position"] {
  const group = findGroup(partition, members[0]!);
  if (group === unaffected) return "outside";
  if (partition.kind === "one-way-cut") return group === 0 ? "sender" : "receiver";
  const position = compareWithMajority(partition, members, nodes, layout);
  // Clients alone are no majority. They may be cut off from the servers in front of the nodes.
  const hasNodes = nodes.some((node) => findGroup(partition, node) === group);
  return position === "majority" && !hasNodes ? "bridged" : position;
}

/**
 * Classifies a group by the fraction of storage nodes that it can reach. "bridged" means that
 * another group also reaches a majority. In a global table, only the nodes of divided Regions
 * count, and "region" means that the group's own Regions are not divided.
 */
function compareWithMajority(
  partition: NetworkPartition,
  members: readonly Endpoint[],
  storageNodes: readonly Endpoint[],
  { findRegion = () => undefined, voters: nodes = storageNodes }: RegionLayout,
): "majority" | "half" | "minority" | "bridged" | "region" {
  const group = findGroup(partition, members[0]!);
  const isReachable = (node: Endpoint): boolean =>
    [group, unaffected].includes(findGroup(partition, node));
  const ownRegions = new Set(members.map(({ zone }) => findRegion(zone)));
  const splitRegions = new Set(
    nodes.filter((node) => !isReachable(node)).map(({ zone }) => findRegion(zone)),
  );
  const voters = ownRegions.has(undefined)
    ? nodes
    : nodes.filter(
        ({ zone }) => ownRegions.has(findRegion(zone)) && splitRegions.has(findRegion(zone)),
      );
  if (voters.length === 0) return "region";
  const reachable = voters.filter(isReachable).length;
  if (reachable * 2 === voters.length) return "half";
  if (reachable * 2 < voters.length) return "minority";
  if (partition.kind === "one-way-cut") return "majority";
  const groups = voters.map((node) => findGroup(partition, node));
  const count = (groupIndex: number): number => groups.filter((each) => each === groupIndex).length;
  const hasOtherMajority = groups.some(
    (other) =>
      other !== group &&
      other !== unaffected &&
      (count(other) + count(unaffected)) * 2 > voters.length,
  );
  return hasOtherMajority ? "bridged" : "majority";
}
