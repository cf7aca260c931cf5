import type { Operation, PartOperation } from "../../sim/client/history.ts";
import { itemName } from "../../sim/parts/requests/item-key.ts";
import { defineHistoryCheck, type HistoryCheck, runCheck } from "../contracts/property.ts";
import { omitUnobservedItems } from "./untouched-items.ts";

/**
 * Applies a check to a rewritten history, for a system whose guarantees are stronger or weaker than
 * its consistency level names suggest.
 */
export const onRewrittenHistory = (
  property: HistoryCheck,
  rewrite: (operations: readonly Operation[]) => readonly Operation[],
): HistoryCheck =>
  defineHistoryCheck({
    ...property,
    check(recorded) {
      const history = omitUnobservedItems(recorded);
      const operations = rewrite(history.operations.map(toPlain));
      return runCheck(property, { ...history, operations });
    },
  });

/** A long history's operations are views with getters, which a spread would not copy. */
export function toPlain(operation: Operation): Operation {
  if (Object.hasOwn(operation, "kind")) return operation;
  const fields = Object.getOwnPropertyNames(Object.getPrototypeOf(operation)).filter(
    (name) => name !== "constructor",
  );
  return Object.fromEntries(fields.map((name) => [name, Reflect.get(operation, name)])) as never;
}

/**
 * Each Region has its own replica of a global table, named "<Region>:<table>". This gives an item
 * one name in all of them, as the application sees it.
 */
export const mergeRegionalReplicas = (operations: readonly Operation[]): readonly Operation[] =>
  operations.map((operation) => {
    const { parts } = operation;
    const merged = withoutRegion(operation);
    return parts ? { ...merged, parts: parts.map(withoutRegion) } : merged;
  });

/** Versions and log positions are dropped too, because each replica has its own. */
function withoutRegion<Each extends Operation | PartOperation>(each: Each): Each {
  if (!each.item?.table?.includes(":")) return each;
  const { position: _, ...rest } = each;
  const item = { ...each.item, table: each.item.table.replace(/^[^:]*:/, "") };
  return { ...rest, item, key: itemName(item), version: undefined } as Each;
}
