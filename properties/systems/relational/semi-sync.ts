/**
 * Tracks whether MySQL may acknowledge commits that standbys do not have. According to its manual,
 * it stops waiting for them after a timeout, and resumes once enough of them have caught up.
 */

import type { Address } from "../../../sim/kernel/role.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import type { ServerStep } from "./acknowledged.ts";

interface PrimaryProgress {
  /** The flushed position that each standby has reported. */
  readonly confirmed: Map<Address, number>;
  /** The records that are on the primary's disk but not yet confirmed, oldest first. */
  unconfirmed: { readonly lsn: number; readonly since: LocalTime }[];
  flushedLsn: number;
  isAsynchronous: boolean;
}

/**
 * Creates a tracker for one run. Call it with every step of a server; it returns true while
 * replication is asynchronous.
 */
export function trackSemiSyncFallback(): (step: ServerStep) => boolean {
  const primaries = new Map<Address, PrimaryProgress>();
  return ({ event, actor }) => {
    const { address, state } = actor;
    const { engine, synchronousStandbys, semiSyncTimeout } = state.setup.config;
    if (engine !== "mysql" || synchronousStandbys === 0 || event === undefined) return false;
    if (state.primaryState === undefined) {
      primaries.delete(address);
      return false;
    }
    const progress: PrimaryProgress = primaries.get(address) ?? {
      confirmed: new Map(),
      unconfirmed: [],
      flushedLsn: 0,
      isAsynchronous: false,
    };
    primaries.set(address, progress);
    if (event.kind === "persisted" && event.record.kind === "records") {
      progress.flushedLsn = event.record.records.at(-1)!.lsn;
      if (!progress.isAsynchronous)
        progress.unconfirmed.push({ lsn: progress.flushedLsn, since: event.at });
    }
    if (event.kind === "message" && event.message.kind === "received") {
      const { flushed, timeline } = event.message;
      if (timeline === state.timeline) progress.confirmed.set(event.from, flushed);
      const positions = [...progress.confirmed.values()].sort((one, other) => other - one);
      const confirmedLsn = positions[synchronousStandbys - 1] ?? 0;
      progress.unconfirmed = progress.unconfirmed.filter(({ lsn }) => lsn > confirmedLsn);
      if (confirmedLsn >= progress.flushedLsn) progress.isAsynchronous = false;
    }
    const [oldest] = progress.unconfirmed;
    if (oldest !== undefined && event.at - oldest.since >= semiSyncTimeout) {
      progress.isAsynchronous = true;
      progress.unconfirmed = [];
    }
    return progress.isAsynchronous;
  };
}
