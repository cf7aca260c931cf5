import test from "ava";
import { checkOverload } from "./overload-oracle.test-helper.ts";

test("the overload oracle notices a pass that cannot last, and a printed duration that still passes", async (t) => {
  const cases = [{ evidence: { unchecked: [{ steadyState: { duration: 20e6 } }] } }];
  const rerun = async () => ({ code: 0, out: JSON.stringify({ cases }), err: "" });
  const problems = checkOverload({ file: { workload: {} }, rerun });
  t.regex(`${(await problems.next()).value}`, /^exit code 0: with a limit that cannot last/);
  t.regex(`${(await problems.next()).value}`, /^exit code 0: with a duration of 20s/);
});
