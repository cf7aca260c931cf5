/**
 * Step-script commands that send requests as a router would (`put`, `get`, `update`, `delete`,
 * `again`), and `drain`.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import type { Condition, Value } from "../../../../sim/parts/requests/condition.ts";
import type {
  Get,
  PlainRequest,
  RequestId,
  Write,
} from "../../../../sim/parts/requests/operation.ts";
import type { Forward } from "../../../../sim/systems/dynamodb/messages/routing.ts";
import { findRunningActor } from "../../../engine/step-scripts/command-arguments.test-helper.ts";
import {
  dispatchEvent,
  type Stage,
} from "../../../engine/step-scripts/manual-kernel.test-helper.ts";

const router = "router" as Address;
const bytes = 100;

type Words = readonly string[];

/** `put a r1 k=v1` or `put a r1 k=v1 if absent` writes an item. */
export function put(stage: Stage, [name, id, item = "", ...conditionArgs]: Words): void {
  const [key = "", value] = item.split("=");
  if (value === undefined)
    throw new RangeError(`invalid item "${item}": expected an item such as k=v1`);
  const condition = parseCondition(conditionArgs);
  forward(stage, name, {
    kind: "put",
    ...parseIdAndKey(id, key),
    value: parseValue(value),
    bytes,
    condition,
  });
}

/** `update a r1 k+=1` adds to a number. */
export function update(stage: Stage, [name, id, increment = "", ...conditionArgs]: Words): void {
  const [key = "", add] = increment.split("+=");
  if (!/^-?\d+$/.test(add ?? ""))
    throw new RangeError(`invalid increment "${increment}": expected an increment such as k+=1`);
  const condition = parseCondition(conditionArgs);
  forward(stage, name, {
    kind: "update",
    ...parseIdAndKey(id, key),
    add: Number(add),
    bytes,
    condition,
  });
}

/** `delete a r1 k` deletes an item. */
export function remove(stage: Stage, [name, id, key, ...conditionArgs]: Words): void {
  forward(stage, name, {
    kind: "delete",
    ...parseIdAndKey(id, key),
    condition: parseCondition(conditionArgs),
  });
}

/** `get a r1 k strong` or `get b r1 k eventual` reads an item. */
export function get(stage: Stage, [name, id, key, consistency]: Words): void {
  if (consistency !== "strong" && consistency !== "eventual") {
    throw new RangeError(`invalid consistency "${consistency ?? ""}": expected strong or eventual`);
  }
  forward(stage, name, { kind: "get", ...parseIdAndKey(id, key), consistency });
}

/** `again r1` delivers the router's message a second time. */
export function resend(stage: Stage, [id]: Words): void {
  const request = parseRequestId(id);
  const sent = stage.forwarded.find(
    ({ message }) => (message as Forward).request.request === request,
  );
  if (sent === undefined) throw new RangeError(`cannot resend ${id}: it has not been sent`);
  const { from, to, message } = sent;
  dispatchEvent(stage, findRunningActor(stage, to), { kind: "message", from, message });
}

/** `drain a` notifies the replica that its machine is about to be updated. */
export function drain(stage: Stage, [name]: Words): void {
  const from = "auto-admin" as Address;
  dispatchEvent(stage, findRunningActor(stage, name), {
    kind: "message",
    from,
    message: { kind: "drain" },
  });
}

function forward(stage: Stage, name: string | undefined, request: PlainRequest): void {
  const actor = findRunningActor(stage, name);
  const message: Forward = { kind: "forward", turn: stage.forwarded.length + 1, request };
  stage.forwarded.push({ from: router, to: actor.address, message });
  dispatchEvent(stage, actor, { kind: "message", from: router, message });
}

function parseIdAndKey(
  id: string | undefined,
  key: string | undefined,
): Pick<Get, "request" | "key"> {
  if (key === undefined || key === "") throw new RangeError(`${id ?? "request"}: expected a key`);
  return { request: parseRequestId(id), key };
}

function parseRequestId(id: string | undefined): RequestId {
  const digits = /^r(\d+)$/.exec(id ?? "")?.[1];
  if (digits === undefined)
    throw new RangeError(`invalid request ID "${id ?? ""}": expected an ID such as r1`);
  return Number(digits) as RequestId;
}

const parseValue = (text: string): Value => (/^-?\d+$/.test(text) ? Number(text) : text);

/** Parses "if absent", "if exists", "if equals v1" or "if below 5". No words means no condition. */
function parseCondition([keyword, kind, text = ""]: Words): Write["condition"] {
  if (keyword === undefined) return undefined;
  const condition = keyword === "if" ? buildCondition(kind, text) : undefined;
  if (condition !== undefined) return condition;
  throw new RangeError(
    `invalid condition "${keyword} ${kind ?? ""}": expected a condition such as if absent`,
  );
}

function buildCondition(kind: string | undefined, text: string): Condition | undefined {
  if (kind === "absent" || kind === "exists") return { kind };
  if (kind === "equals") return { kind, value: parseValue(text) };
  return kind === "below" ? { kind, value: Number(text) } : undefined;
}
