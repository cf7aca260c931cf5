import test from "ava";
import { createSampleCheck } from "../test/sample/case.ts";
import { renderCheckTable } from "./check-table.ts";

const broken = { verdict: "broken", at: 12_480_000 } as const;

/** Returns the text of each table row. */
const rowsOf = (properties: Parameters<typeof renderCheckTable>[0]): string[] =>
  renderCheckTable(properties, { caseNumber: 1 })
    .markup.split("<tr class=")
    .slice(1)
    .map((row) => row.replace(/<[^>]*>/g, " ").replace(/\s+/g, " "));

test("every check has a row with its name and how often it was evaluated", (t) => {
  const rows = rowsOf([
    createSampleCheck("logs-agree", "invariant", "Logs agree.", { checked: 61_208 }),
  ]);
  t.is(rows.length, 1);
  t.regex(
    rows[0]!,
    /✔ holds Logs agree\. logs-agree · checked after every event holds holds 61.208 never/,
  );
});

test("unexpected results come first, followed by unknown ones", (t) => {
  const rows = rowsOf([
    createSampleCheck("fine", "history", ""),
    createSampleCheck("meant", "history", "", { ...broken, expected: "broken" }),
    createSampleCheck("unsure", "history", "", { verdict: "unknown" }),
    createSampleCheck("wrong", "history", "", broken),
  ]);
  t.deepEqual(
    rows.map((row) => /(fine|meant|unsure|wrong) ·/.exec(row)?.[1]),
    ["wrong", "unsure", "meant", "fine"],
  );
});

test("a check that fails as expected is labeled as expected", (t) => {
  const [row] = rowsOf([
    createSampleCheck("stale", "history", "", {
      ...broken,
      expected: "broken",
      because: "the lease is off",
    }),
  ]);
  t.regex(row!, /✖ as predicted/);
  t.regex(row!, /expected to fail broken/);
  t.regex(row!, /expected because the lease is off/);
});

test("a check that was expected to fail but passed is not shown as a success", (t) => {
  const [row] = rowsOf([createSampleCheck("stale", "history", "", { expected: "broken" })]);
  t.regex(row!, /\? did not fail/);
});

test("the time of the first violation and its requests are links", (t) => {
  const found = createSampleCheck("p", "history", "", { ...broken, operations: [381, 382] });
  const { markup } = renderCheckTable([found], { caseNumber: 2 });
  t.true(markup.includes('href="#case=2&amp;t=12.480"'));
  t.true(markup.includes('href="#case=2&amp;op=381"'));
  t.true(markup.includes("op=382"));
  t.true(markup.includes(">r382<"));
});

test("a check of the whole run has no violation time", (t) => {
  const [row] = rowsOf([createSampleCheck("p", "final", "", { verdict: "broken" })]);
  t.regex(row!, /whole run/);
});
