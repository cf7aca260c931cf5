/**
 * A standby applies its flushed log so that readers can see it. Applying waits for the configured
 * delay, and for running scans that still need row versions that a record would remove.
 */

import type { Duration, LocalTime } from "../../kernel/time.ts";
import { recordAt } from "../../parts/replication/replicated-log.ts";
import { applyWal } from "./disk.ts";
import type { ServerEffects } from "./messages.ts";
import { reportStandbyStatus } from "./replication.ts";
import { cancelScans, findFirstRecoveryConflict, getOldestScanLsn } from "./scans.ts";
import type { ServerState } from "./state.ts";

export function replayFlushedWal(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { disk, replays, setup } = state;
  const isDelayed = setup.config.applyDelay > 0 || getOldestScanLsn(state) !== undefined;
  if (!isDelayed && replays.length === 0) return applyWal(state, disk.flushed);
  if ((replays.at(-1)?.upTo ?? state.applied) < disk.flushed) {
    replays.push({ upTo: disk.flushed, since: at });
  }
  advanceReplay(state, at, effects);
}

/** A delay has ended or a scan has finished. */
export function onReplayTimer(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  if (state.primaryState !== undefined) {
    // A promoted server has already applied its whole log.
    state.replays.length = 0;
    return;
  }
  advanceReplay(state, at, effects);
  reportStandbyStatus(state, effects);
}

function advanceReplay(state: ServerState, at: LocalTime, effects: ServerEffects): void {
  const { replays, disk, setup, wal } = state;
  const { applyDelay, maxStandbyDelay } = setup.config;
  while (replays.length > 0) {
    const { upTo, since } = replays[0]!;
    const dueAt = since + applyDelay;
    if (at < dueAt) return scheduleReplay(dueAt - at, effects);
    // The log may have been truncated since this position was queued.
    const last = Math.min(upTo, disk.flushed);
    const conflict = findFirstRecoveryConflict(state, last);
    applyWal(state, conflict === undefined ? last : conflict - 1);
    if (conflict === undefined) replays.shift();
    else if (at < dueAt + maxStandbyDelay)
      return scheduleReplay(dueAt + maxStandbyDelay - at, effects);
    // The wait is over, so cancel the scans that need the removed row versions.
    else cancelScans(state, recordAt(wal.log, conflict)!.cleans!, effects);
  }
}

function scheduleReplay(wait: number, effects: ServerEffects): void {
  effects.setTimer("replay", wait as Duration, wait as Duration);
}
