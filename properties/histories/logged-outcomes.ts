import type { Operation } from "../../sim/client/history.ts";
import type { Value } from "../../sim/parts/condition.ts";

/**
 * Guesses unknown outcomes from the system's log, because each increment with an unknown outcome
 * doubles the search for a legal order. A write that is not in the log is assumed not to have
 * happened. An increment in the log is assumed to have added to the preceding logged value. Returns
 * undefined if there is no such increment or no log.
 */
export function assumeLoggedOutcomes(
  operations: readonly Operation[],
): readonly Operation[] | undefined {
  if (!operations.some(({ kind, outcome }) => kind === "update" && outcome === "info"))
    return undefined;
  const logged = operations
    .filter(({ position }) => position !== undefined)
    .sort((left, right) => left.position! - right.position!);
  if (logged.length === 0) return undefined;
  const values = new Map<string, Value | undefined>();
  const assumed = new Map<Operation, Operation>();
  for (const write of logged) {
    const { kind, key, argument, outcome } = write;
    const result = kind === "update" ? Number(values.get(key) ?? 0) + Number(argument) : argument;
    values.set(key, result);
    if (outcome === "info")
      assumed.set(
        write,
        kind === "update" ? { ...write, outcome: "ok", result, completed: undefined } : write,
      );
  }
  return operations.flatMap((each) => (each.outcome === "info" ? (assumed.get(each) ?? []) : each));
}
