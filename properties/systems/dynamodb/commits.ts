/** Reports the position of each committed client write in its partition's log. */

import type { Step } from "../../../sim/kernel/observer.ts";
import type { Effect } from "../../../sim/kernel/role.ts";
import { subscribe } from "../../../sim/kernel/subscription.ts";
import { parseItemKey } from "../../../sim/parts/items/primary-key.ts";
import { itemName, toItemKey } from "../../../sim/parts/requests/item-key.ts";
import type { LogRecord } from "../../../sim/systems/dynamodb/messages/records.ts";
import type {
  PreparedPart,
  TransactionId,
} from "../../../sim/systems/dynamodb/messages/transactions.ts";
import type { DynamoMessage } from "../../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../../sim/systems/dynamodb/replication-group/replica.ts";
import { listPreparedParts } from "../../../sim/systems/dynamodb/replication-group/transactions/prepared-parts.ts";
import { transactionCoordinator } from "../../../sim/systems/dynamodb/transactions/coordinator.ts";
import type { CommitReader, CommittedWrite, ConsumedUnits } from "../../contracts/system-checks.ts";
import { commitSteps, type LogCursors, readNewlyCommitted } from "./recorders/committed-records.ts";
import { computeChargeFromLog } from "./rules/write-charge.ts";

export function readCommits(): CommitReader {
  const cursors: LogCursors = new Map();
  const findTransactionWrite = followTransactionWrites();
  const singlePartition = followSinglePartitionWrites();
  const read: CommitReader = (step) => {
    singlePartition.observe(step);
    const roleStep = step.by(replica);
    if (roleStep === undefined) return noWrites;
    const { state } = roleStep.actor;
    const records = readNewlyCommitted(cursors, state);
    if (records.length === 0) return noWrites;
    const writes: CommittedWrite[] = [];
    for (const record of records) {
      const charge = () =>
        findResponseCharge(roleStep.effects, record) ?? computeChargeFromLog(state, record);
      const { request, lsn: position, value } = record;
      writes.push({ request, position, value, charge });
      if (state.setup.transactions === undefined) continue;
      const singlePartitionWrite = singlePartition.locate(state.setup.table ?? "", record);
      if (singlePartitionWrite !== undefined) writes.push(singlePartitionWrite);
      const transactional = findTransactionWrite(state.setup.table ?? "", record);
      if (transactional === undefined) continue;
      const { id, item } = transactional;
      // The ID of a transaction without an idempotency token ends with the ID of its only request.
      const transactionRequest = Number(id.slice(id.lastIndexOf("/") + 1));
      const part = { item, token: id };
      writes.push({ request: transactionRequest, position: transactional.position, value, part });
    }
    return writes;
  };
  return Object.assign(read, {
    watches: [replica, transactionCoordinator],
    subscriptions: [commitSteps, subscribe(transactionCoordinator, { sends: ["write-together"] })],
  });
}

/**
 * Reads the consumed capacity from the response sent at commit. Returns undefined if there is no
 * response because the original leader is gone.
 */
function findResponseCharge(
  effects: readonly Effect<DynamoMessage, unknown>[],
  { request }: LogRecord,
): ConsumedUnits | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "done") continue;
    if (effect.message.request === request) return effect.message;
  }
  return undefined;
}

const noWrites: readonly CommittedWrite[] = [];

/**
 * A single-partition transaction is logged under its coordinator's request ID. `observe` learns
 * which client request each such ID belongs to, and `locate` uses that to attribute a log record to
 * the client's request.
 */
function followSinglePartitionWrites() {
  const clientRequests = new Map<number, number>();
  return {
    observe(step: Step): void {
      const roleStep = step.by(transactionCoordinator);
      if (roleStep === undefined) return;
      for (const effect of roleStep.effects) {
        if (effect.kind !== "send" || effect.message.kind !== "write-together") continue;
        const { request } = effect.message;
        // The kind "at-once" denotes a single-partition transaction.
        const purpose = roleStep.actor.state.pendingRequests.get(request)?.about;
        if (purpose?.kind === "at-once") clientRequests.set(request, purpose.client.request);
      }
    },
    locate(table: string, record: LogRecord): CommittedWrite | undefined {
      const request = clientRequests.get(record.request);
      // `extras.made` is set if the record left the value unchanged, so the record is not a write.
      if (request === undefined || record.extras?.made !== undefined) return undefined;
      const { partition: key, sort } = parseItemKey(record.key);
      const part = { item: itemName(toItemKey({ key, sort, table })), token: `at-once/${request}` };
      return { request, position: record.lsn, value: record.value, part };
    },
  };
}

interface TransactionWrite {
  readonly id: TransactionId;
  /** The item's name as it appears in histories. */
  readonly item: string;
  readonly position: number;
}

/**
 * Returns a function that reports the transaction write, if any, that a log record applies. That
 * function must be called, in log order, with every committed record of a table that uses
 * transactions.
 */
function followTransactionWrites(): (
  table: string,
  record: LogRecord,
) => TransactionWrite | undefined {
  const prepared = new Map<string, readonly PreparedPart[]>();
  return (table, { key, lsn, extras, deleteStamp }) => {
    const itemId = `${table} ${key}`;
    const previouslyPrepared = prepared.get(itemId) ?? [];
    const stillPrepared = listPreparedParts(extras);
    if (stillPrepared.length > 0) prepared.set(itemId, stillPrepared);
    else prepared.delete(itemId);
    // The timestamp of the delete or write in this record. `extras.made` is set if the record left
    // the value unchanged.
    const writeTimestamp = deleteStamp ?? (extras?.made === undefined ? extras?.stamp : undefined);
    // A part is a transaction's action on one item. Find the part that has this timestamp and is no
    // longer prepared.
    const part = previouslyPrepared.find(
      ({ id, stamp }) =>
        stamp === writeTimestamp && stillPrepared.every((other) => other.id !== id),
    );
    if (part === undefined) return undefined;
    const { partition, sort } = parseItemKey(key);
    return {
      id: part.id,
      item: itemName(toItemKey({ key: partition, sort, table })),
      position: lsn,
    };
  };
}
