/** Records that a partition has committed, reported when the first of its replicas commits them. */

import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { recordAt } from "../../../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import type { Step } from "../../../contracts/property.ts";

export interface CommittedRecords {
  readonly table: string;
  /** In log order. Each record is reported once. */
  readonly records: readonly LogRecord[];
}

/** The last position read from each partition's log. */
export type LogCursors = Map<string, number>;

/**
 * Returns the records that this replica is the first to commit, usually none, and advances the
 * cursor.
 */
export function readNewlyCommitted(
  cursors: LogCursors,
  { setup, committed, log }: Readonly<ReplicaState>,
): readonly LogRecord[] {
  const { partition = "", born: splitLsn = 0 } = setup;
  const lastRead = cursors.get(partition) ?? splitLsn;
  if (committed <= lastRead) return noRecords;
  cursors.set(partition, committed);
  const records: LogRecord[] = [];
  for (let lsn = lastRead + 1; lsn <= committed; lsn += 1) {
    const record = recordAt(log, lsn);
    if (record !== undefined) records.push(record);
  }
  return records;
}

/** The only steps in which `readNewlyCommitted` can find records. */
export const commitSteps = subscribe(replica, { changes: ["committed"] });

const noRecords: readonly LogRecord[] = [];

/**
 * Whether the record writes an item, for a client or for DynamoDB itself. Group commands (records
 * with `order` set) and a leader's internal records (empty key) do not.
 */
export const isItemRecord = ({ key, order }: LogRecord): boolean =>
  key !== "" && order === undefined;

/**
 * Creates a reader that returns the records first committed in a step, or undefined if there are
 * none.
 */
export function followCommitted(): (step: Step) => CommittedRecords | undefined {
  const cursors: LogCursors = new Map();
  return (step) => {
    const state = step.by(replica)?.actor.state;
    if (state === undefined) return undefined;
    const records = readNewlyCommitted(cursors, state);
    return records.length === 0 ? undefined : { table: state.setup.table ?? "", records };
  };
}
