import { describeOperation, describeRequest } from "../../parts/requests/describe.ts";
import { counted } from "../../parts/text/counted.ts";
import type { DynamoMessage, DynamoRecord, Item } from "./messages.ts";
import { formatVersionId, type Versions } from "./versions.ts";

/** Formats messages and records for traces, such as "store key-1=42 (storage-a-1:7)". */
export function describe(message: DynamoMessage | DynamoRecord): string {
  switch (message.kind) {
    case "forward":
      return `forward ${describeRequest(message.request)}`;
    case "taken":
      return `taken r${message.request}`;
    case "store":
    case "keep": {
      const hintText = message.standsFor === undefined ? "" : ` for ${message.standsFor}`;
      return `${message.kind} ${formatItem(message)}${hintText}`;
    }
    case "read":
      return `read ${message.key}`;
    case "found":
      return `found ${formatVersions(message.versions)}`;
    case "repair":
      return `repair ${message.items.map(formatItem).join(", ")}`;
    case "leaves":
      return `leaves with ${counted(message.items.length, "key")}`;
    case "hand-off":
    case "handed-off":
      return `${message.kind} ${formatItem(message)}`;
    case "delivered":
      return `delivered to ${message.to} ${formatItem(message)}`;
    case "compare":
      return `compare ${counted(message.trees.length, "tree")}`;
    case "gossip":
      return `gossip ${message.joined || "nobody"} joined`;
    case "joined":
      return `joined ${message.machines}`;
    case "name":
      return `name ${message.name}`;
    case "stored":
    case "ping":
    case "pong":
      return message.kind;
    default:
      return describeOperation(message);
  }
}

const formatItem = ({ key, versions }: Item): string => `${key}=${formatVersions(versions)}`;

const formatVersions = (versions: Versions): string =>
  versions.length === 0
    ? "nothing"
    : versions
        .map((each) => `${each.value ?? "deleted"} (${formatVersionId(each)})`)
        .join(" beside ");
