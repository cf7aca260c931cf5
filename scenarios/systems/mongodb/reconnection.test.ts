import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

test("a driver whose SYNs have backed off finds the primary only after its connect timeout", async (t) => {
  const countFailures = async (length: string): Promise<number> => {
    const scenario = await parseScenario(`
      systems: [mongodb]
      topology: { leader: b, zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
      workload: { rate: 1/s, writes: 100%, keys: 10 }
      faults: [{ at: 2s, partition: [a, [b, c]], for: ${length} }]
      duration: 75s`);
    const { total, served } = simulate(scenario, { seed: 1 }).cases[0]!.facts!.requests!;
    return total - served;
  };
  // The monitor times out after 30 to 40 s. Its last SYN follows within 15 s.
  t.is(await countFailures("42s"), 0);
  t.true((await countFailures("56s")) > 15);
});
