/** How routers, storage nodes and servers track table changes (`table-coordinator.ts`). */

import type { Address, Effects } from "../../../kernel/role.ts";
import type { TableStep, TableSteps } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import type { TableSpec } from "../tables.ts";

type Specs = ReadonlyMap<string, TableSpec>;

/** The current table definitions, kept by a role once it has received a change. */
export interface TrackedTables {
  /** The number of steps received. */
  readonly have: number;
  readonly specs: Specs;
  /** The names of deleted tables, so that a late message cannot bring one back. */
  readonly deleted: Set<string>;
}

/**
 * Applies steps from the control plane, where `after` is the number of steps that precede them.
 * Returns the updated tables and the new steps. Returns undefined if nothing is new, or if there is
 * a gap, in which case it requests the missing steps.
 */
export function applyTableSteps(
  known: TrackedTables | undefined,
  initialSpecs: Specs,
  { after, steps }: TableSteps,
  from: Address,
  effects: Pick<Effects<DynamoMessage, never>, "send">,
): { readonly tables: TrackedTables; readonly fresh: readonly TableStep[] } | undefined {
  const stepCount = known?.have ?? 0;
  if (after > stepCount) {
    effects.send(from, { kind: "ask-table-steps", have: stepCount });
    return undefined;
  }
  const newSteps = steps.slice(stepCount - after);
  if (newSteps.length === 0) return undefined;
  const specs = new Map(known?.specs ?? initialSpecs);
  const deleted = known?.deleted ?? new Set();
  for (const { table, spec } of newSteps) {
    if (spec === undefined) {
      specs.delete(table);
      deleted.add(table);
    } else specs.set(table, spec);
  }
  return { tables: { have: stepCount + newSteps.length, specs, deleted }, fresh: newSteps };
}

/**
 * After a restart, requests all table changes immediately.
 *
 * @param control undefined if tables cannot change
 */
export function requestTablesAfterRestart(
  control: Address | undefined,
  restarted: boolean,
  effects: Pick<Effects<DynamoMessage, never>, "send">,
): void {
  if (control !== undefined && restarted)
    effects.send(control, { kind: "ask-table-steps", have: 0 });
}
