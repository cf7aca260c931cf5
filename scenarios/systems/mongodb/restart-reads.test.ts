import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

async function restartAllMembers(settings: object) {
  const scenario = await parseScenario(`
    systems: [mongodb:majority]
    settings: ${JSON.stringify(settings)}
    workload: { rate: 4/s, keys: 10 }
    faults: [{ at: 20s, crash: [storage-a, storage-b, storage-c], for: 5s }]
    duration: 50s`);
  return simulate(scenario, { seed: 1 }).cases[0]!;
}

for (const [name, settings] of Object.entries({
  "without a checkpoint": {},
  "with a checkpoint": { oplogEntries: 25 },
  "on secondaries": { readPreference: "secondary" },
})) {
  test(`after a full restart, majority reads wait for the commit point, ${name} [check]`, async (t) => {
    const { verdict, facts } = await restartAllMembers(settings);
    t.is(verdict, "holds");
    // A waiting read is served later. Only reads that were on their way to a secondary fail.
    t.is(facts!.requests!.served, "readPreference" in settings ? 197 : 203);
  });
}
