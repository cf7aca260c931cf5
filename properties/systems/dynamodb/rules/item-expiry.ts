import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";

/**
 * Returns an item's expiry time in seconds from the start of the run, or undefined if it never
 * expires. The TTL attribute must be a number of Unix seconds (Developer Guide, TTL).
 */
export function getItemExpiry(
  { documents, expiry }: TableSpec,
  { value, extras }: Pick<Item, "value" | "extras">,
): number | undefined {
  if (expiry === undefined || value === undefined) return undefined;
  // Document tables store items as DynamoDB JSON and use real Unix seconds. `began` is the Unix
  // time at which the simulation started.
  const { attribute, began = 0 } = expiry;
  if (documents !== true) {
    const expirySeconds = extras?.attributes?.[attribute];
    return typeof expirySeconds === "number" ? expirySeconds : undefined;
  }
  const attributes = new Map(Object.entries(JSON.parse(String(value)) as object));
  const { N } = (attributes.get(attribute) ?? {}) as { readonly N?: string };
  return N === undefined ? undefined : Number(N) - began;
}
