/** Formats a message or disk record for traces, as in "append records 7..9 of 3.b". */

import { isLeaderNoOp } from "../../parts/consensus/entry.ts";
import { formatBallot } from "../../parts/replication/ballot.ts";
import { describeOperation, describeRequest } from "../../parts/requests/describe.ts";
import { counted } from "../../parts/text/counted.ts";
import { describeAdmission } from "./admission/describe-admission.ts";
import type { PeakRecord } from "./admission/messages.ts";
import { describeScaling } from "./auto-scaling/messages.ts";
import { describeHealing } from "./control-plane/describe-healing.ts";
import type { ChangeDocument, IndexWrite, Replicate } from "./messages/internal-requests.ts";
import type { DiskRecord, LogRecord, NodeRecord } from "./messages/records.ts";
import type { Route } from "./messages/routing.ts";
import type { TableRecord } from "./messages/tables.ts";
import type { TransactionMessage, TransactionPart } from "./messages/transactions.ts";
import type { DynamoMessage } from "./messages.ts";
import type { ConsumerRecord } from "./streams/consumer/state.ts";
import { describeStream } from "./streams/describe-streams.ts";
import type { StreamCheckpoint } from "./streams/shards.ts";

export function describe(
  message:
    | DynamoMessage
    | DiskRecord
    | NodeRecord
    | PeakRecord
    | ConsumerRecord
    | TableRecord
    | StreamCheckpoint,
): string {
  switch (message.kind) {
    case "change-document":
      return describeChange(message);
    case "get":
    case "put":
    case "update":
    case "delete":
    case "query":
    case "scan":
    case "done":
    case "rejected":
    case "failed":
      return describeOperation(message);
    case "ask-tokens":
    case "tokens":
    case "node-room":
    case "capacity-report":
    case "capacity-set":
    case "rates-changed":
    case "split-count":
    case "ask-capacity":
    case "current-capacity":
    case "on-demand-peak":
      return describeAdmission(message);
    case "ask-consumed":
    case "consumed":
    case "update-table":
    case "update-refused":
      return describeScaling(message);
    case "index-write":
    case "replicate":
      return describeInternalWrite(message);
    case "table-is":
      return `definition of table ${message.spec.name} as of step ${message.number}`;
    case "set-table":
      return `set-table ${message.number}, ${message.spec === undefined ? "delete" : "have"} ${message.table}`;
    case "table-steps":
      return `table-steps ${message.after + 1} to ${message.after + message.steps.length}`;
    case "ask-table-steps":
      return `request for table changes after step ${message.have}`;
    case "range-backfilled":
      return `a partition has backfilled ${message.index}`;
    case "table-record":
      return `tables as of ${message.number}`;
    case "transact-write":
    case "transact-get":
    case "batch-write":
    case "batch-get":
      return describeRequest(message);
    case "prepare-part":
    case "commit-part":
    case "cancel-part":
    case "read-part":
    case "write-together":
    case "stalled":
    case "finish-transaction":
      return describeTransactions(message);
    case "forward":
      return describe(message.request);
    case "not-leader":
      return `not-leader r${message.request}${message.leader === undefined ? "" : `, ask ${message.leader}`}`;
    case "wrong-partition":
      return `wrong-partition r${message.request}, not ${message.partition}${message.newer.map(({ id }) => `, ask ${id}`).join("")}`;
    case "out-of-range":
      return `out-of-range r${message.request}`;
    case "route-changed":
      return `route of ${message.route.id}, version ${message.route.version}, leader ${message.route.leader ?? "none"}`;
    case "beat":
      return `beat, renew leases, heard reply ${message.heard}`;
    case "beat-reply":
      return `beat-reply ${message.number}, leases granted${message.takenBack.map((id) => `, not of ${id}`).join("")}`;
    case "follow":
      return `follow ${message.leader} for ${message.partition} by beats`;
    case "unfollow":
      return `unfollow for ${message.partition}`;
    case "covered":
      return `${message.partition} is covered by ${message.by}`;
    case "uncover":
      return `${message.partition} no longer has its leader on this node`;
    case "uncovered":
      return `no longer covered by ${message.by}`;
    case "leader-node-silent":
      return "the leader's node is not responding";
    case "split-at":
    case "delete-expired":
      return message.kind;
    case "partition-size":
      return `${message.partition} holds ${message.bytes} bytes`;
    case "split-wanted":
      return `split-wanted for ${message.cause}, ${message.partition} led by ${message.leader}`;
    case "node-load":
      return `node-load ${Math.round(message.used * 100)} %, ${message.offers.length} offered`;
    case "given-up":
      return `given up ${message.partition}`;
    case "hosted":
      return `hosted ${message.partition}`;
    case "stream-append":
    case "close-shard":
    case "copy-shard":
    case "shard-copy":
    case "list-shard-positions":
    case "shard-positions":
    case "stream-checkpoint":
    case "stream-kept":
    case "list-shards":
    case "shards":
    case "get-iterator":
    case "iterator-given":
    case "get-records":
    case "stream-records":
    case "stream-refused":
    case "consumer-progress":
      return describeStream(message);
    case "node-health":
    case "ask-replica":
    case "host-replica":
    case "give-up":
    case "move-replica":
    case "replica-moved":
    case "join":
    case "join-part":
    case "called-off":
    case "removed":
    case "scrubbed":
    case "ask-archived":
    case "archived":
    case "archive-segment":
      return describeHealing(message);
    case "append":
      return `append ${describeRecords(message.records)} of ${formatBallot(message.ballot)} after ${message.previous}, committed ${message.committed}`;
    case "append-ack":
      return `append-ack ${message.upTo} of ${formatBallot(message.ballot)}`;
    case "append-refused":
      return `append-refused, have ${message.have}`;
    case "heartbeat":
      return `heartbeat of ${formatBallot(message.ballot)}, committed ${message.committed}${message.renew === undefined ? "" : ", renew lease"}`;
    case "heartbeat-ack":
      return `heartbeat-ack ${message.upTo}${message.renew === undefined ? "" : ", lease granted"}`;
    case "commit-notice":
      return `commit-notice ${message.committed} of ${formatBallot(message.ballot)}`;
    case "outdated":
      return `outdated, promised ${formatBallot(message.promised)}`;
    case "prepare":
      return `prepare ${formatBallot(message.ballot)}, committed ${message.committed}`;
    case "promised":
      return `promised ${formatBallot(message.ballot)}, ${describeRecords(message.records)}, committed ${message.committed}`;
    case "hand-over":
      return `hand-over, lease of ${formatBallot(message.released)} released`;
    case "ask-leader-health":
      return "do you hear the leader?";
    case "leader-health":
      return message.healthy ? "I hear the leader" : "I do not hear the leader";
    case "ask-log-position":
      return `request for the log position of ${message.key} (r${message.request})`;
    case "log-position":
      return `log position ${message.upTo} (r${message.request})`;
    case "copy":
      return `copy of ${counted(message.items.length, "item")} up to ${message.upTo}, ${describeRecords(message.records)}`;
    case "recover":
      return "recover: what have you promised?";
    case "recover-answer":
      return `recover-answer, promised ${formatBallot(message.promised)}`;
    case "ask-copy":
      return `ask-copy of the leader of ${formatBallot(message.ballot)}`;
    case "look-up":
      return `look-up r${message.request} ${message.wanted} ${message.table}/${message.key}`;
    case "routes-found":
      return `routes-found r${message.request}, ${describeRoutes(message.routes)}`;
    case "pass-route":
      return `pass-route ${describeRoute(message.route)}`;
    case "route-passed":
      return `route-passed ${message.partition} version ${message.version}`;
    case "health-check":
    case "healthy":
      return message.kind;
    case "ask-routes":
      return "request for all routes";
    case "all-routes":
      return `all ${counted(message.routes.length, "route")}`;
    case "drain":
      return message.isStepDown ? "step down" : "drain";
    case "formatted":
      return "formatted";
    case "promise":
      return `promise ${formatBallot(message.ballot)}`;
    case "records":
      return `${describeRecords(message.records)}, committed ${message.committed}`;
    case "checkpoint":
      return `checkpoint of ${counted(message.items.length, "item")} up to ${message.upTo}`;
  }
}

/** Formats a document change, such as "update-document r42 orders/key on a condition". */
function describeChange({ request, table, key, sort, change }: ChangeDocument): string {
  const item = [table, key, ...(sort === undefined ? [] : [sort])].join("/");
  const conditionText = change.condition === undefined ? "" : " on a condition";
  return `${change.write.kind}-document r${request} ${item}${conditionText}`;
}

/** Formats an internal write, such as "index-write r42 orders/by-customer key=value". */
const describeInternalWrite = ({
  kind,
  request,
  table,
  key,
  value,
}: IndexWrite | Replicate): string => `${kind} r${request} ${table} ${key}=${value ?? "none"}`;

/** Formats a route, leader first: "p3 version 7 on p3@storage-a-1, p3@storage-b-4". */
function describeRoute({ id, version, members, leader }: Route): string {
  const others = members.filter((member) => member !== leader);
  return `${id} version ${version} on ${[...(leader ? [leader] : []), ...others].join(", ")}`;
}

function describeRoutes(routes: readonly Route[]): string {
  const [first] = routes;
  if (first === undefined) return "no routes";
  return routes.length === 1 ? describeRoute(first) : counted(routes.length, "route");
}

/** Formats one record as "record 7 r42 key-1=42", or several as "records 7..9". */
function describeRecords(records: readonly LogRecord[]): string {
  const [first] = records;
  const last = records[records.length - 1];
  if (first === undefined || last === undefined) return "no records";
  if (records.length > 1) return `records ${first.lsn}..${last.lsn}`;
  const content = isLeaderNoOp(first)
    ? "own"
    : `r${first.request} ${first.key}=${first.value ?? "none"}`;
  return `record ${first.lsn} ${content}`;
}

/** Formats a transaction message. A "part" is a transaction's action on one item. */
function describeTransactions(message: TransactionPart | TransactionMessage): string {
  switch (message.kind) {
    case "prepare-part":
    case "commit-part": {
      const { id, action } = message.part;
      return `${message.kind} r${message.request} of ${id}, ${action.kind} ${message.table} ${message.key}`;
    }
    case "cancel-part":
      return `cancel-part r${message.request} of ${message.id}, ${message.table} ${message.key}`;
    case "write-together":
      return `write-together r${message.request}, ${counted(message.actions.length, "item")} of ${message.table}`;
    case "read-part":
      return `read-part r${message.request} ${message.table} ${message.key}`;
    case "stalled":
      return `stalled ${message.id}, blocking ${message.table} ${message.key}`;
    case "finish-transaction":
      return `finish-transaction ${message.id}`;
  }
}
