import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { canonicalNumber } from "./decimal.ts";
import { numberSize, storedBytes } from "./item-size.ts";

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

test("storage adds 100 bytes per item, or 148 in a global table", (t) => {
  t.is(storedBytes(400), 500);
  t.is(storedBytes(400, true), 548);
});
