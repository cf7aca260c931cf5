import test from "ava";
import { listAllSettings } from "../../scenarios/engine/runner/prepare/client-settings.ts";
import { prepare } from "../../scenarios/engine/runner/prepare/prepare.ts";
import { findAliasScope, listAliases } from "../../sim/parts/settings/resolve-aliases.ts";
import { loadAllScenarios } from "../catalog/catalog-files.ts";
import { checkChanges, readChanges } from "./settings.ts";

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);

test("each setting of every built-in scenario can be typed back into --set [slow]", async (t) => {
  for (const scenario of await loadAllScenarios({ scenarios })) {
    const options = { seed: scenario.seeds.first, roles: "initial", onlyValidates: true } as const;
    for (const { chosen, name, assembled } of prepare(scenario, { ...options, changes: {} })) {
      const { system, clientSettings } = assembled;
      const settings = listAllSettings(system, clientSettings).filter((it) => it.name !== "bug");
      const texts = settings.map((each) => `${each.name}=${each.value}`);
      const scope = findAliasScope(system.name);
      const oldNames = [
        ...(scope ? listAliases(scope) : []).map(({ old }) => old),
        ...listAliases("client").map(({ old }) => `client.${old}`),
      ];
      const where = `${scenario.name}: ${name}`;
      t.deepEqual(
        settings.filter((each) => oldNames.includes(each.name)),
        [],
        where,
      );
      const alone = { ...scenario, cases: [chosen], faultPeers: [chosen] };
      const changes = readChanges(texts, alone);
      t.deepEqual(
        Object.entries(changes).map((each) => each.join("=")),
        texts,
        where,
      );
      t.notThrows(() => checkChanges(alone, changes), where);
    }
  }
});
