/** Removing or loosening an expectation changes no event, so expectations have their own golden files. */

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import test from "ava";
import { within } from "../../../properties/checks/figures/figures.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { servedFrom } from "../../../properties/checks/histories/served-from.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { breaks, type Expectation, holds, reached, type Scenario } from "../../engine/scenario.ts";
import { formatChecks, omitAddedChecks } from "./checks.test-helper.ts";
import { findWeakened, listExpectations } from "./expectations.test-helper.ts";
import { scenarioFiles, scenarioNames } from "./scenario-names.test-helper.ts";

const folder = new URL("../golden/expectations/", import.meta.url);
const advice =
  "if intended, run `npm run golden scenarios/test/baselines/expectations` and give the seed and the reason in a separate commit";

test("no scenario has lost or changed a stored expectation [golden] [slow]", async (t) => {
  for (const name of scenarioNames) {
    const module: { default: Scenario } = await import(scenarioFiles.get(name)!.href);
    const current = [...new Set(listExpectations(module.default))].sort();
    const file = new URL(`${name}.txt`, folder);
    if (process.env.UPDATE_GOLDEN === "1") writeFileSync(file, `${current.join("\n")}\n`);
    const stored = readFileSync(file, "utf8").split("\n").filter(Boolean);
    t.deepEqual(findWeakened(stored, current), [], `${name}: ${advice}`);
  }
  const removed = readdirSync(folder).filter(
    (file) => !scenarioNames.includes(file.replace(".txt", "")),
  );
  t.deepEqual(removed, []);
});

const list = (expect: readonly Expectation[]): readonly string[] =>
  listExpectations({ ...leaderCrash, cases: [{ ...leaderCrash.cases[0]!, expect }] });
const lost = (atMost: number, statement = ""): Expectation =>
  holds(within("lost", { atMost }, statement, ""));
const served = (share: number): Expectation => holds(servedFrom({ from: seconds(1), share }));

for (const [change, before, after, isReported] of [
  ["a removed expectation", [lost(0), served(1)], [lost(0)], true],
  ["a wider bound", [lost(0)], [lost(1)], true],
  ["a lower count of a mark", [reached("elected", 2)], [reached("elected")], true],
  ["a limit that is not in the check's name", [served(0.99)], [served(0.9)], true],
  ["a newly expected failure", [], [breaks(linearizable, "")], true],
  ["an added check", [lost(0)], [holds(linearizable), lost(0)], false],
  ["a reworded statement", [lost(0, "None is lost.")], [lost(0, "All survive.")], false],
] as const) {
  test(`${change} ${isReported ? "needs a" : "needs no"} new golden file`, (t) => {
    t.is(findWeakened(list(before), list(after)).length > 0, isReported);
  });
}

test("a golden run may gain an always-on check, but must not lose one", (t) => {
  const format = (...names: string[]): string =>
    `seed 1\n${formatChecks(names.map((name) => ({ name, kind: "invariant", expected: "holds" })))}`;
  const stored = format("a", "c");
  t.is(omitAddedChecks(format("c", "b", "a"), stored), stored);
  t.not(omitAddedChecks(format("a", "b"), stored), stored);
});
