/** Formats replica repair and log archiving messages for traces. */

import { counted } from "../../../parts/text/counted.ts";
import type {
  ArchiveMessage,
  HealingMessage,
  Join,
  JoinCanceled,
  JoinPart,
  MoveReplica,
  RemovedFromGroup,
  ScrubResult,
} from "../messages/healing.ts";

type Healing =
  | HealingMessage
  | ArchiveMessage
  | MoveReplica
  | Join
  | JoinPart
  | JoinCanceled
  | RemovedFromGroup
  | ScrubResult;

export function describeHealing(item: Healing): string {
  switch (item.kind) {
    case "node-health":
      return "node is healthy";
    case "ask-replica":
      return `${item.partition} needs a ${item.wanted} replica to replace ${item.inPlaceOf}`;
    case "host-replica":
      return `build a ${item.wanted} replica of ${item.partition}`;
    case "give-up":
      return `remove the unused replica of ${item.partition}`;
    case "move-replica":
      return `move ${item.from} to ${item.to}`;
    case "replica-moved":
      return `move of ${item.partition} is complete`;
    case "join":
      return item.ready
        ? `ready to join, log up to ${item.have}`
        : `request for snapshot part ${item.part}`;
    case "join-part":
      return `part ${item.part}, ${counted(item.items.length, "item")}, ${counted(item.records.length, "record")}, ${item.bytes} bytes`;
    case "called-off":
      return "repair canceled: no replica is missing";
    case "removed":
      return `removed from the group at ${item.lsn}, members: ${item.members.join(", ")}`;
    case "scrubbed":
      return `checksum ${item.sum} at ${item.lsn}`;
    case "ask-archived":
      return `request for the archived segments of ${item.partition} from ${item.from}`;
    case "archived":
      return `${item.partition} is archived up to ${item.upTo}`;
    case "archive-segment":
      return `archive ${item.segment.from}..${item.segment.to} of ${item.segment.partition}`;
  }
}
