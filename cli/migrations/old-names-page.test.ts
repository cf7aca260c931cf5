import { readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { checkAliases } from "../../properties/results/check-aliases.ts";
import { metricAliases } from "../../properties/results/metric-aliases.ts";
import { scenarioAliases } from "../../scenarios/catalog/aliases.ts";
import { fillPageTemplate } from "../../scripts/page-template.test-helper.ts";
import { type AliasScope, listAliases } from "../../sim/parts/settings/resolve-aliases.ts";
import { settingAliases } from "../../sim/parts/settings/setting-aliases.ts";
import { caseAliases } from "./case-aliases.ts";

function formatTable(rows: readonly (readonly string[])[], owner?: string): string {
  const head = [owner ?? [], "Old name", "New name"].flat();
  return [head, head.map(() => "---"), ...rows.map((row) => row.map((name) => `\`${name}\``))]
    .map((cells) => `| ${cells.join(" | ")} |`)
    .join("\n");
}

const listSettings = (scope: AliasScope) =>
  listAliases(scope).flatMap(({ old, standard, values }) => [
    [scope, old, standard],
    ...values.map((value) => [scope, `${old}=${value.old}`, `${standard}=${value.standard}`]),
  ]);

test("docs/generated/old-names.md lists every old name [golden]", (t) => {
  const cases = Object.entries(caseAliases).flatMap(([scenario, names]) =>
    Object.entries(names).map((pair) => [scenario, ...pair]),
  );
  const scopes = Object.keys(settingAliases) as AliasScope[];
  const page = fillPageTemplate("old-names", {
    scenarios: formatTable([...scenarioAliases]),
    metrics: formatTable(metricAliases),
    checks: formatTable(checkAliases),
    settings: formatTable(scopes.flatMap(listSettings), "Owner"),
    cases: formatTable(cases, "Scenario"),
  });
  const file = new URL("../../docs/generated/old-names.md", import.meta.url);
  if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, page);
  t.is(readFileSync(file, "utf8"), page, "run `npm run golden cli/migrations/`");
});
