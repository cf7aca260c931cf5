import type { CommitLevel } from "../../../../sim/systems/relational/settings.ts";

/** The servers that have a commit at the time it is acknowledged. */
export interface CommitHolders {
  readonly level: CommitLevel;
  /** The number of synchronous standbys required. */
  readonly synchronous: number;
  readonly isOnPrimarysDisk: boolean;
  /** The number of standbys that have the commit on disk. */
  readonly standbyDisks: number;
}

/** Whether these disks satisfy the commit level, as defined in PostgreSQL's manual. */
export function satisfiesCommitLevel(holders: CommitHolders): boolean {
  const { level, synchronous, isOnPrimarysDisk, standbyDisks } = holders;
  switch (level) {
    case "off":
      return true;
    case "local":
    case "remote_write":
      return isOnPrimarysDisk;
    case "on":
    case "remote_apply":
      return isOnPrimarysDisk && standbyDisks >= synchronous;
  }
}
