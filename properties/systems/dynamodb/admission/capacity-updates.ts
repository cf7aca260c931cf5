import type {
  PeakRecord,
  RatesChanged,
} from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import type { NodeDiskRecord } from "../../../../sim/systems/dynamodb/storage-node/node-state.ts";
import type { RoleStep } from "../../../contracts/property.ts";

const none: readonly RatesChanged[] = [];

/**
 * Returns the capacity updates that reach a storage node or admission server in a step: from the
 * control plane, or from its own disk when it starts. They can be outdated.
 */
export function listCapacityUpdates({
  actor,
  event,
}: RoleStep<unknown, DynamoMessage, NodeDiskRecord | PeakRecord>): readonly RatesChanged[] {
  if (event === undefined) return actor.disk.filter((record) => record.kind === "rates-changed");
  if (event.kind !== "message") return none;
  const { message } = event;
  if (message.kind === "current-capacity") return message.changes;
  return message.kind === "rates-changed" ? [message] : none;
}
