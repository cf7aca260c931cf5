/**
 * Long-running scans and their recovery conflicts on standbys. A replayed commit can remove row
 * versions that a scan still needs. The standby delays that commit for a while and then cancels the
 * scan.
 */

import type { Address } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import type { Scan } from "../../parts/requests/operation.ts";
import { findOldestSnapshot } from "./database.ts";
import { decodeLsn } from "./log.ts";
import type { ServerEffects } from "./messages.ts";
import { createScanResponse } from "./reads.ts";
import type { Change } from "./rows.ts";
import type { ServerState } from "./state.ts";

export function beginScan(
  state: ServerState,
  client: Address,
  scanRequest: Scan,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { database, applied, setup } = state;
  const { scanDuration } = setup.config;
  database.scans ??= new Map();
  const due = after(at, scanDuration);
  const { visibleCommits: snapshot } = database;
  database.scans.set(scanRequest.request, {
    client,
    request: scanRequest,
    snapshot,
    snapshotPosition: applied,
    due,
  });
  effects.mark("long-scan");
  if (database.scans.size === 1) effects.setTimer("scan", scanDuration, scanDuration);
}

export function onScanTimer(
  { database }: ServerState,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const { scans = new Map(), rows } = database;
  let nextDueAt: number | undefined;
  for (const [request, { client, request: scanRequest, snapshot, due }] of scans) {
    if (due <= at) {
      scans.delete(request);
      effects.send(client, createScanResponse(rows, scanRequest, snapshot));
    } else if (nextDueAt === undefined || due < nextDueAt) nextDueAt = due;
  }
  if (nextDueAt === undefined) return;
  const wait = (nextDueAt - at) as Duration;
  effects.setTimer("scan", wait, wait);
}

/** Cancels all scans that read at a position before `lsn`. */
export function cancelScans({ database }: ServerState, lsn: number, effects: ServerEffects): void {
  for (const [request, scan] of database.scans ?? []) {
    const { snapshotPosition: scanLsn } = scan;
    if (scanLsn >= lsn) continue;
    database.scans!.delete(request);
    effects.mark("scan-canceled");
    effects.send(scan.client, { kind: "rejected", request, reason: "conflict-with-recovery" });
  }
}

/** Returns the position that the oldest scan reads at, or undefined if no scan is running. */
export function getOldestScanLsn({ database }: ServerState): number | undefined {
  let oldestNeededLsn: number | undefined;
  for (const { snapshotPosition: scanLsn } of database.scans?.values() ?? []) {
    if (oldestNeededLsn === undefined || scanLsn < oldestNeededLsn) oldestNeededLsn = scanLsn;
  }
  return oldestNeededLsn;
}

/** Returns the first record up to `upTo` that removes a row version that a scan needs. */
export function findFirstRecoveryConflict(state: ServerState, upTo: number): number | undefined {
  const oldestNeededLsn = getOldestScanLsn(state);
  if (oldestNeededLsn === undefined) return undefined;
  for (let lsn = state.applied + 1; lsn <= upTo; lsn += 1) {
    if ((recordAt(state.wal.log, lsn)?.cleans ?? 0) > oldestNeededLsn) return lsn;
  }
  return undefined;
}

/**
 * Computes the `cleans` position of a commit's log record. A write prunes the dead version that the
 * row's previous write left, if no reader needs it. Returns the latest position of those previous
 * writes. Only a reader before that position would miss the pruned versions.
 */
export function computeCleanupLsn(
  state: ServerState,
  changes: readonly Change[],
): number | undefined {
  const { database, primaryState, setup } = state;
  const { engine, standbyReads, scanDuration } = setup.config;
  if (engine !== "postgresql" || !standbyReads || scanDuration === 0) return undefined;
  const oldestSnapshot = findOldestSnapshot(database) ?? Number.POSITIVE_INFINITY;
  let oldestNeededLsn = Number.POSITIVE_INFINITY;
  for (const { needs } of primaryState!.standbys.values())
    oldestNeededLsn = Math.min(oldestNeededLsn, needs ?? oldestNeededLsn);
  let cleanupLsn: number | undefined;
  for (const { key } of changes) {
    const previousVersion = database.rows.get(key);
    if (previousVersion === undefined || previousVersion.commitNumber > oldestSnapshot) continue;
    const lsn = decodeLsn(previousVersion.position);
    if (lsn <= oldestNeededLsn) cleanupLsn = Math.max(cleanupLsn ?? 0, lsn);
  }
  return cleanupLsn;
}
