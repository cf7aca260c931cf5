import test from "ava";
import { barText } from "./bar-text.ts";

test("the progress bar estimates the remaining time once a run has finished", (t) => {
  t.regex(
    barText({ done: 25, of: 100, broken: 2, milliseconds: 5_000 }),
    /^█{5}░{15} 25 of 100, 5\b.*, 15 s left, 2 broken$/,
  );
  t.regex(barText({ done: 0, of: 100, broken: 0, milliseconds: 0 }), /^░{20} 0 of 100, 0 broken$/);
});
