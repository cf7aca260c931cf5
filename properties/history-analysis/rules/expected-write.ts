/** The specified effect of a write on one item, stated independently of any protocol. */

import type { Value } from "../../../sim/parts/requests/condition.ts";
import type { Attributes, TransactAction, Write } from "../../../sim/parts/requests/operation.ts";

export interface ItemContent {
  /** Undefined if the item does not exist. */
  readonly value: Value | undefined;
  readonly attributes?: Attributes | undefined;
}

export function applyWrite(
  write: Write | TransactAction,
  before: ItemContent | undefined,
): ItemContent {
  if (write.kind === "put") return write;
  if (write.kind === "delete") return { value: undefined };
  if (write.kind === "condition-check") return before ?? { value: undefined };
  const { add, sets } = write;
  if (before?.value === undefined) return { value: add, ...(sets && { attributes: sets }) };
  const attributes = sets ? { ...before.attributes, ...sets } : before.attributes;
  return { value: Number(before.value) + add, attributes };
}

export function formatContent(content: ItemContent | undefined): string {
  if (content?.value === undefined) return "no value";
  const { value, attributes } = content;
  return attributes === undefined ? `${value}` : `${value} ${JSON.stringify(attributes)}`;
}

export const isSameContent = (one?: ItemContent, other?: ItemContent): boolean =>
  one?.value === other?.value &&
  (one?.attributes === other?.attributes || formatContent(one) === formatContent(other));

/** Compares the value in a response with the expected one. Returns the difference, if any. */
export const compareValue = (
  key: string,
  value: Value | undefined,
  expected: ItemContent | undefined,
): string | undefined =>
  value === expected?.value
    ? undefined
    : `it returned ${value ?? "no value"} for ${key}, expected ${expected?.value ?? "no value"}`;

/** Compares the changes in a log record with the expected ones. Returns the difference, if any. */
export function compareChanges(
  logged: readonly (ItemContent & { readonly key: string })[],
  expected: ReadonlyMap<string, ItemContent>,
): string | undefined {
  const extra = logged.find(({ key }) => !expected.has(key));
  if (extra !== undefined) return `the log record also changes ${extra.key}`;
  for (const [key, content] of expected) {
    const change = logged.find((each) => each.key === key);
    if (change === undefined) return `the log record lacks the write of ${key}`;
    if (!isSameContent(change, content)) {
      return `the log record sets ${key} to ${formatContent(change)}, expected ${formatContent(content)}`;
    }
  }
  return undefined;
}

export function findViolation<Item>(
  items: Iterable<Item>,
  check: (item: Item) => string | undefined,
): string | undefined {
  for (const item of items) {
    const violation = check(item);
    if (violation !== undefined) return violation;
  }
  return undefined;
}
