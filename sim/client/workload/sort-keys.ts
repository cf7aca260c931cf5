/** Chooses the sort keys under which items are written. */

import { assertNever } from "../../kernel/assert.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { SortKey } from "../../parts/requests/operation.ts";

export type SortChoice =
  /** ULIDs, which sort by their creation time on the client's clock. */
  | { readonly kind: "time-sortable" }
  /** Unordered IDs (version 4 UUIDs). */
  | { readonly kind: "random" }
  /**
   * 1, 2, 3 and so on, with clients taking turns, so that writes always go to the end of the range.
   */
  | { readonly kind: "sequence" }
  /**
   * Allocated from a counter item, which each insert increments first (claim W6 in
   * docs/generated/scenarios.md).
   */
  | { readonly kind: "handed-out"; readonly counter: string }
  /**
   * A uniformly chosen number from 0 to `of` - 1, so that later requests can find the same items.
   */
  | { readonly kind: "drawn"; readonly of: number };

export const timeSortable: SortChoice = { kind: "time-sortable" };
export const randomIds: SortChoice = { kind: "random" };
export const inSequence: SortChoice = { kind: "sequence" };

export const drawnSorts = ({ of }: { readonly of: number }): SortChoice => {
  if (Number.isInteger(of) && of >= 1) return { kind: "drawn", of };
  throw new RangeError(`expected at least 1 sort key, got ${of}`);
};

/** One client's state for generating sort keys. Plain data. */
export interface SortState {
  /** For "sequence", the next number that belongs to this client. */
  next: number;
  /** The step between this client's numbers, which equals the number of clients. */
  readonly stride: number;
  /** For "time-sortable", the last ID generated. */
  last: string;
}

export const firstSortState = (client: number, clients: number): SortState => ({
  next: 1 + client,
  stride: clients,
  last: "",
});

/** True if sort keys are generated on insert, so that only the inserting client knows them. */
export const isGeneratedSortKey = (choice: SortChoice | undefined): boolean =>
  choice !== undefined && choice.kind !== "drawn";

export const hasNumericSortKeys = ({ kind }: SortChoice): boolean =>
  kind === "sequence" || kind === "handed-out" || kind === "drawn";

/** Returns the sort key of a new item. `u32` is uniform on [0, 2^32). */
export function nextSortKey(
  choice: SortChoice,
  state: SortState,
  at: LocalTime,
  u32: () => number,
): SortKey {
  switch (choice.kind) {
    case "time-sortable":
      state.last = nextUlid(state.last, at, u32);
      return state.last;
    case "random":
      return uuid(u32);
    case "sequence": {
      const taken = state.next;
      state.next += state.stride;
      return taken;
    }
    case "handed-out":
      // A placeholder until the counter returns the real value.
      return 0;
    case "drawn":
      return Math.floor((u32() / 0x1_0000_0000) * choice.of);
    default:
      return assertNever(choice);
  }
}

const base32Digits = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const timeLength = 10;

/** Returns the 10-character timestamp prefix of ULIDs generated in this millisecond. */
export function ulidTime(at: number): string {
  let remaining = Math.max(0, Math.floor(at / 1_000));
  let text = "";
  for (let position = 0; position < timeLength; position += 1) {
    text = base32Digits[remaining % 32]! + text;
    remaining = Math.floor(remaining / 32);
  }
  return text;
}

/**
 * Generates a ULID: a 48-bit time in ms followed by 80 random bits, in Crockford's base 32. Within
 * the same ms, or if the clock went backward, it increments the last ID. Source:
 * github.com/ulid/spec, monotonic factory.
 */
export function nextUlid(last: string, at: LocalTime, u32: () => number): string {
  const time = ulidTime(at);
  if (time <= last.slice(0, timeLength)) return incrementId(last);
  let randomPart = "";
  for (let draw = 0; draw < 4; draw += 1) {
    let bits = u32();
    for (let letter = 0; letter < 4; letter += 1) {
      randomPart += base32Digits[bits & 31];
      bits >>>= 5;
    }
  }
  return time + randomPart;
}

function incrementId(id: string): string {
  const end = id.length - 1;
  const value = base32Digits.indexOf(id[end]!);
  if (value < 31) return id.slice(0, end) + base32Digits[value + 1];
  return incrementId(id.slice(0, end)) + base32Digits[0];
}

/** Generates a version 4 UUID with 122 random bits, formatted as in RFC 9562. */
function uuid(u32: () => number): string {
  const hex = Array.from({ length: 4 }, () => u32().toString(16).padStart(8, "0")).join("");
  const variant = "89ab"[Number.parseInt(hex[16]!, 16) & 3];
  const parts = [hex.slice(0, 8), hex.slice(8, 12), `4${hex.slice(13, 16)}`];
  return [...parts, variant + hex.slice(17, 20), hex.slice(20)].join("-");
}
