import test from "ava";
import { createTimeReader } from "./time-reader.ts";

const nine = Date.UTC(2026, 11, 17, 9, 0, 5) * 1_000;

test("common formats of a date and time parse to the same instant", (t) => {
  const spellings = [
    "2026-12-17T09:00:05Z",
    "2026-12-17 09:00:05.000 UTC",
    "2026/12/17 9:00:05",
    "2026-12-17T10:00:05+01:00",
    "17.12.2026 09:00:05",
    "17.12.26, 09:00:05",
    "17/12/2026 09:00:05",
    "12/17/2026 9:00:05 AM",
    "12/17/26 9:00:05 a.m.",
    "17/Dec/2026:09:00:05 +0000",
    "17 Dec 2026 09:00:05",
    "Thu, 17 Dec 2026 09:00:05 GMT",
    "Thu Dec 17 09:00:05 UTC 2026",
    "Dec 17, 2026 9:00:05 AM",
    `${nine / 1e6}`,
    `${nine / 1e3}`,
  ];
  for (const text of spellings) t.is(createTimeReader(false)(text, undefined), nine, text);
  t.is(createTimeReader(false)("12/17/2026 9:00:05 PM", undefined), nine + 12 * 3_600_000_000);
  t.is(createTimeReader(false)("17.12.2026 09:00", undefined), nine - 5_000_000);
});

test("day and month order is inferred from other lines and never guessed", (t) => {
  const february = Date.UTC(2024, 1, 1, 9) * 1_000;
  const text = "01/02/2024 09:00:00";
  t.is(
    createTimeReader(false)(text, undefined),
    'ambiguous date "01/02/2024 09:00:00": it could be the 1st of month 2 or the 2nd of month 1; use a format such as 2024-02-01',
  );
  t.is(createTimeReader(false, ["", "31/01/2024 09:00"])(text, undefined), february);
  t.is(createTimeReader(false, ["01/31/2024 09:00"])("02/01/2024 09:00:00", undefined), february);
});

test("timestamps that a spreadsheet has truncated are rejected", (t) => {
  t.regex(String(createTimeReader(false)("1.7975E+12", undefined)), /^"1.7975E\+12" lost its last/);
  t.regex(String(createTimeReader(true)("1,7975E+12", undefined)), /lost its last digits/);
  t.is(createTimeReader(false)("1.5e-3", "s"), 1_500);
});

test("a comma is read as a decimal mark if it is unambiguous", (t) => {
  t.is(createTimeReader(true)("1,300", "s"), 1_300_000);
  t.is(createTimeReader(false)("0,300", "s"), 300_000);
  t.is(
    createTimeReader(false)("1,300", "s"),
    'ambiguous time "1,300": it could be 1300 or 1.300; write it without ","',
  );
});

test("a time of day without a date is rejected", (t) => {
  t.is(createTimeReader(false)("09:00:05", undefined), 'the time "09:00:05" has no date');
});

test("a date that does not exist is not called a wrong format", (t) => {
  const text = "2026-02-30T09:00:04Z";
  t.is(createTimeReader(false)(text, undefined), `"${text}" is not a valid date and time`);
});
