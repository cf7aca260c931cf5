/**
 * Transaction ID wraparound. PostgreSQL's transaction IDs have 32 bits, so VACUUM must freeze old
 * rows in time, which makes them older than every transaction. If IDs are about to run out, writes
 * are rejected.
 */

import type { Lsn } from "../../parts/replication/replicated-log.ts";
import { flushWal } from "./disk.ts";
import { addRecord } from "./log.ts";
import type { ServerEffects } from "./messages.ts";
import type { ServerState } from "./state.ts";

/**
 * Accounts for a new transaction ID, which is modeled as the commit's log position. Starts a VACUUM
 * once `freezeMaxAge` IDs have been used since the last freeze, and rejects writes once all
 * `transactionIdLimit` IDs are used.
 */
export function trackTransactionId(state: ServerState, effects: ServerEffects): void {
  const { database, setup, wal } = state;
  const { engine, transactionIdLimit, freezeMaxAge, vacuumDuration } = setup.config;
  const idsSinceFreeze = wal.log.last - (wal.frozen ?? 0);
  if (engine !== "postgresql" || idsSinceFreeze < freezeMaxAge) return;
  if (state.vacuum === undefined) {
    state.vacuum = { freezes: wal.log.last };
    effects.mark("vacuum-begins");
    effects.setTimer("vacuum", vacuumDuration, vacuumDuration);
  }
  if (idsSinceFreeze < transactionIdLimit || database.isOutOfNumbers) return;
  database.isOutOfNumbers = true;
  effects.mark("out-of-transaction-numbers");
}

/** Finishes the VACUUM: accepts writes again and logs the position up to which rows are frozen. */
export function onVacuumTimer(state: ServerState, effects: ServerEffects): void {
  const { database, primaryState, timeline, vacuum, wal } = state;
  delete state.vacuum;
  delete database.isOutOfNumbers;
  // If this server is no longer the primary, the new primary starts its own VACUUM.
  if (primaryState === undefined || vacuum === undefined) return;
  const lsn = (wal.log.last + 1) as Lsn;
  const { freezes } = vacuum;
  addRecord(wal, { lsn, timeline, changes: [], request: undefined, level: "local", freezes });
  flushWal(state, effects);
  trackTransactionId(state, effects);
}
