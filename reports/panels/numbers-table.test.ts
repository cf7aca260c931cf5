import test from "ava";
import { summarizeOperations } from "../statistics/summary.ts";
import { createShortHistory } from "../test/sample/short-history.ts";
import { renderNumbers } from "./numbers-table.ts";

const text = (markup: string): string => markup.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");

test("each request type shows its outcomes, its availability with an interval, and its latencies", (t) => {
  const summary = summarizeOperations(
    createShortHistory([{}, {}, { outcome: "fail", error: "throttled" }]),
  );
  const found = text(renderNumbers(summary, {}).markup);
  t.regex(found, /writes 3 2 0 1 66\.7 % 20\.8 % to 93\.9 % 1 ms/);
  t.regex(found, /throttled failed: had no effect 1/);
});

test("metrics are listed with their units", (t) => {
  const measures = { longestOutage: { value: 2_602, unit: "ms" } };
  t.regex(
    text(renderNumbers(summarizeOperations([]), measures).markup),
    /longest write outage 2\.60 s/,
  );
});

test("a run without requests says so", (t) => {
  t.regex(
    text(renderNumbers(summarizeOperations([]), {}).markup),
    /No requests were sent in this run/,
  );
});
