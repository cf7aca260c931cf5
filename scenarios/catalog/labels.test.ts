import { readdirSync } from "node:fs";
import test from "ava";
import { loadAllScenarios } from "../../cli/catalog/catalog.ts";
import { toLoadableUrl } from "../../cli/module-url.ts";
import { findMetricRecord } from "../../properties/metrics/metric-labels.ts";
import type { Property } from "../../properties/property.ts";
import { getSystemChecks } from "../../properties/system-checks.ts";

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

/** Imports every check that has a file of its own, even if no named scenario uses it. */
async function importChecks(): Promise<readonly Property[]> {
  const root = new URL("../../properties/", import.meta.url);
  const files = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((file) =>
    /(invariants|finals|histories)[/\\][\w-]+\.ts$/.test(file),
  );
  const modules = await Promise.all(
    files.map((file) => import(toLoadableUrl(new URL(file, root)))),
  );
  return modules
    .flatMap((module) => Object.values<Property>(module))
    .filter((each) => each?.kind !== undefined && each.statement !== undefined);
}

test("every built-in check declares its label, aspect and violation [long]", async (t) => {
  const used = (await loadScenarios())
    .flatMap(({ cases }) => cases)
    .flatMap(({ expect, system }) => {
      const { invariants, guarantees = [] } = getSystemChecks(system);
      return [...invariants, ...[...expect, ...guarantees].map(({ property }) => property)];
    });
  const checks = [...used, ...(await importChecks())].filter(({ kind }) => kind !== "sometimes");
  const incomplete = checks.filter(
    ({ kind, label, aspect, violation }) => !label || (kind !== "figure" && !(aspect && violation)),
  );
  const names = new Set(checks.filter(({ kind }) => kind !== "figure").map(({ name }) => name));
  t.true(names.size > 150);
  t.deepEqual([...new Set(incomplete.map(({ name }) => name))], []);
});
