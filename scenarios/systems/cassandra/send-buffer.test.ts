import test from "ava";
import { describeOutcome, formatHeadline } from "../../../properties/outcome/outcome.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const file = `systems: ["cassandra:QUORUM"]
settings: { tokenAware: off }
workload: { rate: 60/s, writes: 100%, itemBytes: 900B, keys: 100 }
faults: [{ at: 2s, crash: storage-a-1, for: 90s }]
duration: 92s`;

async function run(changes: Record<string, string>, text = file) {
  const options = { seed: 1, mode: "fast", record: false, settings: changes } as const;
  const { result } = runScenario(await parseScenario(text), options).recording;
  return formatHeadline(describeOutcome(result));
}

test("a run names the send buffer that kept the driver on a silent node [slow]", async (t) => {
  t.regex(await run({}), /32\.6\s% of requests failed \(a full send buffer .* is assumed/);
});

test("with the larger buffer of EC2, a heartbeat closes the connection [slow]", async (t) => {
  t.regex(await run({ sendBufferBytes: "479679" }), /^12\.7\s% of requests failed;/);
});

test("a full buffer is not the cause of timeouts that precede the blocked heartbeat [slow]", async (t) => {
  const text = `systems: [cassandra:LOCAL_QUORUM]
workload: { rate: 150/s, writes: 90%, itemBytes: 4KB, keys: 5000 }
faults: [{ at: 5s, crash: storage-b }]
duration: 60s`;
  t.regex(await run({ sendBufferBytes: "4096" }, text), /^[\d.]+\s% of requests failed;/);
});

test("a full buffer is not the cause if no coordinator could reach a quorum", async (t) => {
  t.regex(await run({ replicationFactor: "2" }), /% of requests failed;/);
});
