/**
 * A money transfer made with single-item requests: a debit followed by a credit. In a checked
 * transfer, each put is conditional on the value read and stores the transfer's ID in the account.
 * A client that does not know whether its write succeeded looks for that ID instead of writing
 * again. In an unchecked transfer, each put overwrites any concurrent change.
 *
 * In the code, a `Move` is a transfer in progress, and a `mark` is a transfer ID.
 */

import type { Value } from "../parts/requests/condition.ts";
import type { RequestId } from "../parts/requests/operation.ts";
import type { Call, GetCall } from "./call.ts";
import type { Move } from "./move.ts";

/**
 * Number of recent transfer IDs that an account keeps. This exceeds the number that can arrive
 * while one transfer's outcome is unknown, which can last minutes during an outage.
 */
const maxTransferIds = 1_000;

/**
 * Parses an account value such as "97 t12 t8": the balance, followed by the latest transfer IDs.
 */
export function parseAccount(value: Value | undefined): {
  readonly balance: number;
  readonly marks: readonly string[];
} {
  const [balance = "0", ...marks] = String(value ?? 0).split(" ");
  return { balance: Number(balance), marks };
}

export function readAccount(move: Move): GetCall {
  const item = move.side === "debit" ? move.from : move.to;
  const { readConsistency: consistency = "strong" } = move;
  return { kind: "get", ...item, consistency, bytes: item.key.length, move };
}

/** Returns the call that follows a response, or undefined if the transfer is finished. */
export function nextTransferStep(
  call: Call,
  value: Value | undefined,
  firstRequestId: RequestId | undefined,
): Call | undefined {
  if (call.kind === "get" && call.move !== undefined) {
    return planWrite({ ...call.move, mark: call.move.mark ?? `t${firstRequestId}` }, value);
  }
  if (call.kind === "put" && call.move !== undefined) return startCredit(call.move);
  return undefined;
}

function planWrite(move: Move, value: Value | undefined): Call | undefined {
  const { side, amount, checked, mark = "", bytes } = move;
  const { balance, marks } = parseAccount(value);
  if (checked && marks.includes(mark)) return startCredit(move);
  const newBalance = balance + (side === "debit" ? -amount : amount);
  if (value === undefined || (side === "debit" && newBalance < 0)) return undefined;
  const item = side === "debit" ? move.from : move.to;
  const put = { kind: "put", ...item, bytes, move } as const;
  if (!checked) return { ...put, value: newBalance, condition: undefined };
  const text = [newBalance, mark, ...marks.slice(0, maxTransferIds - 1)].join(" ");
  return { ...put, value: text, condition: { kind: "equals", value } };
}

const startCredit = (move: Move): Call | undefined =>
  move.side === "credit" ? undefined : readAccount({ ...move, side: "credit" });

/**
 * A checked transfer rereads the account after a rejection or timeout. Returns undefined for any
 * other call.
 */
export function rereadAccount(call: Call): Call | undefined {
  const move = call.kind === "get" || call.kind === "put" ? call.move : undefined;
  return move?.checked === true ? readAccount(move) : undefined;
}
