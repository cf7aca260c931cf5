/**
 * Splits a partition in two at a given key (ATC '22, §4.4). The split is a log record, so each
 * member splits its B-tree at the same position and starts the child's replica on the same storage
 * node. No data is copied.
 *
 * The paper does not describe the cutover. In this model, the leader stops serving the moving keys
 * when it logs the split, so that a deposed leader whose lease is still valid cannot serve them at
 * the same time as the child. The child's first leader, on the same node, starts an election after
 * `postSplitElectionDelay`, by which time the other members have split too. It serves once elected, which takes
 * a few more milliseconds.
 *
 * A member applies the record before that fact is durable, so it may apply it again after a crash.
 * This is harmless because hosting an existing replica has no effect. A member that skips the
 * record by installing a snapshot hosts the child with an empty disk, and the child recovers like
 * any replica that lost its disk.
 */

import { InvariantViolation } from "../../../kernel/assert.ts";
import type { Address } from "../../../kernel/role.ts";
import { listSortedEntries, splitOff } from "../../../parts/collections/ordered-map.ts";
import { committedMembership } from "../../../parts/consensus/membership.ts";
import { type KeyRange, splitAt } from "../../../parts/items/key-range.ts";
import { type Ballot, noBallot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { omitUndefined } from "../../../parts/settings/omit-undefined.ts";
import { streamName, streamSplit } from "../derived.ts";
import type {
  ChildGroup,
  DiskRecord,
  GroupCommand,
  GroupState,
  Item,
} from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { getHostAddress, replicaOn } from "../tables.ts";
import { announceRoute, sendRouteToNode } from "./route-announcement.ts";
import type { ReplicaSetup } from "./setup.ts";
import { buggy, findBallotProposer, type ReplicaState } from "./state.ts";
import { rejectBlockedWrites } from "./transactions/waiting-writes.ts";

export type SplitCommand = Extract<GroupCommand, { kind: "split" }>;

/** Applies a committed split: the upper part of the key range moves to the child. */
export function applySplit(
  state: ReplicaState,
  lsn: Lsn,
  command: SplitCommand,
  ballot: Ballot,
  effects: ReplicaEffects,
): void {
  if (buggy(state, "split-without-committing") && state.range.to === command.at) return;
  const [parentRange, childRange] = splitAt(state.range, command.at);
  if (!buggy(state, "parent-serves-moved-keys")) state.range = parentRange;
  state.leaving = undefined;
  rejectBlockedWrites(state, effects);
  state.ballast -= command.ballast;
  state.routeVersion = lsn;
  const child = createChildGroup(state, command.child, childRange);
  state.children = [...(state.children ?? []), child];
  const items = extractChildItems(state, command.at);
  effects.mark("split-applied");
  const disk = createChildDisk(state, child, items, command.ballast);
  const parentLeader = findBallotProposer(state, ballot);
  const firstLeader = parentLeader && replicaOn(command.child, getHostAddress(parentLeader));
  hostChild(state, child, firstLeader, disk, effects);
  announceRoute(state, effects);
  announceChild(state, child, lsn, firstLeader, effects);
}

/** Creates a disk with one checkpoint, at the position of the split. */
function createChildDisk(
  state: ReplicaState,
  { members, range, born: lsn }: ChildGroup,
  items: readonly (readonly [string, Item])[],
  ballast: number,
): readonly DiskRecord[] {
  // Start each of the child's log consumers at the split's position. The parent still propagates
  // all writes from before the split, and the child propagates only its own.
  const consumers = state.setup.derived?.followers ?? [];
  const followed = [
    ...consumers.map((name) => [name, lsn] as const),
    // The other entries in `consumerPositions` are index lifecycle markers, which the child inherits.
    ...[...(state.consumerPositions ?? [])].filter(([name]) => !consumers.includes(name)),
  ];
  if (consumers.includes(streamName)) followed.push([streamSplit, lsn]);
  const group: GroupState = {
    membership: { lsn, members, roster: members },
    range,
    ballast,
    ...(followed.length === 0 ? {} : { followed }),
    ...omitUndefined({ deleteStamp: state.deleteStamp, tableIs: state.tableIs }),
  };
  return [
    { kind: "formatted" },
    { kind: "checkpoint", promised: noBallot, items, upTo: lsn, records: [], group },
  ];
}

/** Removes and returns the child's items, with their prepared transactions (ATC '23, §3.3). */
function extractChildItems(
  state: ReplicaState,
  splitKey: string,
): readonly (readonly [string, Item])[] {
  const items = listSortedEntries(splitOff(state.items, splitKey));
  // Drop the LSI entries so that they are rebuilt on next use.
  state.lsis = undefined;
  if (!buggy(state, "split-forgets-transactions")) return items;
  return items.map(([key, { extras, ...item }]) => {
    const { transaction: _forgotten, ...others } = extras ?? {};
    return [key, { ...item, extras: others }] as const;
  });
}

/** The child's members are on the same nodes as the parent's. */
function createChildGroup(state: ReplicaState, partition: string, range: KeyRange): ChildGroup {
  const { members } = committedMembership(state);
  const splitLsn = state.routeVersion;
  return {
    partition,
    range,
    members: members.map((member) => replicaOn(partition, getHostAddress(member))),
    born: splitLsn,
  };
}

function hostChild(
  state: ReplicaState,
  { partition, range, members, born: splitLsn }: ChildGroup,
  firstLeader: Address | undefined,
  disk: readonly DiskRecord[],
  effects: ReplicaEffects,
): void {
  const { config, node, table } = state.setup;
  if (node === undefined)
    throw new InvariantViolation(
      `${state.self} cannot split because it is not hosted on a storage node`,
    );
  // A joining replica may replay a split from before it was a member.
  if (!members.includes(replicaOn(partition, node))) return;
  const { spansRegions, control, archive, derived, helpers, transactions } = state.setup;
  const setup: ReplicaSetup = {
    members,
    config,
    firstLeader,
    node,
    ...omitUndefined({ table }),
    partition,
    range,
    born: splitLsn,
    ...omitUndefined({ spansRegions, control, archive, derived, helpers, transactions }),
    standsAfter: config.postSplitElectionDelay,
  };
  effects.host({ address: replicaOn(partition, node), role: "replica", setup, disk });
}

/** Announces the child's expected route, for use until its leader announces one. */
function announceChild(
  state: ReplicaState,
  { partition: id, range, members }: ChildGroup,
  version: Lsn,
  leader: Address | undefined,
  effects: ReplicaEffects,
): void {
  const { table = "" } = state.setup;
  sendRouteToNode(state, { table, id, range, version, members, leader }, effects);
}

/** Hosts the children of any splits that this member skipped by installing a snapshot. */
export function hostMissedChildren(
  state: ReplicaState,
  { children = [] }: GroupState,
  effects: ReplicaEffects,
): void {
  const { node } = state.setup;
  if (node === undefined || buggy(state, "copy-goes-past-a-split")) return;
  const known = new Set(state.children?.map((child) => child.partition));
  for (const child of children) {
    if (known.has(child.partition) || !child.members.includes(replicaOn(child.partition, node))) {
      continue;
    }
    effects.mark("split-caught-up");
    hostChild(state, child, undefined, [], effects);
  }
}
