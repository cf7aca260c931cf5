/**
 * The fields of a log record that consensus needs. A protocol adds the fields that its store needs.
 */

import type { Address } from "../../kernel/role.ts";
import type { Ballot } from "../replication/ballot.ts";
import type { Positioned } from "../replication/replicated-log.ts";

export interface Entry extends Positioned {
  /** The ballot under which the record was most recently proposed. */
  readonly ballot: Ballot;
  /** For a re-proposed record, the ballot under which it was created. */
  readonly origin?: Ballot;
  /** The key that the record changes. It is empty only in a new leader's first record. */
  readonly key: string;
  readonly bytes: number;
  /**
   * A command that changes the group instead of the store. Consensus interprets only membership
   * changes.
   */
  readonly order?: MembershipChange | { readonly kind: string };
}

/** A membership change, which takes effect at this record. */
export interface MembershipChange {
  readonly kind: "membership";
  /** The voting members. */
  readonly members: readonly Address[];
  /**
   * Every member that has ever belonged to the group, in order of joining. A ballot identifies its
   * proposer by index in this list.
   */
  readonly roster: readonly Address[];
  /** The members that store only the log. Defaults to none. */
  readonly logMembers?: readonly Address[];
}

export const getMembershipChange = ({ order }: Entry): MembershipChange | undefined =>
  order?.kind === "membership" ? (order as MembershipChange) : undefined;

/**
 * Returns true for the no-op record that a new leader logs first, in order to commit the records
 * that it inherited.
 */
export const isLeaderNoOp = ({ key }: Entry): boolean => key === "";

/**
 * Returns true if `next` is left over from a log that a later leader replaced, which shows as
 * `next` having been created under a lower ballot than `previous`. In a valid log those ballots
 * never decrease, because each record is computed from the previous ones.
 */
export const isLeftOver = (previous: Entry | undefined, next: Entry | undefined): boolean =>
  previous !== undefined &&
  next !== undefined &&
  (next.origin ?? next.ballot) < (previous.origin ?? previous.ballot);
