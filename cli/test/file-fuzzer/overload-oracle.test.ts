import test from "ava";
import { checkOverload } from "./overload-oracle.test-helper.ts";

test("the overload oracle notices a pass that cannot last, another cost, and a printed duration that still passes", async (t) => {
  const out = JSON.stringify({
    cases: [{ facts: { overloads: [{ throttledShare: 0.5 }] } }],
    sentence: "A duration of 20s would break it.",
    capacity: { monthlyCost: 1 },
    monthlyCost: 2,
  });
  const rerun = async () => ({ code: 0, out, err: "" });
  const problems = checkOverload({ file: { workload: {} }, rerun });
  t.regex(`${(await problems.next()).value}`, /^exit code 0: with a limit that cannot last/);
  t.regex(`${(await problems.next()).value}`, /^the run costs 1, and its plan 2/);
  t.regex(`${(await problems.next()).value}`, /^exit code 0: with a duration of 20s/);
});
