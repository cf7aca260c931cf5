/** Validates a list of faults that a user has written. */

import { isObject } from "../../scenarios/inputs/parsing.ts";
import { faultKindNames } from "../../sim/faults/kinds.ts";
import { readFaults } from "../../sim/faults/read-schedule.ts";
import { findNearestName, oneOf, suggestNearest } from "../../sim/parts/text/nearest.ts";
import {
  type CallFault,
  callStages,
  cancellationCauses,
  orders,
  type ProgramFault,
  rejectionErrors,
  statementFailureCauses,
} from "./call-fault.ts";
import { booleanRule, type OptionRule } from "./option-values.ts";

const isIndex = (value: unknown): boolean => Number.isSafeInteger(value) && Number(value) >= 0;
const isPositive = (value: unknown): boolean => isIndex(value) && value !== 0;
const ms: OptionRule = ["whole milliseconds, at least 1", isPositive];
const choice = (names: readonly string[]): OptionRule => [
  oneOf(names),
  (value) => names.some((name) => name === value),
];
const at = choice(callStages);
const items: OptionRule = [
  "a list of positions, starting at 0",
  (list) => Array.isArray(list) && list.every(isIndex),
];
const target: Readonly<Record<string, OptionRule>> = {
  process: ["the name of a process", (value) => typeof value === "string"],
  call: ["the number of a call, starting at 1", isPositive],
};

const fieldsByKind: Readonly<Record<CallFault["kind"] | "lag" | "reorder", typeof target>> = {
  "lose-request": target,
  "lose-response": target,
  "delay-request": { ...target, ms },
  "delay-response": { ...target, ms },
  "pause-process": { ...target, at, ms },
  "crash-process": { ...target, at, ms },
  throttle: target,
  "server-error": { ...target, applied: booleanRule },
  unprocessed: { ...target, items },
  "fail-statements": { ...target, reason: choice(statementFailureCauses), items },
  "cancel-transaction": {
    ...target,
    reason: choice(cancellationCauses),
    item: ["a position, starting at 0", isIndex],
  },
  reject: { ...target, error: choice(rejectionErrors) },
  "stale-tags": target,
  "short-page": { ...target, maxItems: ["a number of items", isIndex] },
  "close-shards": target,
  "split-partition": target,
  "share-partition": target,
  "delete-expired": { ...target, afterMs: ["whole milliseconds, at least 0", isIndex] },
  "reorder-records": target,
  "empty-pages": { ...target, count: ["a number of pages, at least 1", isPositive] },
  "expire-iterator": target,
  "short-event": { ...target, maxRecords: ["a number of records, at least 1", isPositive] },
  "short-listings": target,
  "reorder-shards": target,
  lag: { ms },
  reorder: { of: choice(orders) },
};

/** @throws RangeError that names the invalid fault and field */
export const readProgramFaults = (list: readonly unknown[]): readonly ProgramFault[] =>
  list.flatMap((fault, index) => readProgramFault(fault, `Fault ${index + 1}`));

function readProgramFault(fault: unknown, where: string): readonly ProgramFault[] {
  if (!isObject(fault) || typeof fault.kind !== "string") return readFaults(fault, where);
  const { kind, ...fields } = fault;
  const ownKinds = Object.keys(fieldsByKind);
  if (!ownKinds.includes(kind)) {
    const nearest = findNearestName(
      kind,
      "call" in fault ? ownKinds : [...faultKindNames, ...ownKinds],
    );
    if (!("call" in fault) && !ownKinds.includes(nearest ?? "")) return readFaults(fault, where);
    throw new RangeError(
      `${where}: there is no call fault "${kind}"; ${suggestNearest(kind, ownKinds)}.`,
    );
  }
  const rules = fieldsByKind[kind as keyof typeof fieldsByKind];
  const names = Object.keys(rules);
  const unknown = Object.keys(fields).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    throw new RangeError(
      `${where} (${kind}) has no field "${unknown}"; ${suggestNearest(unknown, names)}.`,
    );
  }
  for (const [name, [expected, isValid]] of Object.entries(rules)) {
    if (isValid(fields[name])) continue;
    const value = JSON.stringify(fields[name]) ?? "missing";
    throw new RangeError(`${where} (${kind}): "${name}" is ${value}; expected ${expected}.`);
  }
  return [fault as unknown as ProgramFault];
}
