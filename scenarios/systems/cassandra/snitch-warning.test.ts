import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

async function getWarnings(fault: string, writes = "50%"): Promise<string> {
  const scenario = await parseScenario(`
    systems: [cassandra:QUORUM]
    topology: { dataCenters: { east: { nodes: 2, clients: 0 }, west: 2, north: 1 }, roundTrip: 20ms }
    workload: { rate: 20/s, writes: ${writes} }
    faults: [{ at: 1s, ${fault}, for: 3s }]
    duration: 5s`);
  return simulate(scenario, { seed: 1 }).cases[0]!.warnings?.join() ?? "";
}

test("a run names the missing dynamic snitch only if reads waited for a slow replica", async (t) => {
  const slowSite = "slow-link: 1s, between: [east, [west, north]]";
  t.regex(await getWarnings(slowSite), /dynamic snitch is not modeled/);
  t.notRegex(await getWarnings(slowSite, "100%"), /snitch/);
  t.notRegex(await getWarnings("crash: storage-east-1"), /snitch/);
});
