import test from "ava";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { searchFaults } from "../fuzz/fault-search.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import type { Scenario } from "../scenario.ts";
import { underRandomFaults } from "./under-random-faults.ts";

const faultsOf = (intensity: number, seed: number): number =>
  prepare(underRandomFaults(leaderCrash, intensity), { seed, changes: {} })[0]!.assembled.faults
    .length;

test("random faults are added to a scenario's own faults and depend on the seed", (t) => {
  const own = prepare(leaderCrash, { seed: 1, changes: {} })[0]!.assembled.faults.length;
  const found = [1, 2, 3, 4].map((seed) => faultsOf(3, seed));
  t.true(found.every((count) => count >= own));
  t.true(new Set(found).size > 1);
});

test("random faults drop numeric expectations and control runs, but not a bug that is expected to pass", (t) => {
  const [sound] = leaderCrash.cases;
  const wrong = { ...sound!, name: "wrong", system: dynamodb({ bugs: ["no-lease-wait"] }) };
  const control = { ...wrong, name: "control", breaksInvariants: { "lease-exclusion": "a bug" } };
  const { cases } = underRandomFaults({ ...leaderCrash, cases: [sound!, wrong, control] }, 1);
  t.deepEqual(
    cases.map(({ name }) => name),
    [undefined, "wrong"],
  );
  t.deepEqual(
    cases[0]!.expect.map(({ property }) => property.name),
    ["acknowledged-writes-survive", "linearizable", "replicas-converge"],
  );
});

test("every seed of a search has a fault, although the file's own random faults are rare [slow]", async (t) => {
  const rare = await parseScenario(`systems: [dynamodb-partition]
workload: { rate: 5/s, keys: 3 }
randomFaults: { intensity: 0.2 }
duration: 10s`);
  const countEmpty = (scenario: Scenario) =>
    Array.from({ length: 20 }, (_, index) =>
      prepare(scenario, { seed: index + 1, changes: {} }),
    ).filter(([only]) => only!.assembled.faults.length === 0).length;
  t.is(countEmpty(rare), 19);
  t.is(countEmpty(underRandomFaults(rare, 1)), 0);
  t.is(countEmpty(searchFaults(rare)), 0);
});
