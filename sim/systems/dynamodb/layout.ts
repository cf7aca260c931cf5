/** The initial placement of storage nodes and of partitions on them. */

import type { Address } from "../../kernel/role.ts";
import type { Zone } from "../../kernel/system.ts";
import { evenRanges } from "../../parts/items/key-range.ts";
import { createBallot } from "../../parts/replication/ballot.ts";
import type { NodeSpec } from "./control-plane/control-state.ts";
import { interleaveZonesByRegion } from "./global-tables/strong-tables.ts";
import type { DiskRecord } from "./messages/records.ts";
import type { Route } from "./messages/routing.ts";
import { countInitialPartitions } from "./partitions.ts";
import { getHostAddress, replicaOn, type StrongSpec, type TableSpec } from "./tables.ts";

type StorageNodeLocation = NodeSpec;

export interface Layout {
  readonly nodes: readonly StorageNodeLocation[];
  /** The metadata servers, one per zone. */
  readonly metadata: readonly Address[];
  /** Every partition of every table. */
  readonly routes: readonly Route[];
  /** For each partition that has a witness, the member that permanently stores only the log. */
  readonly witnesses: ReadonlyMap<string, Address>;
  /** For each table, the preloaded bytes per partition, modeled only as a size. */
  readonly ballast: ReadonlyMap<string, number>;
  /**
   * The initial disk contents of a replica, indexed by the position of its group's first leader
   * among the members.
   */
  readonly disks: readonly (readonly DiskRecord[])[];
}

/** The number of replicas per group, each in a different zone (ATC '22, §3). */
const replicasPerGroup = 3;

/**
 * Spreads partitions evenly over nodes, and leaders evenly over zones. Throws a RangeError if fewer
 * than three zones have storage nodes.
 *
 * @param alreadyPlaced The number of partitions that are already placed.
 * @param clientRegions The Regions from which a strongly consistent global table is led, if possible.
 */
export function layOut(
  zones: readonly Zone[],
  tables: readonly TableSpec[],
  alreadyPlaced = 0,
  leaderOffset = 0,
  clientRegions: readonly string[] = [],
): Layout {
  const storageZones = zones.filter(({ machines }) => machines > 0);
  if (storageZones.length < replicasPerGroup) {
    throw new RangeError(
      `expected at least three zones with storage nodes, got ${storageZones.length}`,
    );
  }
  let placedCount = alreadyPlaced;
  const routes: Route[] = [];
  const witnesses = new Map<string, Address>();
  for (const table of tables) {
    const { name, strong } = table;
    const partitions = countInitialPartitions(table);
    const storage = strong === undefined ? storageZones : interleaveZonesByRegion(storageZones);
    for (const [index, range] of evenRanges(partitions).entries()) {
      const id = partitions === 1 ? name : `${name}-${String(index + 1).padStart(5, "0")}`;
      const members = chooseMembers(id, storage, placedCount);
      const witness = findWitness(members, strong);
      const replicas = members.filter((member) => member !== witness);
      const nearClients = replicas.filter(
        (member) => strong && clientRegions.some((region) => isInRegion(member, region)),
      );
      const eligibleLeaders = nearClients.length > 0 ? nearClients : replicas;
      const leader = eligibleLeaders[(placedCount + leaderOffset) % eligibleLeaders.length];
      routes.push({ table: name, id, range, version: 0, members, leader });
      if (witness !== undefined) witnesses.set(id, witness);
      placedCount += 1;
    }
  }
  return {
    nodes: storageZones.flatMap(({ name, machines }) =>
      Array.from({ length: machines }, (_, index) => ({
        address: nodeName(name, index),
        zone: name,
      })),
    ),
    witnesses,
    metadata: zones.map(({ name }) => `metadata-${name}` as Address),
    routes,
    ballast: new Map(
      tables.map((table) => [
        table.name,
        Math.floor((table.bytes ?? 0) / countInitialPartitions(table)),
      ]),
    ),
    disks: Array.from({ length: replicasPerGroup }, (_, leader) => [
      { kind: "formatted" as const },
      { kind: "promise" as const, ballot: createBallot(1, leader) },
    ]),
  };
}

const isInRegion = (member: Address, region: string): boolean =>
  getHostAddress(member).startsWith(`storage-${region}-`);

/** Returns the witness, if any. Throws a RangeError if no member is in its Region. */
function findWitness(
  members: readonly Address[],
  strong: StrongSpec | undefined,
): Address | undefined {
  const { witness } = strong ?? {};
  if (witness === undefined) return undefined;
  const witnessMember = members.find((member) => isInRegion(member, witness));
  if (witnessMember !== undefined) return witnessMember;
  throw new RangeError(
    `unknown witness Region "${witness}": expected one of the Regions in the topology`,
  );
}

export const nodeName = (zone: string, index: number): Address =>
  `storage-${zone}-${index + 1}` as Address;

/**
 * Chooses one node in each of three zones, so that adjacent partitions share as few nodes as
 * possible.
 */
function chooseMembers(id: string, storage: readonly Zone[], placedCount: number): Address[] {
  return Array.from({ length: replicasPerGroup }, (_, replicaIndex) => {
    const { name, machines } = storage[(placedCount + replicaIndex) % storage.length]!;
    // After each full pass over the nodes, shift each replica by a different offset, so that new
    // combinations of nodes are used.
    const round = Math.floor(placedCount / (machines * storage.length));
    const nodeIndex = Math.floor(placedCount / storage.length) + replicaIndex * round;
    return replicaOn(id, nodeName(name, nodeIndex % machines));
  });
}
