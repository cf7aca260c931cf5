/** Where the logs of DynamoDB's partitions have the writes that clients asked for. */

import type { Effect } from "../../sim/kernel/role.ts";
import type { LogRecord } from "../../sim/systems/dynamodb/messages/records.ts";
import type { DynamoMessage } from "../../sim/systems/dynamodb/messages.ts";
import { replica } from "../../sim/systems/dynamodb/replication-group/replica.ts";
import { isLeading } from "../../sim/systems/dynamodb/replication-group/state.ts";
import type { CommitReader, CommittedWrite, Consumed } from "../system-checks.ts";
import { type LookedAt, newlyCommitted } from "./recorders/committed-records.ts";
import { followSinglePartitionWrites } from "./recorders/single-partition-writes.ts";
import { followTransactionWrites } from "./recorders/transaction-writes.ts";
import { chargeByLog } from "./rules/write-charge.ts";

export function readCommits(): CommitReader {
  const looked: LookedAt = new Map();
  const transactionWrite = followTransactionWrites();
  const singlePartition = followSinglePartitionWrites();
  return (step) => {
    singlePartition.observe(step);
    const move = step.by(replica);
    const state = move?.who.state;
    // Nobody commits anything before a leader does.
    if (move === undefined || state === undefined || !isLeading(state)) return none;
    const records = newlyCommitted(looked, state);
    if (records.length === 0) return none;
    const writes: CommittedWrite[] = [];
    for (const record of records) {
      const charge = () => chargedIn(move.effects, record) ?? chargeByLog(state, record);
      const { request, lsn: position, value } = record;
      writes.push({ request, position, value, charge });
      if (state.setup.transactions === undefined) continue;
      const direct = singlePartition.locate(state.setup.table ?? "", record);
      if (direct !== undefined) writes.push(direct);
      const made = transactionWrite(state.setup.table ?? "", record);
      if (made === undefined) continue;
      const { id, item } = made;
      // A transaction without a token is called after the one request that asked for it.
      const asked = Number(id.slice(id.lastIndexOf("/") + 1));
      const part = { item, token: id };
      writes.push({ request: asked, position: made.position, value, part });
    }
    return writes;
  };
}

/** By the answer that leaves with the commit; undefined: its leader is gone, and nobody answers it. */
function chargedIn(
  effects: readonly Effect<DynamoMessage, unknown>[],
  { request }: LogRecord,
): Consumed | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "done") continue;
    if (effect.message.request === request) return effect.message;
  }
  return undefined;
}

const none: readonly CommittedWrite[] = [];
