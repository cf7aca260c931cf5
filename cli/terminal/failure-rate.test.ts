import test from "ava";
import { estimateFailureRate, formatFailureRate } from "./failure-rate.ts";

const plain = (text: string): string => text.replaceAll("\u202f", " ").replaceAll("\u00a0", " ");

test("the estimated failure rate is an upper bound if no run failed, and a range otherwise", (t) => {
  const said = (failed: number, runs: number) =>
    plain(formatFailureRate(failed, estimateFailureRate(failed, runs)));
  t.is(said(0, 3), "too few runs");
  t.is(said(0, 1_000), "fewer than 0.3 %");
  t.is(said(0, 100_000), "fewer than 0.003 %");
  t.is(said(10, 100), "5.52 % to 17.4 %");
  t.is(said(1, 1), "2.5 % to 100 %");
});
