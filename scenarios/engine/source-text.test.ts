import test from "ava";
import { loadAllScenarios } from "../../cli/catalog/catalog-files.ts";
import { removeInternalIds } from "./source-text.ts";

test("internal IDs are removed from a source, and citations are kept", (t) => {
  for (const [source, expected] of [
    ["claim K4; developer guide, GSI", "developer guide, GSI"],
    ["ATC '22, §5.1; claims W2, F1; Jepsen", "ATC '22, §5.1; Jepsen"],
    ["ATC '22, §4.2; claims H3 and H4", "ATC '22, §4.2"],
    ["claim R2: about 2 ms", "about 2 ms"],
    ["AWS, Summary, 2015 (PES15); ATC '22", "AWS, Summary, 2015; ATC '22"],
    ["Berenson et al. 1995, P4", "Berenson et al. 1995, P4"],
  ] as const)
    t.is(removeInternalIds(source), expected);
});

test("no built-in scenario, setting or check shows an internal ID as its source [slow]", async (t) => {
  const catalog = await loadAllScenarios({ scenarios: new URL("../catalog/", import.meta.url) });
  const sources = catalog.flatMap(({ source, cases }) => [
    source,
    ...cases.flatMap(({ system, expect }) => [
      ...system.settings.map((setting) => setting.source),
      ...expect.map(({ property }) => removeInternalIds(property.source)),
    ]),
  ]);
  t.true(sources.length > 1_000);
  t.deepEqual(
    [...new Set(sources)].filter((source) => /\bclaims? [A-Z]\d|PES\d|BLOG/.test(source)),
    [],
  );
});
