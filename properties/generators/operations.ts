import * as fc from "fast-check";
import type { Call } from "../../sim/client/call.ts";
import type { MixKind } from "../../sim/client/workload/mix.ts";
import type { ItemKey } from "../../sim/parts/requests/item-key.ts";
import type { Consistency } from "../../sim/parts/requests/operation.ts";
import { type OptionKeys, validateOptions } from "../../sim/parts/settings/options.ts";
import type { Arbitrary } from "./arbitrary.ts";

/** Request kinds, named as in a workload's mix. */
export type OperationClass = Exclude<
  MixKind,
  "increment" | "conditionalIncrement" | "move" | "query" | "transaction" | "addToSet"
>;

/** Single-item requests, which every system supports. */
export const singleItemClasses = [
  "get",
  "put",
  "delete",
  "update",
  "putIfAbsent",
  "conditionalPut",
  "conditionalUpdate",
] as const satisfies readonly OperationClass[];

export interface OperationOptions {
  /** Defaults to `singleItemClasses`. */
  readonly classes?: readonly OperationClass[];
  /**
   * The number of string items, and also of counters. Fewer items cause more contention. Defaults
   * to 3.
   */
  readonly keys?: number;
  /** The size of an item. Defaults to 100 bytes. */
  readonly bytes?: number;
  /** The table to use, if the system has several. */
  readonly table?: string;
}

export const operationKeys: OptionKeys<OperationOptions> = {
  classes: true,
  keys: true,
  bytes: true,
  table: true,
};

/**
 * A fast-check arbitrary for requests. The client adds values and request IDs when it sends them.
 * Shrinks to a request of the first class for the first item. Throws a RangeError if there are no
 * classes or no keys.
 */
export function operations(options: OperationOptions = {}): Arbitrary<Call> {
  validateOptions("operations", options, operationKeys);
  const { classes = singleItemClasses, keys = 3 } = options;
  if (classes.length === 0) throw new RangeError("expected at least one operation class, got 0");
  if (!(Number.isInteger(keys) && keys >= 1)) {
    throw new RangeError(`expected the number of keys to be a positive integer, got ${keys}`);
  }
  return fc.oneof(...classes.map((kind) => createOperationArbitrary(kind, { ...options, keys })));
}

type Options = OperationOptions & { readonly keys: number };

function createOperationArbitrary(kind: OperationClass, options: Options): Arbitrary<Call> {
  const { bytes = 100 } = options;
  const stringKeys = itemKeys("key", options);
  switch (kind) {
    case "get":
      // Counters are read as often as string items.
      return fc
        .tuple(fc.oneof(stringKeys, itemKeys("counter", options)), consistencies)
        .map(([item, consistency]) => ({ kind: "get", ...item, bytes: 10, consistency }));
    case "put":
      return stringKeys.map((item) => ({ kind: "put", ...item, bytes, condition: undefined }));
    case "putIfAbsent":
      return stringKeys.map((item) => ({
        kind: "put",
        ...item,
        bytes,
        condition: { kind: "absent" },
      }));
    case "conditionalPut":
      return stringKeys.map((item) => ({ kind: "put", ...item, bytes, condition: "unchanged" }));
    case "delete":
      return stringKeys.map((item) => ({
        kind: "delete",
        ...item,
        bytes: 10,
        condition: undefined,
      }));
    case "update":
    case "conditionalUpdate":
      return itemKeys("counter", options).map((item) => ({
        kind: "update",
        ...item,
        bytes,
        add: 1,
        condition: kind === "update" ? undefined : "unchanged",
      }));
    case "scan":
      return scans(options);
    case "transactWrite":
    case "transactGet":
      return transactions(kind, options);
    default:
      return rejectUnknownClass(kind);
  }
}

/** JavaScript callers have no type checker to catch an unknown class. */
function rejectUnknownClass(kind: never): never {
  throw new RangeError(`expected an operation class such as "put", got "${kind}"`);
}

const consistencies = fc.constantFrom<Consistency[]>("strong", "eventual");

const getTableField = ({ table }: OperationOptions) => (table === undefined ? {} : { table });

/**
 * Keys such as "key-0" and "counter-0". Counters have their own keys because a number cannot be
 * added to a string.
 */
const itemKeys = (name: "key" | "counter", options: Options): Arbitrary<ItemKey> =>
  fc
    .nat(options.keys - 1)
    .map((number) => ({ key: `${name}-${number}`, ...getTableField(options) }));

const scans = (options: Options): Arbitrary<Call> =>
  consistencies.map((consistency) => ({
    kind: "scan",
    key: "",
    ...getTableField(options),
    bytes: 0,
    consistency,
    limit: undefined,
    startAfter: undefined,
    // With `follow`, the client requests further pages until the scan is complete.
    follow: true,
  }));

function transactions(kind: "transactWrite" | "transactGet", options: Options): Arbitrary<Call> {
  const { bytes = 100, keys } = options;
  const items = fc.uniqueArray(itemKeys("key", options), {
    selector: ({ key }) => key,
    minLength: 1,
    maxLength: Math.min(keys, 4),
    size: "max",
  });
  if (kind === "transactGet") {
    return items.map((itemList) => ({ kind: "transact-get", key: "", bytes: 0, items: itemList }));
  }
  return items.map((itemList) => ({
    kind: "transact-write",
    key: "",
    bytes: bytes * itemList.length,
    actions: itemList.map((item) => ({ kind: "put", ...item, bytes, condition: undefined })),
    // All attempts share one idempotency token.
    token: true,
  }));
}
