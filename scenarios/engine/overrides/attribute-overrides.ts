/**
 * Workload overrides for item attributes: their values, conditions on them, and updates to them.
 */

import type { AttributeChoice } from "../../../sim/client/workload/attributes.ts";
import type { Mix, MixKind } from "../../../sim/client/workload/mix.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";

export interface AttributeOverrides {
  /**
   * Value distributions for index keys, the TTL attribute, and attributes named in `condition` or
   * `sets`.
   */
  readonly attributes?: readonly Pick<AttributeChoice, "name" | "values">[];
  /** Each write has a condition that these attributes equal one of their possible values. */
  readonly condition?: readonly string[];
  /** Attributes to which puts and updates give a new value. */
  readonly sets?: readonly string[];
  /** A failed conditional write returns the existing item. */
  readonly oldItem?: boolean;
}

/** @throws RangeError if an attribute is used but has no values, or has values but is never used */
export function applyAttributeOverrides(
  { attributes: existing = [] }: DrawnWorkload,
  { attributes: overrides = [], condition = [], sets = [], oldItem }: AttributeOverrides,
): Pick<DrawnWorkload, "attributes" | "requires" | "sets" | "returnsOld"> {
  const existingNames = existing.map(({ name }) => name);
  const used = [...condition, ...sets];
  const expected =
    existingNames.length === 0 ? "a table with an index" : `one of ${existingNames.join(", ")}`;
  const unused = overrides.find(
    ({ name }) => !existingNames.includes(name) && !used.includes(name),
  );
  if (unused !== undefined) {
    throw new RangeError(
      `attribute "${unused.name}" is not the key of any index: expected ${expected}`,
    );
  }
  const added = overrides.filter(({ name }) => !existingNames.includes(name));
  const missing = used.find(
    (name) => !existingNames.includes(name) && !overrides.some((one) => one.name === name),
  );
  if (missing !== undefined) {
    throw new RangeError(
      `attribute "${missing}" has no values: add it to --attributes, for example ${missing}=3`,
    );
  }
  // An attribute that `stays` has a fixed value for each item, unless writes set it.
  const attributes: readonly AttributeChoice[] = [
    ...existing.map((each) => ({ ...each, ...overrides.find(({ name }) => name === each.name) })),
    ...added.map((each) => ({ ...each, stays: true, unindexed: true })),
  ].map((each) => (sets.includes(each.name) ? { ...each, stays: false } : each));
  return {
    ...(attributes.length === 0 ? {} : { attributes }),
    ...(condition.length === 0 ? {} : { requires: condition }),
    ...(sets.length === 0 ? {} : { sets }),
    ...(oldItem ? { returnsOld: true } : {}),
  };
}

const writeKinds: readonly MixKind[] = [
  "put",
  "delete",
  "update",
  "putIfAbsent",
  "conditionalPut",
  "conditionalUpdate",
];
const overwriteKinds: readonly MixKind[] = ["put", "conditionalPut", "update", "conditionalUpdate"];
const conditionalKinds: readonly MixKind[] = ["putIfAbsent", "conditionalPut", "conditionalUpdate"];

/** @throws RangeError if a condition or update option applies to no request in the workload */
export function rejectUnusedConditions(
  { condition, sets, oldItem }: AttributeOverrides,
  mix: Mix,
  batch: number | undefined,
): void {
  const includesAny = (kinds: readonly MixKind[]): boolean =>
    kinds.some((kind) => (mix[kind] ?? 0) > 0);
  if (condition !== undefined && batch !== undefined) {
    throw new RangeError(
      "--condition cannot be combined with --batch, because BatchWriteItem does not support conditions",
    );
  }
  if (condition !== undefined && !includesAny(writeKinds)) {
    throw new RangeError(
      "--condition applies only to single-item writes: add one to --requests, such as put",
    );
  }
  if (sets !== undefined && !includesAny(overwriteKinds)) {
    throw new RangeError(
      "--sets applies only to puts and updates: add put or add-one to --requests",
    );
  }
  if (oldItem && condition === undefined && !includesAny(conditionalKinds)) {
    throw new RangeError(
      "--old-item applies only to conditional writes: add --condition or --requests put-if-unchanged",
    );
  }
}
