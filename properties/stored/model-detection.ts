import { isList, isMap } from "./datum.ts";
import { FormatError } from "./format-error.ts";
import type { StoredCall } from "./stored-call.ts";
import { hasOperation } from "./transaction-conversion.ts";

/** The models that a history can be checked against. */
export const historyModels = [
  "register",
  "cas-register",
  "multi-register",
  "mutex",
  "kv",
  "set",
  "queue",
  "bank",
  "counter",
  "etcd",
  "list-append",
  "rw-register",
  "transactions",
] as const;

export type ModelName = (typeof historyModels)[number];

/**
 * Tests that identify a model by its operations. `f` is a call's operation name, and `answer` is
 * its result. The first match wins.
 */
const modelDetectors: readonly (readonly [ModelName, (call: StoredCall) => boolean])[] = [
  ["list-append", (call) => hasOperation(call, ["append"])],
  ["multi-register", (call) => call.f === "txn" && hasOperation(call, ["read", "write"])],
  ["rw-register", (call) => hasOperation(call, ["r", "w"])],
  ["mutex", ({ f }) => f === "acquire" || f === "release"],
  ["kv", ({ f }) => f === "get" || f === "put" || f === "append"],
  ["queue", ({ f }) => f === "enqueue" || f === "dequeue" || f === "drain"],
  ["bank", ({ f, answer }) => f === "transfer" || (f === "read" && isMap(answer))],
  ["cas-register", ({ f }) => f === "cas"],
  ["register", ({ f }) => f === "write"],
  ["set", ({ f, answer }) => f === "read" && isList(answer)],
  ["counter", ({ f }) => f === "add"],
];

/**
 * Infers the model from the operations in a history.
 * @throws FormatError if no supported model matches
 */
export function detectModel(calls: readonly StoredCall[]): ModelName {
  const found = modelDetectors.find(([, matches]) => calls.some(matches));
  if (found !== undefined) return found[0];
  if (calls.every(({ f }) => f === "read")) return "register";
  const { line, f } = calls.find((call) => call.f !== "read")!;
  throw new FormatError(
    line,
    `no supported model matches the operation "${f}": expected --model MODEL, or a history of ${historyModels.join(", ")}`,
  );
}
