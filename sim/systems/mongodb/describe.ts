import { describeOperation } from "../../parts/requests/describe.ts";
import { counted } from "../../parts/text/counted.ts";
import type { Entry } from "./entry.ts";
import type { MongoMessage, MongoRecord } from "./messages.ts";
import { formatOpTime } from "./optime.ts";

/**
 * Formats messages and disk records for traces, for example "batch 1.12 key-1=42, committed 1.11".
 */
export function describe(message: MongoMessage | MongoRecord): string {
  switch (message.kind) {
    case "ask":
    case "not-primary":
    case "stale-config":
      return `${message.kind} ${describe(message.request)}`;
    case "begin":
      return `begin r${message.request}`;
    case "commit":
    case "abort":
      return `${message.kind} r${message.request} of r${message.transaction}`;
    case "hello":
    case "stop-tailing":
    case "stand-now":
    case "ask-copy":
      return message.kind;
    // `as` identifies the shard primary that sent the request. It is absent for a router.
    case "ask-map":
      return message.as === undefined
        ? "ask-map"
        : `ask-map as ${message.as.shard}, term ${message.as.term}`;
    case "cluster-map":
      return `cluster-map version ${message.map.version}`;
    case "ask-size":
      return message.kind;
    case "size":
      return `size of ${message.shard}: ${counted(message.bytes, "byte")}`;
    case "move-part":
      return `move-part ${message.part} of move ${message.id}, ${counted(message.changes.length, "document")}`;
    case "part-kept":
    case "part-refused":
      return `${message.kind} ${message.part} of move ${message.id}`;
    case "move-over":
      return `move-over ${message.id}${message.moved === "nothing" ? ", nothing has moved" : ""}`;
    case "newer-map":
      return `newer-map version ${message.version}`;
    case "hello-reply":
      return `hello-reply ${message.isPrimary ? "primary" : "no primary"} of term ${message.term}`;
    case "answer":
      return `answer ${describeOperation(message.response)}`;
    case "tail":
      return `tail after ${formatOpTime(message.after)}`;
    case "batch": {
      const { entries, committed } = message;
      const entrySummary = entries.length === 0 ? "" : ` ${formatEntries(entries)}`;
      return `batch${entrySummary}, committed ${formatOpTime(committed)}`;
    }
    case "cannot-tail":
      return `cannot-tail: ${message.why}, at ${formatOpTime(message.last)}`;
    case "position":
      return `position of ${message.member} ${formatOpTime(message.has)}`;
    case "heartbeat":
    case "heartbeat-reply":
      return `${message.kind} term ${message.term}, at ${formatOpTime(message.last)}`;
    case "request-vote": {
      const { isDryRun, term, last } = message;
      return `request-vote${isDryRun ? " dry run" : ""} term ${term}, at ${formatOpTime(last)}`;
    }
    case "vote": {
      const { isDryRun, term, isGranted } = message;
      return `vote ${isGranted ? "yes" : "no"}${isDryRun ? ", dry run" : ""}, term ${term}`;
    }
    case "copy":
      return `copy at ${formatOpTime(message.data.at)}`;
    case "entries":
      return `journal ${formatEntries(message.entries)}`;
    case "voted":
      return `voted for ${message.for} in term ${message.term}`;
    case "undone":
      return `undone ${formatEntries(message.entries)}`;
    case "checkpoint":
      return `checkpoint at ${formatOpTime(message.data.at)}`;
    default:
      return describeOperation(message);
  }
}

function formatEntries(entries: readonly Entry[]): string {
  const [first] = entries;
  if (first === undefined) return "nothing";
  if (entries.length > 1) return `${first.term}.${first.lsn} to ${entries.at(-1)!.lsn}`;
  // Omit the session record that accompanies a client's write.
  const isClientWrite = first.changes[0]?.request !== undefined;
  const changes = first.changes
    .filter(({ isInternal }) => !(isInternal && isClientWrite))
    .map(({ key, value, isInternal }) => (isInternal ? ` ${key}` : ` ${key}=${value ?? "nothing"}`))
    .join("");
  return `${first.term}.${first.lsn}${changes || " no-op"}`;
}
