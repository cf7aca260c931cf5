import test from "ava";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

/** Returns the share of served reads with and without speculation, while one replica hangs. */
async function measureServed(level: string) {
  const scenario = await parseScenario(`systems: [cassandra]
settings: { strongReadLevel: ${level} }
topology: { dataCenters: { x: { nodes: 3, clients: 1 }, y: { nodes: 3, clients: 0 } }, roundTrip: 10ms }
workload: { rate: 10/s, writes: 0%, reads: strong, keys: 20 }
faults: [{ at: 1s, pause: storage-y-1, for: 8s }]
duration: 10s
cases:
  - name: default
  - { name: no speculation, settings: { speculativeRetry: off } }`);
  const { cases } = runScenario(scenario, { seed: 1, mode: "fast", record: false }).recording
    .result;
  return cases.map(({ measures }) => measures.requestsServed!.value);
}

test("a read at EACH_QUORUM does not speculate", async (t) => {
  const [usual, without] = await measureServed("EACH_QUORUM");
  t.is(usual, without);
  // The snitch avoids the replica once the first read has timed out.
  t.true(usual! < 0.85, `${usual}`);
});

test("a read at QUORUM speculates [slow]", async (t) => {
  const served = await measureServed("QUORUM");
  t.true(served[0] === 1 && served[1]! < 1, String(served));
});
