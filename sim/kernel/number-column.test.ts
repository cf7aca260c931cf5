import test from "ava";
import { NumberColumn } from "./number-column.ts";

const { NaN: none } = Number;

for (const [what, values] of Object.entries({
  "one number": [7, 7, 7],
  nothing: [none, none],
  "whole numbers": [1, 1, 2, -3, none, 2 ** 31 - 1],
  "what begins whole and does not stay so": [1, none, 2, 0.5, 5_000_000_000, none],
  "the ends of 32 bits": [0, -(2 ** 31), 2 ** 31, 1 - 2 ** 31],
  "fractions first": [0.5, none, 1],
  "minus nothing": [0, -0, 1],
})) {
  test(`a column round-trips ${what}`, (t) => {
    const column = new NumberColumn(values.length);
    for (const [row, value] of values.entries()) column.put(row, value);
    t.deepEqual(
      values.map((_, row) => column.at(row)),
      values,
    );
  });
}
