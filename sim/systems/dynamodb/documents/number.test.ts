import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import type { AttributeValue } from "./document.ts";
import { encodeKeyAttribute, encodeKeyAttributes } from "./key-text.ts";
import { addNumbers, compareNumbers, negateNumber, normalizeNumber } from "./number.ts";

/** Any valid number, with its value as an integer multiple of 1E-130. */
const numbers = fc
  .tuple(
    fc.bigInt({ min: -(10n ** 38n) + 1n, max: 10n ** 38n - 1n }),
    fc.integer({ min: 0, max: 38 }),
    fc.integer({ min: -92, max: 88 }),
  )
  .map(([all, cut, exponent]) => {
    const mantissa = all / 10n ** BigInt(cut);
    return {
      text: spelled(`${mantissa}e${exponent}`),
      value: mantissa * 10n ** BigInt(exponent + 130),
    };
  });

function spelled(text: string): string {
  const number = normalizeNumber(text);
  return number.kind === "number" ? number.text : number.message;
}

const sign = (value: bigint | number): number => (value < 0 ? -1 : value > 0 ? 1 : 0);
const order = (left: string, right: string): number => (left < right ? -1 : left > right ? 1 : 0);

testProp("numbers, and keys made of them, sort by value", [numbers, numbers], (t, left, right) => {
  const expected = sign(left.value - right.value);
  t.is(compareNumbers(left.text, right.text), expected);
  t.is(
    order(encodeKeyAttribute({ N: left.text }), encodeKeyAttribute({ N: right.text })),
    expected,
  );
});

testProp("sums are exact, or refused", [numbers, numbers], (t, left, right) => {
  const value = left.value + right.value;
  const digits = String(value).replace("-", "").replace(/0+$/, "").length;
  const sum = addNumbers(left.text, right.text);
  if (digits > 38) {
    t.deepEqual(sum, {
      kind: "refused",
      message: "Attempting to store more than 38 significant digits in a Number",
    });
  } else t.deepEqual(sum, { kind: "number", text: spelled(`${value}e-130`) });
  t.is(addNumbers(left.text, negateNumber(left.text)).kind, "number");
});

testProp(
  "small numbers add up as others do",
  [fc.integer({ min: -999_999, max: 999_999 }), fc.nat(999), fc.integer({ min: -99, max: 99 })],
  (t, whole, fraction, other) => {
    const text = spelled(`${whole}.${fraction}`);
    const sum = addNumbers(text, String(other));
    t.deepEqual(addNumbers(sum.kind === "number" ? sum.text : "none", String(-other)), {
      kind: "number",
      text,
    });
  },
);

const refused: readonly (readonly [text: string, message: string])[] = [
  ["", "The parameter cannot be converted to a numeric value"],
  ["seven", "The parameter cannot be converted to a numeric value: seven"],
  ["0x10", "The parameter cannot be converted to a numeric value: 0x10"],
  ["Infinity", "The parameter cannot be converted to a numeric value: Infinity"],
  [`1${"0".repeat(37)}1`, "Attempting to store more than 38 significant digits in a Number"],
  [
    "1E126",
    "Number overflow. Attempting to store a number with magnitude larger than supported range",
  ],
  [
    "-1E-131",
    "Number underflow. Attempting to store a number with magnitude smaller than supported range",
  ],
];

for (const [text, message] of refused) {
  test(`"${text}" is rejected: ${message}`, (t) => {
    t.deepEqual(normalizeNumber(text), { kind: "refused", message });
  });
}

test("a number with a million digits is rejected in linear time, and a million zeros parse as 0", (t) => {
  const zeros = "0".repeat(1_000_000);
  t.deepEqual(normalizeNumber(`1${zeros}1`), {
    kind: "refused",
    message: "Attempting to store more than 38 significant digits in a Number",
  });
  t.deepEqual(normalizeNumber(`-${zeros}.${zeros}`), { kind: "number", text: "0" });
});

const binary = fc.uint8Array({ maxLength: 6 }).map((bytes) => Buffer.from(bytes));

testProp(
  "binary keys sort by their bytes, and keep prefixes",
  [binary, binary],
  (t, left, right) => {
    const text = (bytes: Buffer): string =>
      encodeKeyAttribute({ B: bytes.toString("base64") } as AttributeValue);
    t.is(order(text(left), text(right)), Buffer.compare(left, right));
    t.true(text(Buffer.concat([left, right])).startsWith(text(left)));
  },
);

const attributes = fc.tuple(fc.string({ unit: "binary", maxLength: 4 }), numbers);
const inBytes = (left: string, right: string): number =>
  Buffer.compare(Buffer.from(left), Buffer.from(right));

testProp(
  "keys of several attributes sort by the first, then by the next",
  [attributes, attributes],
  (t, left, right) => {
    const text = ([first, second]: typeof left): string =>
      encodeKeyAttributes([{ S: first }, { N: second.text }, { S: first }]);
    const expected = inBytes(left[0], right[0]) || sign(left[1].value - right[1].value);
    t.is(order(text(left), text(right)), expected);
  },
);
