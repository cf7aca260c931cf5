/**
 * Creates a function that converts a message record into its form for diagrams, with a group and a
 * description.
 */

import type { MessageRecord } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Deployment } from "../../sim/kernel/system.ts";
import { describeAny } from "../../sim/parts/requests/describe.ts";
import type { Batch, Change, Request, Response } from "../../sim/parts/requests/operation.ts";
import type { SystemChecks } from "../contracts/system-checks.ts";
import type { DrawnMessage } from "../results/diagram-data.ts";
import { stripKeyHashes } from "./readable-keys.ts";

export function createMessageFormatter(
  placements: Deployment["placements"],
  messageGroup: SystemChecks["messageGroup"],
): (record: MessageRecord) => DrawnMessage {
  const rolesByAddress = new Map<string, AnyRole>(placements.map((at) => [at.address, at.role]));
  return ({ sentAt, now, from, to, message, fate: deliveryOutcome, event }) => {
    const role = rolesByAddress.get(to) ?? rolesByAddress.get(from);
    const text = stripKeyHashes(role?.describe?.(message) ?? describeAny(message));
    const { kind } = message;
    const group = getMessageGroup(kind, messageGroup);
    return {
      sentAt,
      arrivedAt: now,
      from,
      to,
      kind,
      ...(group && { group }),
      text,
      fate: deliveryOutcome,
      event,
    };
  };
}

/**
 * Client requests and responses are the same for all systems. Each system classifies its other
 * messages.
 */
export const getMessageGroup = (kind: string, messageGroup: SystemChecks["messageGroup"]) =>
  Object.hasOwn(requestKinds, kind) ? "request" : messageGroup?.(kind);

/** The message kinds that clients of any system send and receive. */
const requestKinds: Readonly<Record<(Request | Change | Batch | Response)["kind"], true>> = {
  get: true,
  put: true,
  update: true,
  delete: true,
  query: true,
  scan: true,
  "transact-get": true,
  "transact-write": true,
  "batch-get": true,
  "batch-write": true,
  "change-document": true,
  done: true,
  rejected: true,
  failed: true,
};
