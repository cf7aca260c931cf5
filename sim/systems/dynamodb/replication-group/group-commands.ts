/**
 * Group commands change the group itself (for example, its membership or key range) and go through
 * the log like writes.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { proposeGroupChange } from "../../../parts/consensus/propose.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import { type GroupCommand, type LogRecord, orderKey } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { nextLsn, type ReplicaState } from "./state.ts";

/** Assumed size of a group command record on disk and on the network, in bytes. */
const commandBytes = 200;

/** Leader only: logs a group command and starts replicating it. */
export function logGroupCommand(
  state: ReplicaState,
  order: GroupCommand,
  at: LocalTime,
  effects: ReplicaEffects,
): Lsn {
  const record: LogRecord = {
    lsn: nextLsn(state),
    ballot: state.promised,
    key: orderKey,
    value: undefined,
    bytes: commandBytes,
    // No client request corresponds to this record.
    request: -1 as RequestId,
    order,
  };
  proposeGroupChange(state, record, at, effects);
  return record.lsn;
}
