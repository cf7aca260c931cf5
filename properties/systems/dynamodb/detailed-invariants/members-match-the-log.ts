import type { Address } from "../../../../sim/kernel/role.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import type { ReplicaView } from "../groups/replication-groups.ts";
import { type LogCursors, readNewlyCommitted } from "../recorders/committed-records.ts";

/**
 * Derives each replica's membership from the log, because the quorum checks rely on the membership
 * that the replica reports. It covers restarts, snapshots and replaced records.
 */
export const membersMatchTheLog = defineInvariant({
  name: "members-match-the-log",
  label: "memberships match the log",
  aspect: "other",
  violation: "a replica used the wrong membership",
  statement:
    "A replica uses the newest membership in its log. A member is added only after it has stored its copy, and is told to leave only after its removal has committed.",
  source: "Ongaro 2014, §4.1 and §4.2; ATC '22, §5.1",
  watches: [replica],
  skipIfNothingChecked: true,
  groupBy: getGroupName,
  createCheck({ count }) {
    const cursors: LogCursors = new Map();
    const committedChanges: MembershipRecord[] = [];
    /** The replicas that have had a checkpoint on disk. */
    const withSnapshot = new Set<string>();
    let initialMembers: readonly string[] | undefined;
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      initialMembers ??= state.setup.members;
      if (event !== undefined && event.kind === "persisted" && event.record.kind === "checkpoint")
        withSnapshot.add(address);
      else if (event === undefined && actor.disk.length > 0) withSnapshot.add(address);
      for (const { lsn, order } of readNewlyCommitted(cursors, state)) {
        if (order?.kind !== "membership") continue;
        const previousMembers = committedChanges.at(-1)?.members ?? initialMembers;
        const memberWithoutSnapshot = order.members.find(
          (member) => !previousMembers.includes(member) && !withSnapshot.has(member),
        );
        if (memberWithoutSnapshot !== undefined)
          return `${address} added ${memberWithoutSnapshot} at position ${lsn} before it had stored its copy`;
        committedChanges.push({ lsn, members: order.members });
      }
      for (const effect of effects) {
        if (
          effect.kind === "send" &&
          !isValidRemovalNotice(effect.message, effect.to, committedChanges, state.setup.born)
        )
          return `${address} told ${effect.to} to leave, although no committed change excludes it`;
      }
      if (state.role === "joining" || state.role === "recovering") return undefined;
      count();
      return compareMembers(actor, findNewestMembers(state, committedChanges) ?? initialMembers);
    };
  },
});

interface MembershipRecord {
  readonly lsn: number;
  readonly members: readonly string[];
}

/**
 * A "removed" message must cite a committed membership that excludes its recipient, or one from
 * before the partition split off. Any other message is valid.
 */
const isValidRemovalNotice = (
  message: DynamoMessage,
  to: Address,
  committedChanges: readonly MembershipRecord[],
  splitLsn = 0,
): boolean =>
  message.kind !== "removed" ||
  (!message.members.includes(to) &&
    (committedChanges.some(({ lsn }) => lsn === message.lsn) || message.lsn <= splitLsn));

function findNewestMembers(
  state: Readonly<ReplicaState>,
  committedChanges: readonly MembershipRecord[],
): readonly string[] | undefined {
  for (let lsn: number = state.log.last; lsn > state.committed; lsn -= 1) {
    const order = recordAt(state.log, lsn)?.order;
    if (order?.kind === "membership") return order.members;
  }
  if (committedChanges.length === 0) return undefined;
  return committedChanges.findLast(({ lsn }) => lsn <= state.committed)?.members;
}

function compareMembers(
  { address, state }: ReplicaView,
  expected: readonly string[],
): string | undefined {
  const { members, peers } = state;
  const isEqual =
    members.length === expected.length &&
    (members === expected || includesAll(expected, members)) &&
    peers.length === members.length - Number(members.includes(address)) &&
    includesAll(members, peers);
  return isEqual
    ? undefined
    : `${address} counts the members ${members.join(", ")} and replicates to ${peers.join(", ")}, but its log has ${expected.join(", ")}`;
}

function includesAll(list: readonly string[], members: readonly string[]): boolean {
  for (let index = 0; index < members.length; index += 1) {
    if (!list.includes(members[index]!)) return false;
  }
  return true;
}
