import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { PropertyResult } from "../results/run-result.ts";
import { allowed, check, createCase, lag, setting } from "./cases.test-helper.ts";
import { qualifyCheck } from "./standing-text.ts";

const result = createCase({
  lags: [lag("index", 9e3, { assumedBy: ["delay"] })],
  result: { settings: [setting("delay", "5ms"), setting("other", "1")] },
});
const weak = { notGuaranteed: "w is 1" };

testRule(
  "a result is qualified if it is not guaranteed or rests on an assumption",
  (rest: Partial<PropertyResult>) => qualifyCheck(check("x", rest), result),
  [
    [{}, undefined],
    [{ ...weak, verdict: "unknown" }, undefined],
    [{ metric: "indexLagMax" }, "the delay is assumed (delay=5ms)"],
    [allowed, "allowed, because w is 1"],
    [
      { ...weak, verdict: "broken" },
      "required by the scenario, but not guaranteed, because w is 1",
    ],
    [{ ...weak, aspect: "availability" }, /^met, but/],
    [{ ...weak, upperLimit: 2 }, /^met, but/],
    [weak, "none seen, but not guaranteed, because w is 1"],
  ],
);
