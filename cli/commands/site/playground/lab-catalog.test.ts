import test from "ava";
import { formatCatalogEntry } from "../../../../scripts/bundle-playground.ts";
import { listScenarioSources } from "../../../../scripts/paths.js";
import type { Catalog } from "./lab-catalog.ts";
import { loadState } from "./lab-state.ts";

test("every bundled file opens with its answer, and from an old link [slow]", async (t) => {
  const entries = await Promise.all(listScenarioSources().map(formatCatalogEntry));
  const files = entries.filter((entry) => entry.includes('"text":'));
  const catalog: Catalog = JSON.parse(`{${files.join()}}`);
  t.true(files.length > 80);
  for (const scenario of Object.keys(catalog)) {
    const current = await loadState({ link: { scenario }, edits: [] }, catalog);
    t.is(current.builtIn, scenario);
    t.truthy(current.scenario.answer, scenario);
    const old = await loadState({ link: { scenario, v: "2", seed: "1" }, edits: [] }, catalog);
    t.regex(old.state.file!, /^seed: 1$/m, scenario);
  }
});
