/**
 * Reversible encodings of strings and numbers whose code unit order matches DynamoDB's sort order
 * (developer guide, Query): strings by unsigned UTF-8 bytes and numbers by value.
 *
 * UTF-16 sorts surrogates, which represent the highest code points, before U+E000 to U+FFFF.
 * Prefixing each surrogate pair with U+FFFF corrects that. U+0000 is used as a terminator, so it is
 * escaped.
 */

import { assert } from "../../kernel/assert.ts";

// biome-ignore lint/suspicious/noControlCharactersInRegex: keys may hold them, and are escaped
const needsEscape = /[\0\x01\ud800-\udbff\uffff]/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: keys may hold them, and are escaped
const escaped = /[\0\x01\uffff]|[\ud800-\udbff][\udc00-\udfff]/g;
// biome-ignore lint/suspicious/noControlCharactersInRegex: keys may hold them, and are escaped
const unescaped = /\x01[\x01\x02]|\uffff(?:\x01|[\ud800-\udbff][\udc00-\udfff])/g;

const escapePart = (part: string): string => {
  switch (part) {
    case "\0":
      return "\x01\x01";
    case "\x01":
      return "\x01\x02";
    case "\uffff":
      return "\uffff\x01";
    default:
      return `\uffff${part}`;
  }
};

const unescapePart = (code: string): string => {
  switch (code) {
    case "\x01\x01":
      return "\0";
    case "\x01\x02":
      return "\x01";
    case "\uffff\x01":
      return "\uffff";
    default:
      return code.slice(1);
  }
};

/**
 * Encodes a string so that order, prefixes and distinctness are preserved and the result contains
 * no U+0000. Lone surrogates sort by their code unit.
 */
export const encodeOrderedText = (text: string): string =>
  needsEscape.test(text) ? text.replace(escaped, escapePart) : text;

export const decodeOrderedText = (ordered: string): string =>
  needsEscape.test(ordered) ? ordered.replace(unescaped, unescapePart) : ordered;

/**
 * Encodes a finite number as 16 hex digits that sort in numeric order; -0 becomes 0. The digits are
 * the IEEE 754 representation, with the sign bit flipped for positive numbers and all bits flipped
 * for negative ones.
 */
export function encodeOrderedNumber(value: number): string {
  assert(Number.isFinite(value), `expected a finite number as a key, got ${value}`);
  view.setFloat64(0, value === 0 ? 0 : value);
  const high = view.getInt32(0);
  const low = view.getInt32(4);
  return high < 0
    ? formatHexWord(~high) + formatHexWord(~low)
    : formatHexWord(high ^ signBit) + formatHexWord(low);
}

export function decodeOrderedNumber(ordered: string): number {
  const high = Number.parseInt(ordered.slice(0, 8), 16) | 0;
  const low = Number.parseInt(ordered.slice(8), 16) | 0;
  view.setInt32(0, high < 0 ? high ^ signBit : ~high);
  view.setInt32(4, high < 0 ? low : ~low);
  return view.getFloat64(0);
}

const view = new DataView(new ArrayBuffer(8));
const signBit = 0x8000_0000;
const formatHexWord = (bits: number): string => (bits >>> 0).toString(16).padStart(8, "0");
