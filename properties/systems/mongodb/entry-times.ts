/**
 * Encodes an oplog entry's term and position as one number. It is displayed as "2.140" for entry
 * 140 in term 2.
 */

import type { Entry } from "../../../sim/systems/mongodb/entry.ts";
import type { MemberState } from "../../../sim/systems/mongodb/state.ts";

const positionsPerTerm = 0x1_0000_0000;

export const toOpTime = ({ term, lsn }: Pick<Entry, "term" | "lsn">): number =>
  term * positionsPerTerm + lsn;

/**
 * Identifies an oplog entry. Each shard numbers its entries independently, so in a sharded cluster
 * the name includes the replica set.
 */
export type EntryName = number | string;

export const getEntryName = ({ setup }: Pick<MemberState, "setup">, time: number): EntryName =>
  setup.cluster === undefined ? time : `${getReplicaSetName({ setup })} ${time}`;

export function parseEntryName(entry: EntryName): readonly [replicaSet: string, time: number] {
  if (typeof entry === "number") return ["", entry];
  const [replicaSet, time] = entry.split(" ");
  return [replicaSet!, Number(time)];
}

/** A name such as "shard-2" or "config", or "" if there is only one replica set. */
export const getReplicaSetName = ({ setup: { cluster } }: Pick<MemberState, "setup">): string =>
  cluster === undefined ? "" : (cluster.shard ?? "config");

export const formatOpTime = (time: number): string =>
  `${Math.floor(time / positionsPerTerm)}.${time % positionsPerTerm}`;

export const getOpTimeTerm = (time: number): number => Math.floor(time / positionsPerTerm);

export const getOpTimePosition = (time: number): number => time % positionsPerTerm;
