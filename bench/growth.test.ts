/** Ten times the size may take 15 times the work, or 1.5 times the work per event. */

import test, { type ExecutionContext } from "ava";
import { countWork } from "./count-work.test-helper.ts";
import { growthCases } from "./growth-cases.ts";

function listExcessGrowth(
  t: ExecutionContext,
  name: string,
  system: string,
  edit?: [RegExp, string],
) {
  const [small, large] = [1, 10].map((size) => {
    const scenario = { systems: [system], ...growthCases[name]!.describe(size) };
    return countWork(t, "run scenario.json --seed 1", {
      scenario,
      edit,
      countsSteps: true,
    });
  });
  const getGrowth = (count: string) => large![count]! / small![count]!;
  const format = (count: string) => `${count} grew ${getGrowth(count).toFixed(1)} times`;
  t.log(["events", "steps", "bytes"].map(format).join(", "));
  const limit = 1.5 * Math.max(10, getGrowth("events"));
  // Bytes reveal the copying inside built-in functions, which has no steps.
  return ["steps", "bytes"].filter((count) => !(getGrowth(count) <= limit)).map(format);
}

for (const [name, { systems, isInCheck }] of Object.entries(growthCases)) {
  for (const system of systems) {
    const tier = isInCheck && system === systems[0] ? " [check]" : "";
    test.serial(
      `${name} on ${system}: the work follows the size${tier} [needs pinned-node]`,
      (t) => {
        t.deepEqual(listExcessGrowth(t, name, system), []);
      },
    );
  }
}

test.serial(
  "the gate fails if each deadlock check searches its whole queue [needs pinned-node]",
  (t) => {
    const edit: [RegExp, string] = [/!mayCloseCycle\d*\([^)]*\)/, "false"];
    t.regex(
      listExcessGrowth(t, "a hot row without standbys", "postgres:on", edit).join(),
      /^steps grew/,
    );
  },
);
