import { inspect } from "node:util";
import type { Get, Response, Write } from "../../sim/client/operation.ts";
import type { Value } from "../../sim/parts/condition.ts";

/** Converts the result of `onRequest`. Returns a description of the problem if it is invalid. */
export function toResponse(request: Get | Write, result: unknown): Response | string {
  const { kind, request: id } = request;
  const isObject = typeof result === "object" && result !== null && !Array.isArray(result);
  const [field = "value", ...otherFields] = isObject ? Object.keys(result) : [""];
  const content: unknown = isObject ? Reflect.get(result, field) : undefined;
  if (otherFields.length === 0) {
    if ((field === "rejected" || field === "failed") && typeof content === "string")
      return { kind: field, request: id, reason: content };
    const isValue = typeof content === "number" || typeof content === "string";
    // A get must say that there is no item, so that a forgotten value is not a lost write.
    const mayBeAbsent = kind === "get" ? isObject && "value" in result : kind !== "update";
    if (field === "value" && (isValue || (content === undefined && mayBeAbsent))) {
      const value = kind === "put" ? request.value : kind === "delete" ? undefined : content;
      return { kind: "done", request: id, value: value as Value | undefined };
    }
  }
  const expected = kind === "put" || kind === "delete" ? "{}" : "{ value } with a number or string";
  const absent = kind === "get" ? " (undefined if there is no item)" : "";
  return `onRequest returned ${inspect(result, { breakLength: Infinity })} for a ${kind}: expected ${expected}${absent}, { rejected: "reason" } or { failed: "reason" }`;
}
