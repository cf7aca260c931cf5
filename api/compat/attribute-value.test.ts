import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { canonicalNumber } from "../../sim/parts/items/decimal.ts";
import { itemSizeLimit, numberSize, storedBytes } from "../../sim/parts/items/item-size.ts";
import {
  type AttributeValue,
  findItemError,
  findKeyError,
  findNumberError,
  itemSize,
  valueSize,
} from "./attribute-value.ts";

const s = (value: string): AttributeValue => ({ kind: "S", value });
const n = (value: string): AttributeValue => ({ kind: "N", value });
const b = (value: string): AttributeValue => ({ kind: "B", value });

/**
 * Sizes from the measured formula: one byte, plus the sign, plus half the digits on each side of
 * the decimal point.
 */
const numbers: readonly (readonly [text: string, bytes: number, canonical: string])[] = [
  ["0", 1, "0"],
  ["-0", 1, "0"],
  ["000.000", 1, "0"],
  ["0e99", 1, "0"],
  ["1", 2, "1"],
  ["-1", 3, "-1"],
  ["+12", 2, "12"],
  ["123", 3, "123"],
  ["100", 2, "100"],
  ["00100", 2, "100"],
  ["1010", 3, "1010"],
  ["0.001", 2, "0.001"],
  [".5", 2, "0.5"],
  ["5.", 2, "5"],
  ["100.5", 4, "100.5"],
  ["1.05", 3, "1.05"],
  ["-1.050", 4, "-1.05"],
  ["12.34", 3, "12.34"],
  ["1.5e3", 2, "1500"],
  ["1E-3", 2, "0.001"],
  ["12345678901234567890123456789012345678", 20, "12345678901234567890123456789012345678"],
  ["-1.2345678901234567890123456789012345678", 22, "-1.2345678901234567890123456789012345678"],
  ["1E+125", 2, `1${"0".repeat(125)}`],
  ["1E-130", 2, `0.${"0".repeat(129)}1`],
];

for (const [text, bytes, canonical] of numbers) {
  test(`the number ${text} takes ${bytes} bytes and has a canonical form`, (t) => {
    t.is(findNumberError(text), undefined);
    t.is(numberSize(text), bytes);
    t.is(canonicalNumber(text), canonical);
  });
}

testProp(
  "spellings of one number have one canonical form and one size",
  [fc.integer(), fc.nat(9), fc.nat(9)],
  (t, whole, fraction, zeros) => {
    const plain = `${whole}.${fraction}`;
    const shifted = `${whole}${fraction}${"0".repeat(zeros)}e-${zeros + 1}`;
    t.is(canonicalNumber(plain), canonicalNumber(shifted));
    t.is(numberSize(plain), numberSize(shifted));
    t.is(Number(canonicalNumber(plain)), Number(plain) + 0);
    t.is(canonicalNumber(canonicalNumber(plain)), canonicalNumber(plain));
  },
);

const refusedNumbers: readonly (readonly [text: string, why: RegExp])[] = [
  ["", /is not a number/],
  [".", /is not a number/],
  ["1e", /is not a number/],
  ["NaN", /is not a number/],
  ["0x10", /is not a number/],
  [`1${"0".repeat(37)}1`, /at most 38 significant digits, got 39/],
  ["1E126", /exceeds the maximum magnitude of 9.99E\+125/],
  ["-1E126", /exceeds the maximum magnitude of 9.99E\+125/],
  ["1E-131", /below the minimum magnitude of 1E-130/],
];

for (const [text, why] of refusedNumbers) {
  test(`"${text}" is rejected as a number: ${why.source}`, (t) => {
    t.regex(findNumberError(text) ?? "it is one", why);
  });
}

const values: readonly (readonly [what: string, value: AttributeValue, bytes: number])[] = [
  ["an empty string", s(""), 0],
  ["a string with characters of one to four bytes", s("a\u00e9\u20ac\u{1f308}"), 10],
  ["two bytes", b("AAE="), 2],
  ["no bytes", b(""), 0],
  ["true", { kind: "BOOL", value: true }, 1],
  ["null", { kind: "NULL" }, 1],
  ["a set of strings", { kind: "SS", values: ["ab", "c"] }, 3],
  ["a set of numbers", { kind: "NS", values: ["1", "-22"] }, 5],
  ["a set of binaries", { kind: "BS", values: ["AA==", "AAEC"] }, 4],
  ["an empty list", { kind: "L", values: [] }, 3],
  ["a list", { kind: "L", values: [s("ab"), n("7")] }, 9],
  ["an empty map", { kind: "M", values: {} }, 3],
  ["a map", { kind: "M", values: { ab: s("c"), d: n("7") } }, 11],
];

for (const [what, value, bytes] of values) {
  test(`${what} takes ${bytes} bytes, plus the length of its name`, (t) => {
    t.is(valueSize(value), bytes);
    t.is(itemSize({ "\u00e9": value, k: s("") }), bytes + 2 + 1);
    t.is(findItemError({ name: value }), undefined);
  });
}

const nested = (depth: number): AttributeValue =>
  Array.from({ length: depth }).reduce<AttributeValue>(
    (inner, _, level) =>
      level % 2 === 0 ? { kind: "L", values: [inner] } : { kind: "M", values: { n: inner } },
    s("leaf"),
  );

test("a value can be nested in at most 31 containers", (t) => {
  t.is(findItemError({ a: nested(31) }), undefined);
  t.regex(findItemError({ a: nested(32) }) ?? "stored", /attribute "a": .* at most 32 levels/);
});

test("an item of exactly 400 KB is accepted, and one more byte is rejected", (t) => {
  const room = itemSizeLimit - "pk".length - 1 - "data".length;
  t.is(findItemError({ pk: s("k"), data: s("x".repeat(room)) }), undefined);
  t.is(
    findItemError({ pk: s("k"), data: s("x".repeat(room + 1)) }),
    "an item can be at most 409600 bytes, including attribute names, got 409601",
  );
});

const refused: readonly (readonly [value: AttributeValue, why: RegExp])[] = [
  [{ kind: "SS", values: [] }, /never empty/],
  [{ kind: "SS", values: ["a", "a"] }, /cannot contain duplicates/],
  [{ kind: "NS", values: ["1", "1.0"] }, /cannot contain duplicates/],
  [{ kind: "NS", values: ["one"] }, /"one" is not a number/],
  [{ kind: "BS", values: ["A"] }, /is not base64/],
  [b("AA"), /is not base64/],
  [{ kind: "M", values: { inner: n("x") } }, /"x" is not a number/],
];

for (const [value, why] of refused) {
  test(`${JSON.stringify(value)} is rejected: ${why.source}`, (t) => {
    t.regex(findItemError({ a: value }) ?? "stored", why);
  });
}

test("keys must be non-empty scalars of limited length", (t) => {
  t.is(findKeyError(s("x".repeat(2_048)), "partition"), undefined);
  t.is(
    findKeyError(s("x".repeat(2_049)), "partition"),
    "a partition key must be 1 to 2048 bytes, got 2049",
  );
  t.is(
    findKeyError(s("\u20ac".repeat(342)), "sort"),
    "a sort key must be 1 to 1024 bytes, got 1026",
  );
  t.is(findKeyError(s(""), "sort"), "a sort key must be 1 to 1024 bytes, got 0");
  t.is(findKeyError(n("0"), "sort"), undefined);
  t.regex(findKeyError(n("zero"), "sort") ?? "a key", /is not a number/);
  t.is(
    findKeyError({ kind: "BOOL", value: true }, "partition"),
    "a partition key must be of type S, N or B, got BOOL",
  );
});

test("storage adds 100 bytes per item, or 148 in a global table", (t) => {
  t.is(storedBytes(400), 500);
  t.is(storedBytes(400, true), 548);
});
