import type { WriteConcern } from "../../../../sim/systems/mongodb/concerns.ts";

/** The members that have a write at the time it is acknowledged. */
export interface WriteHolders {
  readonly concern: string;
  readonly members: readonly { readonly isArbiter: boolean }[];
  /**
   * The number of members that have journaled the write. `isOnPrimarysDisk` says whether the
   * primary is one of them.
   */
  readonly journals: number;
  readonly isOnPrimarysDisk: boolean;
}

/**
 * Whether this many copies are a majority of the voting members, or all data-bearing members. See
 * "Calculating Majority for Write Concern" in MongoDB's manual.
 */
export const isWriteMajority = (copies: number, members: WriteHolders["members"]): boolean =>
  2 * copies > members.length || copies >= members.filter(({ isArbiter }) => !isArbiter).length;

/** Whether these members satisfy the write concern, as defined in MongoDB's manual. */
export function satisfiesWriteConcern({
  concern,
  members,
  journals,
  isOnPrimarysDisk,
}: WriteHolders): boolean {
  // The primary always has the write, at least in memory.
  const copies = isOnPrimarysDisk ? journals : journals + 1;
  switch (concern) {
    case "majority":
      return isWriteMajority(journals, members);
    case "journaled":
      return isOnPrimarysDisk;
    default:
      return copies >= Number(concern.replace("w:", ""));
  }
}

/**
 * The concern of a write that specifies none. See "Implicit Default Write Concern" in MongoDB's
 * manual.
 */
export const getDefaultWriteConcern = (members: number, arbiters: number): WriteConcern => {
  const votes = Math.floor(members / 2) + 1;
  return arbiters > 0 && members - arbiters <= votes ? "w:1" : "majority";
};
