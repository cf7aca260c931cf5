import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Membership } from "../../../../sim/parts/consensus/state.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";

/**
 * Majorities of consecutive memberships overlap only if the group changes by one member at a time,
 * and each change waits for the previous one to commit. A new leader must also commit a record of its
 * own first, because it may not know of its predecessor's last change.
 */
export const oneMembershipChangeAtATime = defineInvariant({
  name: "one-membership-change-at-a-time",
  label: "one membership change at a time",
  aspect: "other",
  violation: "membership changes overlapped",
  statement:
    "A leader adds or removes one member at a time, and only after the previous membership change has committed.",
  source: "Ongaro 2014, §4.1 (single-server changes, and the correction of 2015); claim F5",
  watches: [replica],
  subscriptions: [subscribe(replica, { changes: ["memberships"] })],
  skipIfNothingChecked: true,
  groupBy: getGroupName,
  createCheck({ count }) {
    /** Each replica's newest membership after its previous step. */
    const memberships = new Map<string, Membership>();
    /** The changes that have been checked. The replica that creates a change logs it first. */
    const known = new Set<string>();
    return ({ actor, effects }) => {
      const { address, state } = actor;
      const newest = state.memberships[state.memberships.length - 1]!;
      let previous: Pick<Membership, "lsn" | "members"> = memberships.get(address) ?? newest;
      if (previous === newest && memberships.has(address)) return undefined;
      memberships.set(address, newest);
      for (const effect of effects) {
        if (effect.kind !== "persist" || effect.record.kind !== "records") continue;
        for (const { lsn, ballot, origin, order } of effect.record.records) {
          if (order?.kind !== "membership" || known.has(`${origin ?? ballot} ${lsn}`)) continue;
          known.add(`${origin ?? ballot} ${lsn}`);
          count();
          const change = { lsn, members: order.members };
          const problem = checkChange(state, previous, change);
          if (problem !== undefined) return `${address} ${problem}`;
          previous = change;
        }
      }
      return undefined;
    };
  },
});

/** The number of replicas in a healthy group (ATC '22, §3). */
const groupSize = 3;

function checkChange(
  { committed, log, promised }: Readonly<ReplicaState>,
  previous: Pick<Membership, "lsn" | "members">,
  { lsn, members }: Pick<Membership, "lsn" | "members">,
): string | undefined {
  if (previous.lsn > committed) {
    return `changed the membership at position ${lsn} before the change at position ${previous.lsn} had committed`;
  }
  if ((recordAt(log, committed)?.ballot ?? promised) !== promised) {
    return `changed the membership at position ${lsn} before it had committed a record of its own ballot`;
  }
  const added = members.filter((member) => !previous.members.includes(member));
  const removed = previous.members.filter((member) => !members.includes(member));
  if (added.length + removed.length !== 1) {
    return `changed ${counted(added.length + removed.length, "member")} at position ${lsn}, expected exactly one`;
  }
  return members.length >= groupSize
    ? undefined
    : `left ${counted(members.length, "member")} at position ${lsn}, expected at least ${groupSize}`;
}
