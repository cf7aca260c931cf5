import test from "ava";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const file = `systems: [dynamodb]
table: { consistency: strong }
topology:
  regions: { us-east-1: { clients: 2 }, us-east-2: { clients: 0 }, us-west-2: { clients: 0 } }
  roundTrip: { us-east-1/us-east-2: 12ms, us-east-1/us-west-2: 65ms, us-east-2/us-west-2: 50ms }
workload: { rate: 40/s, writes: 100%, keys: 10000 }
duration: 3s`;

test("a strongly consistent write takes one round trip to the nearest other Region [slow]", async (t) => {
  const scenario = await parseScenario(file);
  for (const seed of [1, 2, 3]) {
    const { result } = runScenario(scenario, { seed, mode: "fast", record: false }).recording;
    const { value } = result.cases[0]!.measures.writeLatencyP99!;
    t.true(value > 12 && value < 24, `seed ${seed}: ${value} ms`);
  }
});

test("with clients in two Regions, the single leader is named as a cause of latency [slow]", async (t) => {
  const findCause = async (text: string) => {
    const options = { seed: 1, mode: "fast", record: false } as const;
    return runScenario(await parseScenario(text), options).recording.result.cases[0]!.facts!
      .writeLatencyCause;
  };
  t.is(await findCause(file), undefined);
  const divided = file.replace("us-west-2: { clients: 0 }", "us-west-2: { clients: 2 }");
  t.regex((await findCause(divided))!, /one leader/);
  t.is(await findCause(divided.replace("strong", "eventual")), undefined);
});
