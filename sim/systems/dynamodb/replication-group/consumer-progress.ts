/**
 * The leader tracks the progress of its log consumers and periodically records it in the log, as a
 * "followed" command.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { recordAt } from "../../../parts/replication/replicated-log.ts";
import type { ReplicaEffects } from "../messages.ts";
import { getConsumerPosition } from "./consumer-positions.ts";
import { logGroupCommand } from "./group-commands.ts";
import { isLeading, type ReplicaState } from "./state.ts";

/**
 * Positions are logged immediately once a consumer is this many records ahead of its logged
 * position.
 */
const maxUnloggedProgress = 256;

/**
 * Leader only: records that a consumer has reached `upTo`. Updates are batched before they are
 * logged.
 */
export function recordConsumerProgress(
  state: ReplicaState,
  name: string,
  upTo: Lsn,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (!isLeading(state)) return;
  const before = state.unloggedPositions?.get(name) ?? getConsumerPosition(state, name);
  if (upTo <= before) return;
  state.unloggedPositions ??= new Map();
  state.unloggedPositions.set(name, upTo);
  if (upTo - getConsumerPosition(state, name) >= maxUnloggedProgress)
    return logConsumerPositions(state, at, effects);
  if (state.followTimer) return;
  state.followTimer = true;
  const { logConsumerCheckpointInterval } = state.setup.config;
  effects.setTimer("followed", logConsumerCheckpointInterval, logConsumerCheckpointInterval);
}

export function onConsumerProgressTimer(
  state: ReplicaState,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  state.followTimer = false;
  if (state.role === "leader") logConsumerPositions(state, at, effects);
}

/**
 * Logs consumer positions, unless only progress records have been added since the last time. This
 * lets an idle group stay idle.
 */
function logConsumerPositions(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  const moved = [...(state.unloggedPositions ?? [])].filter(([name, upTo]) =>
    hasAdvanced(state, getConsumerPosition(state, name), upTo),
  );
  state.unloggedPositions = undefined;
  if (moved.length > 0) logGroupCommand(state, { kind: "followed", upTo: moved }, at, effects);
}

/**
 * True if a consumer has advanced by more than one record, and at least one of those is not a
 * progress record. Without this check, two consumers would keep logging their progress over each
 * other's progress records.
 */
function hasAdvanced({ log }: ReplicaState, from: Lsn, upTo: Lsn): boolean {
  if (upTo <= from + 1) return false;
  for (let lsn = from + 1; lsn <= upTo; lsn += 1) {
    if (recordAt(log, lsn)?.order?.kind !== "followed") return true;
  }
  return false;
}
