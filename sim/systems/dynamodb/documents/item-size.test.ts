import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { numberSize } from "../../../parts/items/item-size.ts";
import type { AttributeValue } from "./document.ts";
import { documentSize, valueSize } from "./item-size.ts";
import { normalizeNumber } from "./number.ts";

const values: readonly (readonly [value: AttributeValue, bytes: number])[] = [
  [{ S: "a\u00e9\u{1f308}" }, 7],
  [{ N: "0" }, 1],
  [{ N: "-12" }, 3],
  [{ N: "100.5" }, 4],
  [{ B: "AAE=" }, 2],
  [{ BOOL: false }, 1],
  [{ NULL: true }, 1],
  [{ SS: ["ab", "c"] }, 3],
  [{ NS: ["1", "-22"] }, 5],
  [{ BS: ["AA==", "AAEC"] }, 4],
  [{ L: [] }, 3],
  [{ L: [{ S: "ab" }, { N: "7" }] }, 9],
  [{ M: { ab: { S: "c" }, d: { N: "7" } } }, 11],
];

for (const [value, bytes] of values) {
  test(`${JSON.stringify(value)} takes ${bytes} bytes, plus the length of its name`, (t) => {
    t.is(valueSize(value), bytes);
    t.is(documentSize({ "\u00e9": value, k: { S: "" } }), bytes + 2 + 1);
  });
}

testProp(
  "numbers take what their digits do",
  [fc.bigInt(), fc.integer({ min: -9, max: 9 })],
  (t, digits, power) => {
    const number = normalizeNumber(`${digits % 10n ** 20n}e${power}`);
    if (number.kind === "number") t.is(valueSize({ N: number.text }), numberSize(number.text));
  },
);
