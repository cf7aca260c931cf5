import test from "ava";
import { buildScenario, defineHistoryCheck, holds, simulate } from "../../../api/index.ts";
import type { Operation } from "../../../sim/client/history.ts";
import type { System } from "../../../sim/kernel/system.ts";
import type { Case } from "../../engine/scenario.ts";

const items = 2_000;
/** Neither the workload nor the final reads reach the least popular item. */
const unusedKey = `key-${items - 1}`;

function run(system: string, changeCase: (original: Case) => Case) {
  const scenario = buildScenario({
    systems: [system],
    table: {},
    workload: { rate: 10, keys: `zipf:2:${items}` },
    duration: "1s",
  });
  return simulate({ ...scenario, cases: scenario.cases.map(changeCase) }, { seed: 1 }).cases[0]!;
}

/** The history has the item, but no replica does. */
const withoutItem = (system: System): System => ({
  ...system,
  deploy(plan) {
    const stored = plan.stored!.filter(({ key }) => key !== unusedKey);
    return { ...system.deploy({ ...plan, stored }), stored: system.deploy(plan).stored! };
  },
});

for (const system of ["dynamodb", "dynamo", "cassandra:QUORUM", "mongodb", "postgres:on"]) {
  test(`${system}: the loss of an item that no request touched is found [slow]`, (t) => {
    const { properties, measures } = run(system, (each) => ({
      ...each,
      system: withoutItem(each.system),
    }));
    const check = properties.find(({ name }) => name === "acknowledged-writes-survive")!;
    t.is(check.verdict, "broken");
    t.true(check.reason.includes(unusedKey), check.reason);
    t.is(measures.lost?.value, 1);
  });

  test(`${system}: a user's check sees the put of every initial item [slow]`, (t) => {
    let seen: readonly Operation[] = [];
    const check = defineHistoryCheck({
      name: "own",
      statement: "The check runs.",
      source: "this test",
      check({ operations }) {
        seen = operations;
        return { verdict: "holds", checked: 1, reason: "it ran" };
      },
    });
    run(system, (each) => ({ ...each, expect: [holds(check)] }));
    t.is(seen.filter(({ phase }) => phase === "service").length, items);
    t.is(seen.filter(({ key }) => key.endsWith(unusedKey)).length, 1);
  });
}
