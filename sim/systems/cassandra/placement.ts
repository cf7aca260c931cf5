/**
 * Replica placement (`NetworkTopologyStrategy`). A key is stored on the first nodes clockwise on
 * the ring, spread over as many racks as possible in each data center.
 */

import type { Address } from "../../kernel/role.ts";
import { memoizeRecent } from "../../parts/collections/recent-map.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import { majority } from "../../parts/replication/quorum.ts";
import {
  createRingLayout,
  listRangeOwners,
  type RingLayout,
  rangeEnd,
} from "../../parts/replication/ring-layout.ts";
import { computeRequiredResponses, type RequiredResponses, type WriteLevel } from "./levels.ts";
import { getReplicationFactor, listReplicationFactors } from "./replication-factors.ts";
import { type Cluster, hasCassandraBug, type NodeSetup, type NodeState } from "./state.ts";

/** A node's view of the ring. Its `ring` field holds the space-separated names of the members. */
export type Ring = Pick<NodeState, "setup" | "ring">;

interface CachedLayout {
  readonly layout: RingLayout;
  readonly members: readonly Address[];
  /** Cached replica lists, keyed by the last position of the range. */
  readonly replicas: Map<number, readonly Address[]>;
  /** Returns the replicas for a key. Recent results are cached. */
  readonly ofKey: (key: string) => readonly Address[];
}

/** Cached layouts, keyed by ring membership, so that nodes with the same view share one. */
const layoutCache = new WeakMap<Cluster, Map<string, CachedLayout>>();

function getLayout({ setup, ring }: Ring): CachedLayout {
  const { cluster, config } = setup;
  let cached = layoutCache.get(cluster);
  if (cached === undefined) layoutCache.set(cluster, (cached = new Map()));
  let entry = cached.get(ring);
  if (entry === undefined) {
    const members = ring.split(" ") as Address[];
    const layout = getRingLayoutByName(`${config.numTokens} ${cluster.keySalt ?? ""} ${ring}`);
    const ofKey = memoizeRecent(1 << 16, (key) =>
      getReplicasAt({ setup, ring }, getCachedRingPosition(key)),
    );
    cached.set(ring, (entry = { layout, members, replicas: new Map(), ofKey }));
  }
  return entry;
}

/**
 * Cached ring layouts, keyed by token count, salt and node names. These determine the tokens, so
 * runs can share layouts.
 */
const getRingLayoutByName = memoizeRecent(256, (name) => {
  const [tokens, salt, ...names] = name.split(" ");
  return createRingLayout({ strategy: "random-tokens", tokens: Number(tokens), names, salt });
});

/** Returns the replicas for a ring position, in ring order. */
export function getReplicasAt(ring: Ring, position: number): readonly Address[] {
  const { layout, members, replicas } = getLayout(ring);
  const end = rangeEnd(layout, position);
  const cached = replicas.get(end);
  if (cached !== undefined) return cached;
  const clockwiseNodes = listRangeOwners(layout, position).map((owner) => members[owner]!);
  const selected = selectReplicas(clockwiseNodes, ring.setup);
  replicas.set(end, selected);
  return selected;
}

export const getReplicas = (ring: Ring, key: string): readonly Address[] =>
  getLayout(ring).ofKey(key);

/**
 * Sorts replicas by proximity: this node, its rack, its data center, then the rest. Ties rotate
 * with `rotation`.
 */
export function sortByProximity(
  state: NodeState,
  replicas: readonly Address[],
  rotation: number,
): readonly Address[] {
  let cached = proximityOrderCache.get(replicas);
  if (cached === undefined) proximityOrderCache.set(replicas, (cached = new Map()));
  let ordersByRotation = cached.get(state.self);
  if (ordersByRotation === undefined) {
    ordersByRotation = replicas.map((_, first) =>
      sortByDistance(state, [...replicas.slice(first), ...replicas.slice(0, first)]),
    );
    cached.set(state.self, ordersByRotation);
  }
  return ordersByRotation[rotation % replicas.length]!;
}

/** Cached proximity orders, keyed by replica list and coordinator, with one order per rotation. */
const proximityOrderCache = new WeakMap<
  readonly Address[],
  Map<Address, readonly (readonly Address[])[]>
>();

function sortByDistance({ self, setup }: NodeState, nodes: readonly Address[]): readonly Address[] {
  const { places } = setup.cluster;
  const location = places[self]!;
  const distance = (node: Address): number => {
    if (node === self) return 0;
    const { dataCentre, rack } = places[node]!;
    return dataCentre !== location.dataCentre ? 3 : rack === location.rack ? 1 : 2;
  };
  return [...nodes].sort((one, other) => distance(one) - distance(other));
}

/** Returns the nodes that do not own this key yet but will after the ring change. */
export function listPendingReplicas(state: NodeState, key: string): readonly Address[] {
  if (hasCassandraBug(state, "newcomer-misses-writes")) return [];
  const currentReplicas = getReplicas(state, key);
  const nextReplicas = getReplicas({ setup: state.setup, ring: state.nextRing }, key);
  return nextReplicas.filter((node) => !currentReplicas.includes(node));
}

/** Returns the last position of every range on the ring. */
export const allRanges = (ring: Ring): Iterable<number> => getLayout(ring).layout.ring.positions;

/** Returns the last position of every range that this node replicates. */
export const listNodeRanges = (ring: Ring, node: Address): readonly number[] =>
  [...new Set(getLayout(ring).layout.ring.positions)].filter((end) =>
    getReplicasAt(ring, end).includes(node),
  );

export const findRangeEnd = (ring: Ring, position: number): number =>
  rangeEnd(getLayout(ring).layout, position);

/**
 * Selects replicas in ring order. A rack gets a second replica only if there are fewer racks than
 * replicas.
 */
function selectReplicas(clockwiseNodes: readonly Address[], setup: NodeSetup): readonly Address[] {
  const { places } = setup.cluster;
  const racks = new Map<string, Set<string>>();
  for (const node of clockwiseNodes) {
    const { dataCentre, rack } = places[node]!;
    racks.set(dataCentre, (racks.get(dataCentre) ?? new Set()).add(rack));
  }
  const allowedRackRepeats = new Map(
    [...racks].map(([name, { size }]) => [
      name,
      Math.max(0, getReplicationFactor(setup, name) - size),
    ]),
  );
  const usedRacksByDataCenter = new Map<string, Set<string>>();
  const counts = new Map<string, number>();
  return clockwiseNodes.filter((node) => {
    const { dataCentre, rack } = places[node]!;
    const count = counts.get(dataCentre) ?? 0;
    if (count >= getReplicationFactor(setup, dataCentre)) return false;
    const usedRacks = usedRacksByDataCenter.get(dataCentre) ?? new Set();
    const repeatsLeft = allowedRackRepeats.get(dataCentre)!;
    if (usedRacks.has(rack) && repeatsLeft === 0) return false;
    if (usedRacks.has(rack)) allowedRackRepeats.set(dataCentre, repeatsLeft - 1);
    usedRacksByDataCenter.set(dataCentre, usedRacks.add(rack));
    counts.set(dataCentre, count + 1);
    return true;
  });
}

export const getDataCenter = ({ setup }: Ring, node: Address): string =>
  setup.cluster.places[node]!.dataCentre;

/** Returns the responses that this coordinator must wait for at this consistency level. */
export function getRequiredResponses(state: NodeState, level: WriteLevel): RequiredResponses[] {
  const { cluster, config } = state.setup;
  const local = getDataCenter(state, state.self);
  if (level === "EACH_QUORUM" && hasCassandraBug(state, "each-quorum-is-any")) {
    const count = listReplicationFactors(state.setup).reduce(
      (sum, each) => sum + majority(each),
      0,
    );
    return [{ dataCentre: undefined, count }];
  }
  return computeRequiredResponses(level, {
    copies: config.replicationFactor,
    factors: cluster.factors,
    dataCentres: cluster.dataCentres,
    local,
  });
}

/** Returns true if these nodes can supply all required responses. */
export const canSatisfyLevel = (
  state: NodeState,
  needs: readonly RequiredResponses[],
  nodes: readonly Address[],
): boolean =>
  needs.every(({ dataCentre, count }) => {
    if (dataCentre === undefined) return nodes.length >= count;
    return nodes.filter((node) => isInDataCenter(state, node, dataCentre)).length >= count;
  });

/** An undefined data center matches every node. */
export const isInDataCenter = (
  ring: Ring,
  node: Address,
  dataCentre: string | undefined,
): boolean => dataCentre === undefined || getDataCenter(ring, node) === dataCentre;
