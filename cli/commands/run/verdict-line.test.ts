import { readFileSync } from "node:fs";
import test from "ava";
import { explainVerdict } from "../../../properties/outcome/expectations.ts";
import type { CaseResult } from "../../../properties/results/run-result.ts";
import { createResult } from "./sample-result.test-helper.ts";
import { createCatalogCli, runAndStore } from "./stored-run.test-helper.ts";

test("a loss that the database allows is stated once, and not all blamed on the fault [slow]", async (t) => {
  const file = new URL("../../../docs/example/isolated-region.yaml", import.meta.url);
  const cli = createCatalogCli(t, { "a.yaml": readFileSync(file, "utf8") });
  const { outcome, out } = await runAndStore(cli, "a.yaml --seed 7");
  t.regex(outcome, /✖ 327 updates overwritten; .*; even without faults: 239 updates overwritten/);
  t.regex(out, /^verdict: holds — \d+ checks passed.* The database allows this outcome/m);
  t.notRegex(out, /^verdict: .*333/m);
});

test("a bad outcome with a deliberate bug is not attributed to the database", (t) => {
  const facts = {
    writes: { acknowledged: 9, checked: 9, losses: [{ kind: "missing", count: 2 }] },
  } as const;
  const settings = [{ name: "bug" }] as unknown as CaseResult["settings"];
  t.regex(explainVerdict(createResult({ facts })), /The database allows/);
  t.regex(
    explainVerdict(createResult({ facts, settings })),
    /^[^.]+\. The run has a deliberate bug\.$/,
  );
});
