/** Messages as pictures show them: what each is for, and its content in words. */

import { describeAny } from "../../sim/client/describe.ts";
import type { Batch, Change, Request, Response } from "../../sim/client/operation.ts";
import type { MessageRecord } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Deployment } from "../../sim/kernel/system.ts";
import type { DrawnMessage } from "../result.ts";
import type { SystemChecks } from "../system-checks.ts";
import { readableKeys } from "./readable-keys.ts";

export function drawnMessages(
  placements: Deployment["placements"],
  messageGroup: SystemChecks["messageGroup"],
): (record: MessageRecord) => DrawnMessage {
  const roleOf = new Map<string, AnyRole>(placements.map((at) => [at.address, at.role]));
  return ({ sentAt, now, from, to, message, fate, event }) => {
    const role = roleOf.get(to) ?? roleOf.get(from);
    const text = readableKeys(role?.describe?.(message) ?? describeAny(message));
    const { kind } = message;
    const group = groupOf(kind, messageGroup);
    return { sentAt, arrivedAt: now, from, to, kind, ...(group && { group }), text, fate, event };
  };
}

/** Requests and their answers are those of any system; the others' groups it tells itself. */
export const groupOf = (kind: string, messageGroup: SystemChecks["messageGroup"]) =>
  Object.hasOwn(requestKinds, kind) ? "request" : messageGroup?.(kind);

/** What clients of any system say and hear. */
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
