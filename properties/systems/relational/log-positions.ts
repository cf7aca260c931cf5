import type { WalRecord } from "../../../sim/systems/relational/log.ts";

const positionsPerTimeline = 0x1_0000_0000;

/** Encodes a record's timeline and LSN as one number, which responses report as the version. */
export const toWalPosition = ({ timeline, lsn }: Pick<WalRecord, "timeline" | "lsn">): number =>
  timeline * positionsPerTimeline + lsn;

export const getTimeline = (position: number): number =>
  Math.floor(position / positionsPerTimeline);

export const getLsn = (position: number): number => position % positionsPerTimeline;

/** Formats a position, such as "3/120" for record 120 of timeline 3. */
export const formatWalPosition = (position: number): string =>
  `${getTimeline(position)}/${getLsn(position)}`;
