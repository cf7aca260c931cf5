import { describeOperation, describeRequest } from "../../parts/requests/describe.ts";
import { counted } from "../../parts/text/counted.ts";
import type { CassandraMessage, CassandraRecord } from "./messages.ts";
import type { Row } from "./rows.ts";

/** Formats messages and records for traces, such as "write key-1=42 @1200". */
export function describe(message: CassandraMessage | CassandraRecord): string {
  switch (message.kind) {
    case "ask": {
      const { request, stamp } = message;
      return `ask ${describeRequest(request)}${stamp === undefined ? "" : ` @${stamp}`}`;
    }
    case "write":
    case "row":
    case "hint":
    case "hinted":
      return `${message.kind} ${formatRow(message.key, message.row)}`;
    case "kept":
    case "delivered":
      return `${message.kind} ${formatRow(message.key, message.row)} for ${message.to}`;
    case "log-batch":
    case "logged":
      return `${message.kind} ${message.call} with ${counted(message.writes.length, "write")}`;
    case "batch-logged":
    case "forget-batch":
      return `${message.kind} ${message.call}`;
    case "unlogged":
      return `unlogged ${message.batch}`;
    case "count":
      return `count ${message.key} +${message.add}`;
    case "read":
      return `read ${message.isDigest ? "digest of " : ""}${message.key}`;
    case "found":
      return message.row === undefined ? "found digest" : `found ${formatRow("", message.row)}`;
    case "search":
      return `search ${counted(message.ranges.length, "range")} for ${message.column}=${message.value}`;
    case "compare":
      return `compare ${counted(message.keys.length, "row")}`;
    case "matching":
      return `matching ${counted(message.rows.length, "row")}`;
    case "prepare":
      return `prepare ${message.key} under ${message.ballot}`;
    case "promise":
      return message.isGiven
        ? `promise ${message.ballot}`
        : `refuse ${message.ballot} for ${message.highest}`;
    case "promised":
      return `promised ${message.key} to ${message.ballot}`;
    case "propose":
    case "accepted": {
      const { ballot, row } = message.proposal;
      const content =
        row === undefined ? `nothing for ${message.key}` : formatRow(message.key, row);
      return `${message.kind} ${content} under ${ballot}`;
    }
    case "accept":
      return message.isAccepted
        ? `accept ${message.ballot}`
        : `refuse ${message.ballot} for ${message.highest}`;
    case "gossip":
    case "gossip-back":
      return `${message.kind} ${counted(message.heartbeats.length, "node")}`;
    case "rows":
      return `rows of ${counted(message.rows.length, "key")}`;
    case "leaves":
      return `leaves with ${counted(message.rows.length, "key")}`;
    case "validate":
      return `validate ${counted(message.ranges.length, "range")}`;
    case "tree":
      return `tree with ${counted(message.hashes.length, "hash", "hashes")}`;
    case "synchronise":
      return `synchronise ${counted(message.leaves.length, "leaf", "leaves")} with ${message.partner}`;
    case "status":
      return `status ${message.node} ${message.status}`;
    case "streamed":
    case "take-over":
      return `${message.kind} ${message.stream}`;
    case "compacted":
      return `compacted ${message.keys.join(", ")}`;
    case "started":
      return `started ${message.at}`;
    case "ring":
      return `ring of ${counted(message.ring.split(" ").length, "node")}`;
    case "node-up":
      return `node-up ${message.node}`;
    case "responses-lost":
      return `responses-lost to ${message.client}`;
    case "replayed":
      return `replayed without ${counted(message.lost, "record")}`;
    case "written":
    case "ping":
    case "pong":
    case "closing":
    case "hints-flushed":
    case "synced":
    case "truncated":
      return message.kind;
    default:
      return describeOperation(message);
  }
}

function formatRow(key: string, { tombstone, cells }: Row): string {
  const deleted = tombstone === undefined ? [] : [`deleted @${tombstone.stamp}`];
  const columns = cells.map(
    ({ column, value, stamp }) => `${column === "" ? "" : `${column}=`}${value} @${stamp}`,
  );
  const all = [...deleted, ...columns].join(" ") || "nothing";
  return key === "" ? all : `${key}=${all}`;
}
