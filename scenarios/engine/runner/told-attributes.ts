/** What a load that is told has to do with its items' attributes: their values, conditions on them, updates of them. */

import type { AttributeChoice } from "../../../sim/client/workload/attributes.ts";
import type { Mix, MixKind } from "../../../sim/client/workload/mix.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";

export interface ToldAttributes {
  /** Values of attributes: of those that indexes are by, that say when an item expires, or that are named below. */
  readonly attributes?: readonly Pick<AttributeChoice, "name" | "values">[];
  /** Attributes that writes require to have a value, of those that they may have. */
  readonly condition?: readonly string[];
  /** Attributes that updates set. */
  readonly sets?: readonly string[];
  /** Whoever is refused for a condition is told what the item is. */
  readonly oldItem?: boolean;
}

/** @throws RangeError for an attribute that no item has, or that nothing would be asked of */
export function toldOfAttributes(
  { attributes: own = [] }: DrawnWorkload,
  { attributes: told = [], condition = [], sets = [], oldItem }: ToldAttributes,
): Pick<DrawnWorkload, "attributes" | "requires" | "sets" | "returnsOld"> {
  const known = own.map(({ name }) => name);
  const used = [...condition, ...sets];
  const expected = known.length === 0 ? "a table with an index" : `one of ${known.join(", ")}`;
  const idle = told.find(({ name }) => !known.includes(name) && !used.includes(name));
  if (idle !== undefined) {
    throw new RangeError(`no index is by the attribute "${idle.name}": expected ${expected}`);
  }
  const others = told.filter(({ name }) => !known.includes(name));
  const missing = used.find(
    (name) => !known.includes(name) && !told.some((one) => one.name === name),
  );
  if (missing !== undefined) {
    throw new RangeError(
      `nobody says what values "${missing}" has: expected it among --attributes, such as ${missing}=3`,
    );
  }
  const attributes: readonly AttributeChoice[] = [
    ...own.map((each) => ({ ...each, ...told.find(({ name }) => name === each.name) })),
    ...others.map((each) => ({ ...each, stays: true, unindexed: true })),
  ].map((each) => (sets.includes(each.name) ? { ...each, stays: false } : each));
  return {
    ...(attributes.length === 0 ? {} : { attributes }),
    ...(condition.length === 0 ? {} : { requires: condition }),
    ...(sets.length === 0 ? {} : { sets }),
    ...(oldItem ? { returnsOld: true } : {}),
  };
}

const writes: readonly MixKind[] = [
  "put",
  "delete",
  "update",
  "putIfAbsent",
  "conditionalPut",
  "conditionalUpdate",
];
const updates: readonly MixKind[] = ["update", "conditionalUpdate"];
const conditional: readonly MixKind[] = ["putIfAbsent", "conditionalPut", "conditionalUpdate"];

/** @throws RangeError for a condition or an update that no request of the load could have */
export function refuseIdleConditions(
  { condition, sets, oldItem }: ToldAttributes,
  mix: Mix,
  batch: number | undefined,
): void {
  const asks = (kinds: readonly MixKind[]): boolean => kinds.some((kind) => (mix[kind] ?? 0) > 0);
  if (condition !== undefined && batch !== undefined) {
    throw new RangeError("BatchWriteItem has no conditions: expected --condition without --batch");
  }
  if (condition !== undefined && !asks(writes)) {
    throw new RangeError(
      "--condition is about single writes: expected --requests with one, such as put",
    );
  }
  if (sets !== undefined && !asks(updates)) {
    throw new RangeError("--sets is about updates: expected --requests add-one beside it");
  }
  if (oldItem && condition === undefined && !asks(conditional)) {
    throw new RangeError(
      "--old-item is about failed conditions: expected --condition, or --requests put-if-unchanged",
    );
  }
}
