import test from "ava";
import { checkCopy } from "./copy-oracle.test-helper.ts";

test("the copy oracle notices a pass that does not name the added limit", async (t) => {
  const rerun = async () => ({ code: 0, out: "verdict: holds — No check failed.", err: "" });
  for (const seed of [1, 2, 3])
    t.regex(`${(await checkCopy({ file: {}, seed, rerun }).next()).value}`, /^exit code 0/);
});
