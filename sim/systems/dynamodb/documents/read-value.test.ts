import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import type { AttributeValue } from "./document.ts";
import { readDocument, readValue } from "./read-value.ts";
import { SerializationError, ValidationError } from "./validation-error.ts";

test("an item is copied with its numbers in canonical form", (t) => {
  const given = JSON.parse(`{
    "__proto__": { "S": "own" },
    "n": { "N": "+01.50e1" },
    "b": { "B": "AAE=" },
    "set": { "NS": ["1.0", "2"] },
    "list": { "L": [{ "M": { "constructor": { "BOOL": false } } }, { "NULL": true }] },
    "left out": null,
    "unknown": { "S": "", "X": 1, "N": null }
  }`);
  const before = JSON.stringify(given);
  const item = readDocument(given);
  t.deepEqual(Object.entries(item), [
    ["__proto__", { S: "own" }],
    ["n", { N: "15" }],
    ["b", { B: "AAE=" }],
    ["set", { NS: ["1", "2"] }],
    ["list", { L: [{ M: JSON.parse('{"constructor":{"BOOL":false}}') }, { NULL: true }] }],
    ["unknown", { S: "" }],
  ] as [string, AttributeValue][]);
  t.is(JSON.stringify(given), before);
});

const nested = (levels: number): unknown =>
  Array.from({ length: levels }).reduce(
    (inner, _, level) => (level % 2 === 0 ? { L: [inner] } : { M: { n: inner } }),
    { S: "" },
  );

const parameters = "One or more parameter values were invalid: ";
const refused: readonly (readonly [value: unknown, message: string])[] = [
  [{}, "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes"],
  [
    { toString: 1 },
    "Supplied AttributeValue is empty, must contain exactly one of the supported datatypes",
  ],
  [
    { S: "a", N: "1" },
    "Supplied AttributeValue has more than one datatypes set, must contain exactly one of the supported datatypes",
  ],
  [{ S: "a", N: "b" }, "The parameter cannot be converted to a numeric value: b"],
  [{ NULL: false }, `${parameters}Null attribute value types must have the value of true`],
  [{ SS: [] }, `${parameters}An string set  may not be empty`],
  [{ NS: [] }, `${parameters}An number set  may not be empty`],
  [{ BS: [] }, `${parameters}Binary sets should not be empty`],
  [{ SS: ["a", "a"] }, `${parameters}Input collection [a, a] contains duplicates.`],
  [{ NS: ["1", "1.0"] }, "Input collection contains duplicates"],
  [
    { BS: ["AA==", "AA=="] },
    `${parameters}Input collection [AA==, AA==]of type BS contains duplicates.`,
  ],
  [
    nested(32),
    "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit",
  ],
];

for (const [value, message] of refused) {
  test(`a value is rejected: ${message} (${typeof value === "object" && Object.keys(value!)})`, (t) => {
    t.throws(() => readValue(value), { instanceOf: ValidationError, message });
  });
}

test("an extremely deep value is rejected with an error message", (t) => {
  t.throws(() => readValue(nested(100_000)), { instanceOf: ValidationError, message: /^Nesting/ });
});

test("a value nested in 31 lists and maps is accepted", (t) => {
  t.deepEqual(readValue(nested(31)), nested(31) as AttributeValue);
});

const misshapen: readonly (readonly [value: unknown, message: string])[] = [
  ["text", "Unexpected value type in payload"],
  [{ S: 1 }, "NUMBER_VALUE cannot be converted to String"],
  [{ S: 1.5 }, "DECIMAL_VALUE cannot be converted to String"],
  [{ N: true }, "TRUE_VALUE cannot be converted to String"],
  [{ S: {} }, "Start of structure or map found where not expected"],
  [{ BOOL: "perhaps" }, "Unexpected token received from parser"],
  [{ B: 1 }, "only base-64-encoded strings are convertible to bytes"],
  [{ B: "abc" }, "Base64 encoded length is expected a multiple of 4 bytes but found: 3"],
  [{ B: "AB==" }, "Invalid last non-pad Base64 character dectected"],
  [{ SS: "a" }, "Unexpected field type"],
  [{ L: {} }, "Start of structure or map found where not expected"],
];

for (const [value, message] of misshapen) {
  test(`a malformed value is rejected: ${JSON.stringify(value)}: ${message}`, (t) => {
    t.throws(() => readValue(value), { instanceOf: SerializationError, message });
  });
}

testProp("any JSON is read or refused by a sentence", [fc.jsonValue()], (t, json) => {
  try {
    t.true(Object.keys(readValue(json)).length === 1);
  } catch (error) {
    t.true(error instanceof ValidationError || error instanceof SerializationError);
  }
});
