import test from "ava";
import { loadAllScenarios } from "../../cli/catalog/catalog.ts";
import { findMetricRecord } from "../../properties/metrics/metric-labels.ts";

const loadScenarios = () => loadAllScenarios({ scenarios: new URL("./", import.meta.url) });

test("every metric that a named scenario shows by default has a record [long]", async (t) => {
  const names = (await loadScenarios()).flatMap(({ figures = {}, lead, cases }) => {
    const checks = cases.flatMap(({ expect }) => expect.map(({ property }) => property.name));
    return [...Object.values(figures).flat(), ...(lead?.metrics ?? [])]
      .flatMap((name) => name.split("|"))
      .filter((name) => !checks.includes(name) && !name.includes("-"));
  });
  t.true(names.length > 100);
  t.deepEqual(
    names.filter((name) => findMetricRecord(name) === undefined),
    [],
  );
});
