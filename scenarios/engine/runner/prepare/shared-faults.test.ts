import test from "ava";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import { parseScenario } from "../../../scenario-file/scenario-file.ts";
import { underRandomFaults } from "../../overrides/under-random-faults.ts";
import { type Scenario, selectCase } from "../../scenario.ts";
import { decideSearch, seedOutcome } from "../../search-verdict.ts";
import { everySeedHolds } from "../../testing/every-seed-holds.ts";
import { simulate } from "../../testing/simulate.ts";
import { listDerivedFaults } from "./assemble.ts";
import { prepare } from "./prepare.ts";

const parse = (...lines: string[]) =>
  parseScenario(["workload: { rate: 5/s, writes: 100% }", ...lines].join("\n"));

const listSeeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

const draw = (scenario: Scenario, seed: number) =>
  prepare(scenario, { seed, changes: {}, roles: "initial" }).map(({ assembled }) =>
    listDerivedFaults(assembled, (index) => index >= scenario.faults.length),
  );

/** Leaves out the numbers of the machines in a zone. */
const toZones = (faults: unknown) => JSON.stringify(faults).replace(/(storage-[^"]+)-\d+/g, "$1");

const random = "randomFaults: { intensity: 3 }";

for (const [name, lines, intensity] of [
  ["a file", [random]],
  ["a file with a table", [random, "table: { partitions: 4 }"]],
  ["--faults random", ["faults: [{ at: 9s, crash: leader, for: 5s }]"], 3],
] as const) {
  test(`the systems of ${name} get the same random faults in any order [check]`, async (t) => {
    const read = async (systems: string) => {
      const scenario = await parse(`systems: [${systems}]`, "duration: 90s", ...lines);
      return intensity ? underRandomFaults(scenario, intensity) : scenario;
    };
    const scenario = await read("dynamodb, postgres, cassandra");
    const reversed = await read("cassandra, postgres, dynamodb");
    for (const seed of listSeeds(4)) {
      const faults = draw(scenario, seed);
      t.true(faults[0]!.length > 0);
      t.is(new Set(faults.map(toZones)).size, 1);
      t.deepEqual(draw(reversed, seed), faults.toReversed());
      t.deepEqual(draw(selectCase(scenario, scenario.cases[1]!), seed), [faults[1]]);
    }
  });
}

const crashes = "randomFaults: { intensity: 3, kinds: [crash] }";

test("systems with other zones in their Regions get the same faults by Region", async (t) => {
  const scenario = await parse(
    "systems: [dynamodb, postgres]",
    "topology: { regions: [east, west, north] }",
    "randomFaults: { intensity: 3, kinds: [crash, outage, cut, bridge] }",
  );
  const toRegions = (faults: readonly FaultSpec[]) =>
    new Set(
      faults.flatMap((spec) =>
        listFaultTargets(spec).map((name) => `${spec.from} ${/east|west|north/.exec(name)}`),
      ),
    );
  for (const seed of listSeeds(6)) {
    const [dynamodb, postgres] = draw(scenario, seed).map(toRegions);
    t.true(dynamodb!.size > 0);
    t.deepEqual(dynamodb, postgres);
  }
});

test("cases get the same faults, which reach every node of a larger one", async (t) => {
  const scenario = await parse(
    "systems: [cassandra]",
    crashes,
    "cases: [{ name: small }, { name: large, topology: { zones: { a: 2, b: 2, c: 2 } } }]",
  );
  const faults = listSeeds(12).map((seed) => draw(scenario, seed));
  for (const [small, large] of faults) t.is(toZones(small), toZones(large));
  const hit = new Set(faults.flatMap(([, large]) => large!.flatMap(listFaultTargets)));
  t.is([...hit].filter((name) => name.startsWith("storage-")).length, 6);
});

const withIntensity = (intensity: number, duration = "20s") =>
  parse(
    "systems: [dynamodb-partition]",
    `randomFaults: { intensity: ${intensity}, kinds: [crash] }`,
    `duration: ${duration}`,
  );

test("a file's intensity is a rate", async (t) => {
  const count = async (intensity: number) => {
    const scenario = await withIntensity(intensity);
    return listSeeds(300).flatMap((seed) => draw(scenario, seed)[0]!).length;
  };
  const [low, high] = [await count(0.1), await count(1)];
  t.true(high > 7 * low && high < 20 * low, `${low} and ${high} faults`);
});

test("a seed without a random fault is a sample, but cannot pass alone", async (t) => {
  const scenario = await withIntensity(0.3, "3s");
  const [calm, faulty] = [0, 1].map((count) =>
    listSeeds(20).find((seed) => draw(scenario, seed)[0]!.length === count),
  ) as [number, number];
  t.is(simulate(scenario, { seed: calm }).verdict, "unknown");
  const results = everySeedHolds(scenario, { seeds: [calm, faulty] });
  t.like(results, [{ verdict: "holds" }, { verdict: "holds" }]);
  const { evidence } = decideSearch(results.map(seedOutcome));
  t.deepEqual(evidence.checks.at(-1), { name: "faults-injected", runs: 1 });
  t.throws(() => everySeedHolds(scenario, { seeds: [calm] }), {
    message: /no seed tested the faults: no random fault was drawn/,
  });
});
