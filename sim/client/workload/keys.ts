/** Key distributions, as plain data, and the functions that choose a key from them. */

import { assertNever } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import { validateOptions } from "../../parts/settings/options.ts";
import type { CreatedItems } from "./created-items.ts";
import type { SortState } from "./sort-keys.ts";
import { createZipf, type Zipf } from "./zipf.ts";

/** Keys are numbered from 0, the most popular first, and named "key-<number>". */
export type NumberedKeys =
  | { readonly kind: "uniform"; readonly keys: number }
  /** The probability of the n-th key is proportional to n^-exponent. Exponent 0 is uniform. */
  | { readonly kind: "zipf"; readonly keys: number; readonly exponent: number }
  /**
   * YCSB's ScrambledZipfianGenerator: a Zipf distribution over ten billion ranks, which are folded
   * onto the keys. The most popular keys therefore get about the same share at any key count.
   */
  | { readonly kind: "scrambled-zipf"; readonly keys: number; readonly exponent: number }
  /** Requests go to `width` consecutive keys, which advance by one in the middle of each `period`. */
  | {
      readonly kind: "sliding";
      readonly keys: number;
      readonly width: number;
      readonly period: Duration;
    }
  /** Keys are used in order, wrapping around after the last. Clients take turns. */
  | { readonly kind: "sequential"; readonly keys: number }
  /**
   * Puts insert new keys. Other requests choose a key by age with a Zipf distribution that favors
   * the newest. `keys` is the initial number of keys. Source: YCSB, SoCC 2010, section 3
   * ("latest").
   */
  | { readonly kind: "latest"; readonly keys: number; readonly exponent: number }
  /**
   * Inserts use 1, 2, 3 and so on. Clients take turns with a fixed stride, like servers that share
   * an auto-increment column. Other requests go to the client's recent inserts. See the
   * auto-increment-ids scenario (claim W6).
   */
  | { readonly kind: "auto-increment" };

export type KeyChoice =
  | NumberedKeys
  /**
   * Inserts first get the next ID from a counter item, and then write under that ID. See the
   * auto-increment-ids scenario (claim W6).
   */
  | { readonly kind: "handed-out"; readonly counter: string }
  /**
   * The fraction `share` of the requests goes to the named keys in `of`. The remaining requests use
   * `others`.
   */
  | {
      readonly kind: "hot-spot";
      readonly share: number;
      readonly of: readonly string[];
      readonly others: KeyChoice;
    }
  /**
   * Write sharding: each key becomes several, such as "key-1.0" to "key-1.9", and a request goes to
   * one of them.
   */
  | { readonly kind: "sharded"; readonly into: number; readonly keys: KeyChoice }
  /** The same keys with a prefix: "<prefix>key-1". */
  | { readonly kind: "prefixed"; readonly prefix: string; readonly keys: KeyChoice };

export type Options<Name extends KeyChoice["kind"]> = Omit<
  Extract<KeyChoice, { kind: Name }>,
  "kind"
>;

/** Accepts `kind`, so that an existing key choice can be spread into the options. */
const spreadKeys = { kind: false };

/** One client's position in its key sequence. It is plain data, which choosing a key mutates. */
export interface KeyState {
  /** The next key number that belongs to this client. */
  next: number;
  /** The step between this client's keys, which equals the number of clients. */
  readonly stride: number;
  /** Present if sort keys are generated. See `workload/sort-keys.ts`. */
  readonly sorts?: SortState;
  /** The items that this client created recently. Present only if keys are generated. */
  readonly created?: CreatedItems;
}

export function uniformKeys(options: Options<"uniform">): NumberedKeys {
  validateOptions("uniformKeys", options, { ...spreadKeys, keys: true });
  const { keys } = options;
  return {
    kind: "uniform",
    keys: validateKeyCount(keys),
  };
}

export function zipf(options: Options<"zipf">): NumberedKeys {
  validateOptions("zipf", options, { ...spreadKeys, keys: true, exponent: true });
  const { keys, exponent } = options;
  return {
    kind: "zipf",
    keys: validateKeyCount(keys),
    exponent: validateExponent(exponent),
  };
}

/** ITEM_COUNT of YCSB's ScrambledZipfianGenerator. */
export const scrambledRanks = 1e10;

export const scrambledZipf = ({ keys, exponent }: Options<"scrambled-zipf">): NumberedKeys => ({
  kind: "scrambled-zipf",
  keys: validateKeyCount(keys),
  exponent: validateExponent(exponent),
});

export function sequential(options: Options<"sequential">): NumberedKeys {
  validateOptions("sequential", options, { ...spreadKeys, keys: true });
  const { keys } = options;
  return {
    kind: "sequential",
    keys: validateKeyCount(keys),
  };
}

export const latest = ({ keys, exponent }: Options<"latest">): NumberedKeys => ({
  kind: "latest",
  keys: validateKeyCount(keys),
  exponent: validateExponent(exponent),
});

/** By default the counter is the item "next-id". */
export const handedOut = ({
  counter = "next-id",
}: Partial<Options<"handed-out">> = {}): KeyChoice => ({ kind: "handed-out", counter });

export function hotSpot(options: Options<"hot-spot">): KeyChoice {
  validateOptions("hotSpot", options, { ...spreadKeys, share: true, of: true, others: true });
  const { share, of, others } = options;
  if (!(share >= 0 && share <= 1)) {
    throw new RangeError(
      `expected the hot keys' fraction of requests to be from 0 to 1, got ${share}`,
    );
  }
  if (others.kind === "handed-out") {
    throw new RangeError(
      "a hot spot cannot be combined with handed-out keys, because they are not known in advance",
    );
  }
  if (of.length === 0) throw new RangeError("a hot spot needs at least one hot key");
  return { kind: "hot-spot", share, of, others };
}

export const prefixed = ({ prefix, keys }: Options<"prefixed">): KeyChoice => ({
  kind: "prefixed",
  prefix,
  keys,
});

export const sharded = ({ into, keys }: Options<"sharded">): KeyChoice => ({
  kind: "sharded",
  into: validateKeyCount(into),
  keys,
});

/**
 * A key is chosen with one 32-bit draw, so its probability is off by at most 2^-32. That is
 * accurate enough for up to 2^30 keys.
 */
const maxKeys = 0x4000_0000;

function validateKeyCount(keys: number): number {
  if (Number.isInteger(keys) && keys >= 1 && keys <= maxKeys) return keys;
  throw new RangeError(`expected 1 to ${maxKeys} keys, got ${keys}`);
}

function validateExponent(exponent: number): number {
  if (exponent >= 0 && exponent <= 20) return exponent;
  throw new RangeError(`expected a Zipf exponent from 0 to 20, got ${exponent}`);
}

export function firstKeyState(choice: KeyChoice, client: number, clients: number): KeyState {
  return { next: firstNumber(choice) + client, stride: clients };
}

function firstNumber(choice: KeyChoice): number {
  if (choice.kind === "hot-spot") return firstNumber(choice.others);
  if (choice.kind === "prefixed" || choice.kind === "sharded") return firstNumber(choice.keys);
  if (choice.kind === "auto-increment") return 1;
  return choice.kind === "latest" ? choice.keys : 0;
}

/**
 * Chooses the number of the key for a request. `inserts` means that the request may create an item,
 * which matters only for "latest" and "auto-increment". Draws from `u32`, which is uniform on [0,
 * 2^32), and may advance `state.next`.
 */
export function chooseKey(
  choice: NumberedKeys,
  state: KeyState,
  inserts: boolean,
  u32: () => number,
  at = 0,
): number {
  switch (choice.kind) {
    case "uniform":
      return Math.floor((u32() / 0x1_0000_0000) * choice.keys);
    case "zipf":
      return getZipf(choice.exponent).rank(choice.keys, u32) - 1;
    case "scrambled-zipf":
      // YCSB hashes the rank first. Partition keys are hashed anyway, so key 0 can stay the hottest.
      return (getZipf(choice.exponent).rank(scrambledRanks, u32) - 1) % choice.keys;
    case "sliding":
      return (Math.round(at / choice.period) + drawBelow(choice.width, u32)) % choice.keys;
    case "sequential":
      return takeNext(state) % choice.keys;
    case "latest": {
      if (inserts) return takeNext(state);
      // Assume that the other clients have inserted about as many keys as this one.
      const keyCount = Math.max(state.next - state.stride + 1, choice.keys);
      return keyCount - getZipf(choice.exponent).rank(keyCount, u32);
    }
    case "auto-increment":
      return inserts ? takeNext(state) : state.next;
    default:
      return assertNever(choice);
  }
}

/** The properties of a request that affect its key. */
interface KeyPurpose {
  /** Matters only for "latest" and "auto-increment". */
  readonly inserts: boolean;
  /** Counters use separate keys, because a number cannot be added to a string value. */
  readonly counter: boolean;
}

/**
 * Chooses the name of the key for a request. A handed-out key is not known yet, so it gets a
 * placeholder name that no item has.
 */
export function chooseKeyName(
  choice: KeyChoice,
  state: KeyState,
  purpose: KeyPurpose,
  u32: () => number,
  at = 0,
): string {
  switch (choice.kind) {
    case "prefixed":
      return choice.prefix + chooseKeyName(choice.keys, state, purpose, u32, at);
    case "sharded":
      return `${chooseKeyName(choice.keys, state, purpose, u32, at)}.${drawBelow(choice.into, u32)}`;
    case "hot-spot": {
      if (!drawChance(choice.share, u32))
        return chooseKeyName(choice.others, state, purpose, u32, at);
      const name = choice.of[drawBelow(choice.of.length, u32)]!;
      return purpose.counter ? `counter-${name}` : name;
    }
    case "handed-out":
      return keyName(0);
    default: {
      const number = chooseKey(choice, state, purpose.inserts, u32, at);
      return purpose.counter ? `counter-${number}` : keyName(number);
    }
  }
}

/** Lists up to `max` of the most likely keys that are known in advance, hot keys first. */
export function listKnownKeys(choice: KeyChoice, counter: boolean, max: number): readonly string[] {
  switch (choice.kind) {
    case "prefixed":
      return listKnownKeys(choice.keys, counter, max).map((name) => choice.prefix + name);
    case "sharded": {
      const shards = Array.from({ length: choice.into }, (_, shard) => shard);
      return listKnownKeys(choice.keys, counter, Math.ceil(max / choice.into))
        .flatMap((name) => shards.map((shard) => `${name}.${shard}`))
        .slice(0, max);
    }
    case "hot-spot": {
      const hot = choice.of.map((name) => (counter ? `counter-${name}` : name));
      const names = [
        ...hot,
        ...(choice.share < 1 ? listKnownKeys(choice.others, counter, max) : []),
      ];
      return [...new Set(names)].slice(0, max);
    }
    case "auto-increment":
    case "handed-out":
      return [];
    default: {
      const length = Math.min(choice.keys, max);
      const first = choice.kind === "latest" ? choice.keys - length : 0;
      const numbers = Array.from({ length }, (_, number) => first + number);
      return numbers.map((number) => (counter ? `counter-${number}` : keyName(number)));
    }
  }
}

/** Returns true with the given probability. Probabilities of 0 and 1 consume no random draw. */
export const drawChance = (share: number, u32: () => number): boolean =>
  share >= 1 || (share > 0 && u32() < share * 0x1_0000_0000);

/** Draws a uniform integer in [0, count). A count of 1 consumes no random draw. */
export const drawBelow = (count: number, u32: () => number): number =>
  count <= 1 ? 0 : Math.floor((u32() / 0x1_0000_0000) * count);

export const keyName = (key: number): string =>
  key < cachedNames.length ? (cachedNames[key] ??= `key-${key}`) : `key-${key}`;

/** The names of the first keys, because Map lookups are faster with the same instance. */
const cachedNames = new Array<string | undefined>(1 << 16).fill(undefined);

function takeNext(state: KeyState): number {
  const taken = state.next;
  state.next = taken + state.stride;
  return taken;
}

const zipfCache = new Map<number, Zipf>();

function getZipf(exponent: number): Zipf {
  const cached = zipfCache.get(exponent);
  if (cached !== undefined) return cached;
  const created = createZipf(exponent);
  zipfCache.set(exponent, created);
  return created;
}
