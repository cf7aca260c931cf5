/**
 * Item versions in a global table determine which of two writes is later, in whichever Region they
 * were made (AWS Prescriptive Guidance, DynamoDB global tables: a private timestamp of the last
 * write). Every Region keeps the later write, so all Regions converge.
 */

import type { LocalTime } from "../../../kernel/time.ts";

export interface Version {
  /**
   * Timestamp from the clock of the leader that accepted the write. It is always later than the
   * overwritten version's.
   */
  readonly stamp: number;
  /**
   * The Region of the write, which breaks ties between equal timestamps. Public sources do not say
   * how DynamoDB breaks ties.
   */
  readonly region: string;
}

export const isNewer = (version: Version, other: Version): boolean =>
  version.stamp > other.stamp || (version.stamp === other.stamp && version.region > other.region);

/**
 * Returns the version for a local write. Despite clock skew, it must be later than the version it
 * overwrites, or the other Regions would keep the old one.
 */
export const nextVersion = (
  region: string,
  now: LocalTime,
  current: Version | undefined,
): Version => ({ stamp: Math.max(now, (current?.stamp ?? 0) + 1), region });
