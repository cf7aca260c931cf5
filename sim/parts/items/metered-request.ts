import type { Request, Response } from "../requests/operation.ts";
import { readUnits, writeUnits } from "./capacity-units.ts";
import { applyRequest, type ItemStore } from "./item-store.ts";

/**
 * Executes a single-item request and returns a DynamoDB-style response that includes the consumed
 * capacity units.
 */
export function executeMeteredRequest(store: ItemStore, request: Request): Response {
  const { request: id, kind } = request;
  if (kind !== "get" && kind !== "put" && kind !== "update" && kind !== "delete") {
    return { kind: "rejected", request: id, reason: "unsupported" };
  }
  const result = applyRequest(store, request);
  if (result.kind === "rejected") return { kind: "rejected", request: id, reason: result.reason };
  const { before, item, version } = result;
  const units =
    request.kind === "get"
      ? readUnits(item?.bytes ?? 0, request.consistency)
      : writeUnits(before?.bytes ?? 0, item?.bytes ?? 0);
  return { kind: "done", request: id, value: item?.value, version, units };
}
