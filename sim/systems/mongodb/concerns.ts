/**
 * A write concern sets which members must have a write before it is acknowledged. A read concern
 * sets what a read may return.
 */

import { majority } from "../../parts/replication/quorum.ts";

export const writeConcerns = [
  "w:0",
  "w:1",
  "w:2",
  "w:3",
  "w:4",
  "w:5",
  "w:6",
  "w:7",
  "journaled",
  "majority",
] as const;
export const readConcerns = ["local", "available", "majority", "snapshot", "linearizable"] as const;

export type WriteConcern = (typeof writeConcerns)[number];
export type ReadConcern = (typeof readConcerns)[number];

/**
 * Returns how many members must have the write. Only a majority guarantees that it cannot be rolled
 * back.
 */
export const getRequiredCopies = (concern: WriteConcern): number =>
  concern.startsWith("w:") ? Number(concern.slice(2)) : 1;

/**
 * The default write concern is majority, unless the set has arbiters and losing one data-bearing
 * member would make a majority unreachable.
 */
export const getImplicitWriteConcern = (dataBearing: number, arbiters: number): WriteConcern =>
  arbiters > 0 && dataBearing <= majority(dataBearing + arbiters) ? "w:1" : "majority";
