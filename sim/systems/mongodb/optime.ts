/**
 * An entry's position in the history of a replica set: its term, then its oplog position. Both are
 * packed into one number, so a later entry has a larger optime.
 */

import type { Lsn } from "../../parts/replication/replicated-log.ts";

export type OpTime = number & { readonly brand: "OpTime" };

/** More positions than any run needs. The rest of the 53 bits allow two million terms. */
const positionsPerTerm = 0x1_0000_0000;

export const createOpTime = (term: number, lsn: number): OpTime =>
  (term * positionsPerTerm + lsn) as OpTime;
export const getOpTimeTerm = (time: OpTime): number => Math.floor(time / positionsPerTerm);
export const getOpTimeLsn = (time: OpTime): Lsn => (time % positionsPerTerm) as Lsn;

/** The optime before the first entry. */
export const zeroOpTime = 0 as OpTime;

/** The optime of the documents that exist before the run. */
export const initialOpTime = createOpTime(0, 1);

/** Formats an optime. "2.140" is entry 140, written in term 2. */
export const formatOpTime = (time: OpTime): string =>
  `${getOpTimeTerm(time)}.${getOpTimeLsn(time)}`;
