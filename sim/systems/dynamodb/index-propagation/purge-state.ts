import type { Lsn } from "../../../parts/replicated-log.ts";

/** A replica's state for purging tombstones. */
export interface PurgeState {
  /** Number of tombstones that this replica has counted. */
  gone: number;
  /** Leader only: true while the purge timer is set. */
  armed: boolean;
  /** Leader only: the commit position when the timer was set. */
  upTo: Lsn;
}
