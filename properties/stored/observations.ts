/** Which calls of a history could contradict a model. A history without any passes every check. */

import { type Datum, isList } from "./datum.ts";
import type { Dialect } from "./object-history.ts";
import type { StoredCall } from "./stored-call.ts";

const blindWrites: readonly string[] = ["write", "put", "append", "add", "enqueue", "transfer"];

export function observesState(call: StoredCall, dialect: Dialect): boolean {
  const { f, outcome, answer } = call;
  if (outcome !== "ok") return outcome === "fail" && f === "cas" && dialect.failuresTell;
  if (f === "drain") return isList(answer) && answer.length > 0;
  if (f !== "read" && f !== "txn") return !blindWrites.includes(f);
  return listReadValues(call).some((value) => value !== null || dialect.nilIsAValue);
}

export function listReadValues({ f, outcome, asked, answer }: StoredCall): readonly Datum[] {
  if (outcome !== "ok") return [];
  // With several registers, a read is invoked with [KEY nil] and returns [KEY VALUE].
  if (f === "read")
    return [isList(asked) && asked.length === 2 && isList(answer) ? (answer[1] ?? null) : answer];
  if (f !== "txn" || !isList(answer)) return [];
  return answer
    .filter(isList)
    .filter(([name]) => name === "r" || name === "read")
    .map((step) => step[2] ?? null);
}
