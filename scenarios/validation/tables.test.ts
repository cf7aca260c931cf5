import test from "ava";
import { rowsOf, tables } from "./tables.ts";
import { validate } from "./validate.ts";

/** `quorate validate` takes all samples, and a minute: a fifth of them are off by √5 times as much. */
const fewer = 5;

for (const table of tables) {
  test(`${table.name}: a fifth of the samples comes near every published figure [long]`, (t) => {
    const rows = rowsOf(table).map((row) => ({ ...row, samples: Math.ceil(row.samples / fewer) }));
    const judged = validate({ seed: 1, rows });
    t.true(judged.length > 0);
    const far = judged.filter(({ row, expected, measured, verdict }) => {
      if (verdict === "broken" || expected === undefined || measured === undefined) return true;
      return Math.abs(measured.value - expected.value) > row.tolerance * Math.sqrt(fewer);
    });
    t.deepEqual(far, []);
  });
}

test("no table has two rows of one name", (t) => {
  for (const { rows } of tables) t.is(new Set(rows.map(({ row }) => row)).size, rows.length);
});

const allRows = tables.flatMap(rowsOf);
for (const model of new Set(allRows.map((row) => row.model))) {
  test(`${model}: a small sample does not contradict the model's first published value`, (t) => {
    const row = allRows.find((each) => each.model === model)!;
    const [result] = validate({
      seed: 1,
      rows: [{ ...row, samples: Math.ceil(row.samples / fewer) }],
    });
    t.true(Number.isFinite(result!.measured?.value));
    t.not(result!.verdict, "broken");
  });
}
