/** Checks that `compare` and `run --system` keep the subject of a built-in scenario. */

import test, { type ExecutionContext } from "ava";
import { getSettingValues } from "../../../properties/contracts/system-checks.ts";
import { findBaseCase, hasOwnSetup } from "../../../scenarios/comparison/base-case.ts";
import { setUpColumn } from "../../../scenarios/comparison/column.ts";
import { explainNotComparable } from "../../../scenarios/comparison/comparable.ts";
import { loadContenders } from "../../../scenarios/comparison/contenders.ts";
import { withCaseSetup } from "../../../scenarios/engine/scenario.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { loadAllScenarios } from "../../catalog/catalog-files.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

async function runAsJson(t: ExecutionContext, line: string) {
  const words = `${line} --seed 5 --json --no-report`.split(" ");
  const { code, out, err } = await createTestCli(t)
    .with({ scenarios })
    .type(...words);
  t.is(code, 0, err || out);
  return JSON.parse(out);
}

test("an arbiter stops majority writes for as long as in the scenario's own run [slow]", async (t) => {
  const { systems, question, notes } = await runAsJson(
    t,
    "compare mongodb-arbiter --systems mongodb:majority,cassandra:QUORUM",
  );
  t.is(Math.round(systems["mongodb:majority"].longestOutage / 1_000), 20);
  t.notRegex(question, /arbiter/);
  t.regex(notes[0], /^only mongodb has the settings of .*arbiter/);
  const { cases } = await runAsJson(t, "run mongodb-arbiter --system mongodb:majority");
  t.is(Math.round(cases[0].measures.longestOutage.value / 1_000), 20);
});

test("promoting a lagging standby loses the writes that the scenario's own run loses [slow]", async (t) => {
  const { systems, extendedBy, notes } = await runAsJson(
    t,
    "compare lagging-standby-failover --systems postgres:local",
  );
  const { cases } = await runAsJson(t, "run lagging-standby-failover");
  const lost = cases[0].measures.acknowledgedRolledBack.value;
  t.true(lost > 100);
  t.is(systems["postgres:local"].acknowledgedRolledBack, lost);
  t.is(extendedBy, undefined);
  t.regex(notes[0], /^only postgres has/);
});

test("every scenario about one database's setup keeps that setup for its database [slow]", async (t) => {
  const own = (await loadAllScenarios({ scenarios })).filter(
    (each) => explainNotComparable(each) === undefined && hasOwnSetup(each),
  );
  t.true(own.length > 30);
  for (const scenario of own) {
    const base = findBaseCase(scenario);
    const [contender] = await loadContenders(scenario, [base.system.name], () => undefined);
    const { system, layout, client, obstacle } = setUpColumn(scenario, contender!);
    t.deepEqual(
      [getSettingValues(system), layout.topology.zones, client, obstacle],
      [
        getSettingValues(base.system),
        withCaseSetup(scenario, base).topology.zones,
        base.client,
        undefined,
      ],
      scenario.name,
    );
  }
});

test("a question stays only above a run that has its subject", async (t) => {
  const getQuestion = async (name: string) => (await findScenario({ scenarios }, name)).question;
  t.is(await getQuestion("network-partition@dynamo"), await getQuestion("network-partition"));
  t.is(await getQuestion("mongodb-arbiter@dynamo"), "");
  const line = "compare healthy-day --systems dynamo --length 1s --rate 10/s";
  t.regex((await runAsJson(t, line)).question, /when nothing fails/);
  t.notRegex((await runAsJson(t, `${line} --faults random`)).question, /when nothing fails/);
});
