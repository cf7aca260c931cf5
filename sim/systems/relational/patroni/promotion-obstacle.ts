/** Reports why a standby does not take the leader lock. It only reads the state of `election.ts`. */

import type { LocalTime } from "../../../kernel/time.ts";
import { getOwnSpec, type ServerState } from "../state.ts";
import { exceedsMaxLag, isLastHolder, mayBePromoted } from "./election.ts";
import { getAttemptTimeout } from "./lock-reads.ts";

export function findPromotionObstacle(state: ServerState, at: LocalTime) {
  const { isWitness, hasAllData, isRecovering, isStopping, lock, lockRead, setup } = state;
  if (state.candidacy !== undefined) return "election";
  if (isWitness || getOwnSpec(state).isNeverPromoted) return "never-promoted";
  if (!mayBePromoted(state, state.self)) return "not-synchronous";
  if (!hasAllData || isRecovering || isStopping) return "recovery";
  if (exceedsMaxLag(state, state.wal.bytes)) return "lag";
  if (at < lock.until)
    return isLastHolder(state) && state.preVoteRound ? "election" : "lock-expiry";
  if (lockRead && at - lockRead.since > getAttemptTimeout(setup)) return "lock-service";
  return state.yieldsTo === undefined ? "election" : "yielding";
}
