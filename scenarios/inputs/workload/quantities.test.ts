import test from "ava";
import { parseAmount, parseBytes, parseRate, parseShare } from "./quantities.ts";

test("amounts are parsed in common notations", (t) => {
  const written = ["5000", "5k", "4.1k", "1.5M", "1e6", "10_000", "5x", "", "k", "-1", "0x10"];
  t.deepEqual(written.map(parseAmount), [
    5_000,
    5_000,
    4_100,
    1_500_000,
    1_000_000,
    10_000,
    ...Array.from({ length: 5 }, () => undefined),
  ]);
});

test("a rate in any time unit is converted to per second", (t) => {
  const written = ["5000/s", "5000", "300k/min", "36k / h", "5/week", "5/s/s", "5/toString"];
  t.deepEqual(written.map(parseRate), [5_000, 5_000, 5_000, 10, undefined, undefined, undefined]);
});

test("KB is 1,024 bytes, as in AWS, and kB is 1,000", (t) => {
  const written = ["900", "900B", "2kB", "2KB", "2 KiB", "0.5KB", "25GB", "2kb", "KB"];
  const bytes = [900, 900, 2_000, 2_048, 2_048, 512, 25 * 1_024 ** 3, undefined, undefined];
  t.deepEqual(written.map(parseBytes), bytes);
});

test("a fraction can be written as a percentage", (t) => {
  t.deepEqual(["0.3", ".3", "30%", "1", "30", "x"].map(parseShare), [
    0.3,
    0.3,
    0.3,
    1,
    undefined,
    undefined,
  ]);
});

test("a rate accepts d for a day, as a duration does", (t) => {
  t.is(parseRate("86400/d"), 1);
});
