/** Every cluster is already running at time 0, so an early fault has the same effect as a later one. */

import test from "ava";
import { simulate } from "../engine/testing/simulate.ts";
import { parseScenario } from "../scenario-file/scenario-file.ts";

const seeds = [1, 2, 3, 4, 5, 6, 7];

/** A relative and an absolute tolerance, which cover the random arrivals and timer phases. */
const tolerances = {
  longestOutage: [0.07, 750],
  requestsRejected: [0.25, 4],
  requestsWithUnknownOutcome: [0.25, 4],
} as const;

/** Each system has the seconds that a fault must last for it to react. */
const faultLengths = {
  dynamodb: 8,
  "dynamo:R3W3": 8,
  // At ALL, requests time out until the failure detector marks the node down.
  "cassandra:ALL": 35,
  mongodb: 25,
  "postgres:on": 40,
  "mysql:on": 40,
};

interface Experiment {
  readonly system: keyof typeof faultLengths;
  readonly fault: string;
  readonly settings?: object;
  readonly warmStart?: boolean;
}

async function runSeeds(
  { system, fault, settings = {}, warmStart = true }: Experiment,
  start: number,
) {
  const length = faultLengths[system];
  const file = {
    systems: [system],
    settings,
    topology: { warmStart },
    workload: { rate: "4/s", writes: "75%", keys: 20 },
    faults: [{ at: `${start}s`, [fault]: "leader:key-0", for: `${length}s` }],
    duration: `${start + length + 1}s`,
    ending: { settle: "1s" },
  };
  const scenario = await parseScenario(JSON.stringify(file));
  return seeds.map((seed) => simulate(scenario, { seed }).cases[0]!.measures);
}

/** Lists the metrics whose mean changes if the fault moves from 1 s to 60 s. */
async function listChanges(experiment: Experiment): Promise<string[]> {
  const runs = [await runSeeds(experiment, 1), await runSeeds(experiment, 60)];
  return Object.entries(tolerances).flatMap(([metric, [relative, absolute]]) => {
    const [early, late] = runs.map((each) => {
      const values = each.map((measures) => measures[metric]?.value ?? 0);
      return values.reduce((sum, value) => sum + value) / values.length;
    }) as [number, number];
    const isNear = Math.abs(early - late) <= Math.max(relative * late, absolute);
    return isNear ? [] : `${metric} is ${early} at 1 s and ${late} at 60 s`;
  });
}

for (const system of Object.keys(faultLengths) as Experiment["system"][]) {
  test.serial(`${system}: a fault has the same effect at 1 s as at 60 s [slow]`, async (t) => {
    for (const fault of ["crash", "kill", "restart"])
      t.deepEqual(await listChanges({ system, fault }), [], fault);
  });
}

test.serial(
  "postgres: writing the first /sync key does not make the lock new [slow]",
  async (t) => {
    const settings = { replicationMode: "on" };
    t.deepEqual(await listChanges({ system: "postgres:on", fault: "crash", settings }), []);
  },
);

test.serial("the comparison detects a cold start [slow]", async (t) => {
  t.notDeepEqual(
    await listChanges({ system: "postgres:on", fault: "crash", warmStart: false }),
    [],
  );
});
