/** What consensus must know of a record of the log. A protocol adds what its store needs. */

import type { Address } from "../../kernel/role.ts";
import type { Ballot } from "../ballot.ts";
import type { Positioned } from "../replicated-log.ts";

export interface Entry extends Positioned {
  /** The leadership that proposed it, or proposed it again. */
  readonly ballot: Ballot;
  /** Of a record that was proposed again: the ballot that created it. */
  readonly origin?: Ballot;
  /** What it changes in the store. A new leader's first record, and nothing else, has an empty key. */
  readonly key: string;
  readonly bytes: number;
  /** What it changes in the group itself, in place of the store. Only memberships matter here. */
  readonly order?: MembershipOrder | { readonly kind: string };
}

/** From this record on other members count. */
export interface MembershipOrder {
  readonly kind: "membership";
  /** Those whose disks and promises count. */
  readonly members: readonly Address[];
  /** All who ever belonged, in the order of joining: a ballot names its proposer by this place. */
  readonly roster: readonly Address[];
  /** Those of the members that keep the log only; absent: none. */
  readonly logMembers?: readonly Address[];
}

/** The membership that the record brings; undefined: it is about something else. */
export const membershipIn = ({ order }: Entry): MembershipOrder | undefined =>
  order?.kind === "membership" ? (order as MembershipOrder) : undefined;

/** Whether a new leader logged it first, to commit what it inherited. */
export const opensBallot = ({ key }: Entry): boolean => key === "";

/**
 * A record is computed from the ones before it, so the ballots that created a log's records never
 * decrease. Where they do, `next` is left over from a log that a later leader has replaced.
 */
export const isLeftOver = (previous: Entry | undefined, next: Entry | undefined): boolean =>
  previous !== undefined &&
  next !== undefined &&
  (next.origin ?? next.ballot) < (previous.origin ?? previous.ballot);
