/** `LOAD_SEEDS=1001..1200` draws other loads. */

import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { buildScenario, simulate } from "../../../api/index.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { chooseLimits, drawLoad } from "./drawn-loads.test-helper.ts";

const [first = 1, last = 4] = process.env.LOAD_SEEDS?.split("..").map(Number) ?? [];

for (let seed = first; seed <= last; seed += 1) {
  const { name, file, isOverloaded, isOpen, longDuration } = drawLoad(seed);

  test(`a limit that a short run meets also holds in a long one: seed ${seed}, ${name} [check]`, (t) => {
    const run = (changes: object) =>
      simulate(buildScenario({ ...file, ...changes } as never), { seed }).cases[0]!;
    const expect = { metrics: chooseLimits(run({}).metrics!) };
    const listLimits = (changes: object) =>
      run({ expect, ...changes }).properties.filter((it) => it.kind === "figure" && it.metric);
    const short = listLimits({});
    t.is(short.length, Object.keys(expect.metrics).length);
    const held = short.filter(({ verdict }) => verdict === "holds").map((each) => each.name);
    if (!isOverloaded) t.is(held.length, short.length, JSON.stringify({ ...file, expect }));
    const long = held.length > 0 ? listLimits({ duration: longDuration }) : [];
    t.deepEqual(
      long
        .filter((it) => held.includes(it.name) && it.verdict !== "holds")
        .map((it) => `${it.name}: ${it.reason}`),
      [],
      JSON.stringify(file),
    );
  });

  if (isOpen)
    test(`run, plan and advise state one cost: seed ${seed}, ${name} [check]`, async (t) => {
      const { directory, type } = createTestCli(t);
      writeFileSync(join(directory, "a.yaml"), JSON.stringify(file));
      const json = async (...words: string[]) =>
        JSON.parse((await type(...words, "a.yaml", "--seed", "1", "--no-report", "--json")).out);
      const [run, plan] = [await json("run", "--bill"), await json("plan")];
      const { month } = run.bill.cases[0];
      const billed = plan.mode === "on-demand" ? month.onDemand : month.provisioned;
      const costs = [run.capacity.monthlyCost, billed, (await json("advise")).asItIs.month];
      t.deepEqual(
        costs.map((cost) => cost.toFixed(2)),
        Array(3).fill(plan.monthlyCost.toFixed(2)),
      );
      if (isOverloaded) t.like([run.capacity, plan.answer], [{ isYes: false }, { isYes: false }]);
    });
}
