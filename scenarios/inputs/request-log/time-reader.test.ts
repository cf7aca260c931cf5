import test from "ava";
import { timeReader } from "./time-reader.ts";

const nine = Date.UTC(2026, 11, 17, 9, 0, 5) * 1_000;

test("the usual spellings of a date and time mean one instant", (t) => {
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
  for (const text of spellings) t.is(timeReader(false)(text, undefined), nine, text);
  t.is(timeReader(false)("12/17/2026 9:00:05 PM", undefined), nine + 12 * 3_600_000_000);
  t.is(timeReader(false)("17.12.2026 09:00", undefined), nine - 5_000_000);
});

test("which number is the day, another line may say; nobody guesses", (t) => {
  const february = Date.UTC(2024, 1, 1, 9) * 1_000;
  const text = "01/02/2024 09:00:00";
  t.is(
    timeReader(false)(text, undefined),
    '"01/02/2024 09:00:00" may be the 1st of month 2 or the 2nd of month 1: expected dates such as 2024-02-01',
  );
  t.is(timeReader(false, ["", "31/01/2024 09:00"])(text, undefined), february);
  t.is(timeReader(false, ["01/31/2024 09:00"])("02/01/2024 09:00:00", undefined), february);
});

test("times that a spreadsheet has shortened are refused", (t) => {
  t.regex(String(timeReader(false)("1.7975E+12", undefined)), /^"1.7975E\+12" has lost its last/);
  t.regex(String(timeReader(true)("1,7975E+12", undefined)), /has lost its last digits/);
  t.is(timeReader(false)("1.5e-3", "s"), 1_500);
});

test("a comma in a number is the decimal one where that is clear", (t) => {
  t.is(timeReader(true)("1,300", "s"), 1_300_000);
  t.is(timeReader(false)("0,300", "s"), 300_000);
  t.is(timeReader(false)("1,300", "s"), '"1,300" may be 1300 or 1.300: expected it without ","');
});

test("a time of day alone is none", (t) => {
  t.is(timeReader(false)("09:00:05", undefined), 'the time "09:00:05" has no date');
});
