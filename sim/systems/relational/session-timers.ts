/** Sets the timers for lock waits and idle transactions. */

import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import type { LockWait } from "./database.ts";
import type { ServerEffects } from "./messages.ts";
import type { ServerSetup, ServerState } from "./state.ts";

/** Returns the time of the wait's deadlock check or, after that, of its timeout. */
export function computeWaitDeadline({ config }: ServerSetup, waiting: LockWait): LocalTime {
  const { engine, deadlockTimeout, lockTimeout, deadlockDetection } = config;
  const checksDeadlock = engine === "postgresql" && deadlockDetection && !waiting.isChecked;
  const longest = checksDeadlock ? Math.min(deadlockTimeout, lockTimeout) : lockTimeout;
  return after(waiting.since, longest as Duration);
}

/** Sets the single timer for all lock waits to the earliest deadlock check or lock timeout. */
export function scheduleLockWaitCheck(
  state: ServerState,
  waiting: LockWait,
  at: LocalTime,
  effects: ServerEffects,
): void {
  const due = computeWaitDeadline(state.setup, waiting);
  if (state.waitsDue !== undefined && state.waitsDue <= due) return;
  state.waitsDue = due;
  const wait = Math.max(1, due - at) as Duration;
  effects.setTimer("waits", wait, wait);
}

export function scheduleIdleCheck(state: ServerState, effects: ServerEffects): void {
  if (state.isWatchingIdle) return;
  state.isWatchingIdle = true;
  const { idleInTransactionTimeout } = state.setup.config;
  effects.setTimer("idle", idleInTransactionTimeout, idleInTransactionTimeout);
}
