import { describeOperation } from "../../parts/requests/describe.ts";
import type { Request, Response } from "../../parts/requests/operation.ts";
import type { WalPosition, WalRecord } from "./log.ts";
import type { DiskRecord, RelationalMessage, SqlRequest } from "./messages.ts";
import type { SyncKey } from "./patroni/sync-key.ts";

/** Formats messages and disk records for traces, for example "stream 1/12 key-1=42". */
export function describe(message: RelationalMessage | DiskRecord): string {
  switch (message.kind) {
    case "ask":
      return `ask ${formatRequest(message.request)}`;
    case "cancel":
      return `cancel r${message.request}`;
    case "check":
      return "check";
    case "checked":
      return `checked: ${message.isPrimary ? "primary" : "no primary"} of timeline ${message.timeline}`;
    case "stream":
      return `stream ${formatRecords(message.records) || "nothing"} after ${formatPosition(message.after)}`;
    case "received":
      return `received ${message.written}, on disk ${message.flushed}, applied ${message.applied}`;
    case "misfit":
      return `misfit: at ${message.last}`;
    case "renew":
      return `renew the lock, timeline ${message.timeline}${formatSyncKey(message.syncKey)}`;
    case "read-lock":
      return "read the lock";
    case "lock-state":
      return `the lock ${message.remaining === 0 ? "is free" : `expires in ${message.remaining / 1_000} ms`}`;
    case "member":
      return `${message.isAvailable ? "renew" : "withdraw"} the member key`;
    case "control":
      return message.isShutDown ? "shut down" : "in production";
    case "release":
      return `release timeline ${message.timeline}`;
    case "renewed":
      return `${message.sentAt === undefined ? "refused" : "renewed"}, timeline ${message.timeline}`;
    case "request-vote":
      return `${message.isTrial ? "would you vote" : "request-vote"} for timeline ${message.timeline}, at ${formatPosition(message.end)}`;
    case "vote":
      return `vote ${message.isGranted ? "yes" : "no"}, timeline ${message.timeline}`;
    case "records":
      return `write ${formatRecords(message.records)}`;
    case "voted":
      return `voted for ${message.for} in timeline ${message.timeline}`;
    case "locked":
      return `keeps the lock for ${message.for}`;
    case "rewound":
      return `rewound to ${message.after}`;
    case "data":
      return message.isWhole ? "has all data" : "has lost its data";
    case "begin":
    case "commit":
    case "abort":
    case "change-where":
      return formatRequest(message);
    default:
      return describeOperation(message as Request | Response);
  }
}

function formatRequest(request: SqlRequest): string {
  switch (request.kind) {
    case "begin":
    case "commit":
    case "abort":
      return `${request.kind} r${request.request}`;
    case "change-where": {
      const { key, equals, adds, sets } = request;
      const rows = key || (equals === undefined ? "all rows" : `rows with ${equals}`);
      if (sets !== undefined) return `set ${rows} to ${sets}`;
      return adds === undefined ? `delete ${rows}` : `add ${adds} to ${rows}`;
    }
    default:
      return describeOperation(request as Request);
  }
}

const formatSyncKey = (key: SyncKey | undefined): string =>
  key === undefined ? "" : `, synchronous: ${key.count} of (${key.standbys.join(", ")})`;

const formatPosition = ({ timeline, lsn }: WalPosition): string => `${timeline}/${lsn}`;

function formatRecords(records: readonly WalRecord[]): string {
  const [first] = records;
  if (first === undefined) return "";
  if (records.length > 1) return `${formatPosition(first)} to ${records.at(-1)!.lsn}`;
  const changes = first.changes.map(({ key, value }) => ` ${key}=${value ?? "nothing"}`).join("");
  // A record without changes is either a new primary's first record or a VACUUM record, which
  // freezes the rows up to the position `freezes`.
  const emptyRecordLabel =
    first.freezes === undefined ? " a primary begins" : ` frozen to ${first.freezes}`;
  return `${formatPosition(first)}${changes || emptyRecordLabel}`;
}
