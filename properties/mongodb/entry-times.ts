/** Entries of the oplog by one number, and in words: "2.140" is entry 140, of term 2. */

import type { Entry } from "../../sim/systems/mongodb/entry.ts";
import type { MemberState } from "../../sim/systems/mongodb/state.ts";

const positions = 0x1_0000_0000;

export const timeOf = ({ term, lsn }: Pick<Entry, "term" | "lsn">): number =>
  term * positions + lsn;

/** Each shard numbers its entries for itself: the number, and of which set it is where there are several. */
export type EntryName = number | string;

export const entryName = ({ setup }: Pick<MemberState, "setup">, time: number): EntryName =>
  setup.cluster === undefined ? time : `${setName({ setup })} ${time}`;

/** "shard-2", or "config"; "" where there is one replica set. */
export const setName = ({ setup: { cluster } }: Pick<MemberState, "setup">): string =>
  cluster === undefined ? "" : (cluster.shard ?? "config");

export const opTimeText = (time: number): string =>
  `${Math.floor(time / positions)}.${time % positions}`;

export const termPart = (time: number): number => Math.floor(time / positions);

export const positionPart = (time: number): number => time % positions;
