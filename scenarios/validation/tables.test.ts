import test from "ava";
import { exactEstimate } from "./estimates.ts";
import { checkRow } from "./row.ts";
import { expandRows, validationTables } from "./tables.ts";
import { checkRows, groupMeasurements, measureGroup } from "./validate.ts";

/**
 * `quorate validate` takes a minute with all samples. With a fifth of them, the error is √5 times
 * as large.
 */
const sampleDivisor = 5;

for (const table of validationTables) {
  test(`${table.name}: a fifth of the samples comes close to every published value [slow]`, (t) => {
    const rows = expandRows(table).map((row) => ({
      ...row,
      samples: Math.ceil(row.samples / sampleDivisor),
    }));
    const groups = groupMeasurements(rows);
    const judged = checkRows(
      rows,
      groups,
      groups.map((group) => measureGroup(group, 1)),
    );
    t.true(judged.length > 0);
    const far = judged.filter(({ row, expected, measured, verdict }) => {
      if (expected === undefined || measured === undefined) return true;
      // A row that has come to agree must lose its mark.
      if (row.disagreement !== undefined)
        return checkRow(row, expected, exactEstimate(measured.value)) === "holds";
      if (verdict === "broken") return true;
      return Math.abs(measured.value - expected.value) > row.tolerance * Math.sqrt(sampleDivisor);
    });
    t.deepEqual(far, []);
  });
}

test("row names are unique within each table", (t) => {
  for (const { rows } of validationTables)
    t.is(new Set(rows.map(({ row }) => row)).size, rows.length);
});
