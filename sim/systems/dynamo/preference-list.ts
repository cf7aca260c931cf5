/**
 * Preference lists. A key's list has the nodes in ring order: first its N home replicas, then
 * possible substitutes.
 */

import type { Address } from "../../kernel/role.ts";
import { memoizeRecent } from "../../parts/collections/recent-map.ts";
import { getCachedRingPosition } from "../../parts/replication/hash-ring.ts";
import {
  createRingLayout,
  listRangeOwners,
  type RingLayout,
  rangeEnd,
} from "../../parts/replication/ring-layout.ts";
import type { Config } from "./settings.ts";
import type { NodeSetup, NodeState, Target } from "./state.ts";

/**
 * A node's view of the ring. `joined` is a space-separated list of the nodes that have joined since
 * the start.
 */
type Ring = Pick<NodeState, "setup" | "joined">;

interface CachedLayout {
  readonly layout: RingLayout;
  readonly machines: readonly Address[];
  readonly copies: number;
  /** Cached preference lists, keyed by the last position of each range. */
  readonly lists: Map<number, PreferenceList>;
}

interface PreferenceList {
  readonly all: readonly Address[];
  /** The first N nodes. */
  readonly homeReplicas: readonly Address[];
  /** The home replicas as targets, for use when no node has failed. */
  readonly targets: readonly Target[];
}

/**
 * Cached layouts, keyed by the nodes that have joined, so that nodes with the same view share one.
 */
const layouts = new WeakMap<NodeSetup["members"], Map<string, CachedLayout>>();

function getLayout({ setup, joined }: Ring): CachedLayout {
  const { members, keySalt: salt } = setup;
  let cached = layouts.get(members);
  if (cached === undefined) layouts.set(members, (cached = new Map()));
  let entry = cached.get(joined);
  if (entry === undefined) {
    const { partitioningStrategy, numTokens, replicationFactor } = setup.config;
    const newcomers = joined === "" ? [] : (joined.split(" ") as Address[]);
    const parameters: RingParameters = {
      partitioningStrategy,
      numTokens,
      replicationFactor,
      members,
      newcomers,
      salt,
    };
    cached.set(joined, (entry = getRingLayoutByName(JSON.stringify(parameters))));
  }
  return entry;
}

interface RingParameters
  extends Pick<Config, "partitioningStrategy" | "numTokens" | "replicationFactor"> {
  readonly members: readonly Address[];
  readonly newcomers: readonly Address[];
  readonly salt: string | undefined;
}

/**
 * Builds a layout from JSON-encoded `RingParameters`. Tokens are derived from node names, so runs
 * can share the cached layouts.
 */
const getRingLayoutByName = memoizeRecent(256, (text): CachedLayout => {
  const { partitioningStrategy, numTokens, replicationFactor, members, newcomers, salt } =
    JSON.parse(text) as RingParameters;
  const layout = createRingLayout({
    strategy: partitioningStrategy,
    tokens: numTokens,
    names: members,
    joined: newcomers,
    salt,
  });
  return {
    layout,
    machines: [...members, ...newcomers],
    copies: replicationFactor,
    lists: new Map(),
  };
});

/** Returns the last position of the range that contains `position`. */
export const findRangeEnd = (ring: Ring, position: number): number =>
  rangeEnd(getLayout(ring).layout, position);

/**
 * Returns the first N nodes of a range's preference list, which store its keys when no node has
 * failed.
 */
export const getHomeReplicas = (ring: Ring, position: number): readonly Address[] =>
  getListAt(ring, position).homeReplicas;

export const preferenceList = (ring: Ring, key: string): readonly Address[] =>
  getListAt(ring, getCachedRingPosition(key)).all;

/** Returns the nodes that should currently store this key. */
export function getCurrentTargets(
  state: Ring & Pick<NodeState, "failed">,
  key: string,
): readonly Target[] {
  const { all, targets } = getListAt(state, getCachedRingPosition(key));
  return state.failed.size === 0 ? targets : selectTargets(all, state.failed, state.setup.config);
}

function getListAt(ring: Ring, position: number): PreferenceList {
  const { layout, machines, copies, lists } = getLayout(ring);
  const end = rangeEnd(layout, position);
  let list = lists.get(end);
  if (list === undefined) {
    const all = listRangeOwners(layout, position).map((owner) => machines[owner]!);
    const homeReplicas = all.slice(0, copies);
    const targets = homeReplicas.map((node) => ({ node, standsFor: undefined }));
    lists.set(end, (list = { all, homeReplicas, targets }));
  }
  return list;
}

/** Returns the first N healthy nodes. A strict quorum uses no substitutes. */
export function selectTargets(
  list: readonly Address[],
  failed: ReadonlySet<Address>,
  { replicationFactor, sloppyQuorum }: Pick<Config, "replicationFactor" | "sloppyQuorum">,
): readonly Target[] {
  const isHealthy = (node: Address): boolean => !failed.has(node);
  const homeReplicas = list.slice(0, replicationFactor);
  const absent = homeReplicas.filter((node) => failed.has(node));
  const substitutes = sloppyQuorum ? list.slice(replicationFactor).filter(isHealthy) : [];
  return [
    ...homeReplicas.filter(isHealthy).map((node) => ({ node, standsFor: undefined })),
    ...substitutes
      .slice(0, absent.length)
      .map((node, index) => ({ node, standsFor: absent[index]! })),
  ];
}
