/**
 * Patroni's /sync key, which the lock service stores in the modes "on" and "quorum". It names the
 * servers that have every acknowledged commit, and only they can be promoted.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Config } from "../settings.ts";

export interface SyncKey {
  /** The timeline of the primary that wrote the key, and the number of its earlier writes. */
  readonly timeline: number;
  readonly version: number;
  readonly leader: Address;
  readonly standbys: readonly Address[];
  /** How many of `standbys` confirm each commit. In the mode "on", all of them do. */
  readonly count: number;
}

export const hasSyncKey = ({ replicationMode, synchronousStandbys }: Config): boolean =>
  (replicationMode === "on" || replicationMode === "quorum") && synchronousStandbys > 0;

export const isNewerKey = (key: SyncKey, other: SyncKey | undefined): boolean =>
  other === undefined || (key.timeline - other.timeline || key.version - other.version) > 0;

/** @param candidates the available standbys, best first */
export function selectStandbys(
  { replicationMode, synchronousStandbys }: Config,
  candidates: readonly Address[],
): Pick<SyncKey, "standbys" | "count"> {
  const count = Math.min(synchronousStandbys, candidates.length);
  return { standbys: replicationMode === "on" ? candidates.slice(0, count) : candidates, count };
}

/**
 * True if the candidate is certain to have every acknowledged commit.
 *
 * @param notAhead the servers whose logs are known not to be ahead of the candidate's
 */
export function allowsPromotion(
  { leader, standbys, count }: SyncKey,
  candidate: Address,
  notAhead: readonly Address[],
): boolean {
  if (candidate === leader) return true;
  const compared = standbys.filter((standby) => notAhead.includes(standby)).length;
  return standbys.includes(candidate) && compared > standbys.length - count;
}
