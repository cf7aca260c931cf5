import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

async function run(text: string, mode: "fast" | "check" = "fast") {
  const scenario = await parseScenario(`systems: [dynamodb]
topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }
${text}`);
  const { result, operations } = runScenario(scenario, { seed: 1, mode, record: true }).recording
    .cases[0]!;
  const abandoned = operations.filter(({ error }) => error === "connection-timeout");
  return { result, operations, abandoned, outage: result.measures.longestOutage!.value / 1_000 };
}

const lostBalancer = `settings: { client.sdk: javascript }
workload: { rate: [25/s:6s, 1/s], writes: 100%, keys: 100 }
faults: [{ at: 2s, crash: balancer-a, for: 300s }]
duration: 310s`;

const withJava = (fault: string, workload = "") => `settings: { client.sdk: java }
workload: { rate: 20/s, writes: 100%, keys: 100${workload} }
faults: [{ at: 1s, ${fault}, for: 5s }]
duration: 7s`;

test("a JavaScript client frees its pool when Linux abandons the new connections [slow]", async (t) => {
  const { outage, abandoned } = await run(lostBalancer);
  t.true(outage > 125 && outage < 135, `${outage} s`);
  t.true(abandoned.length >= 45 && abandoned.length < 50, `${abandoned.length} attempts`);
});

test("Java abandons a new connection after 2 s, but keeps waiting on an open one [slow]", async (t) => {
  const { operations, abandoned, result } = await run(withJava("crash: balancer-a"), "check");
  t.true(abandoned.length > 10);
  t.true(abandoned.every(({ outcome }) => outcome === "fail"));
  t.is(Math.min(...abandoned.map(({ invoked, completed }) => completed! - invoked)), seconds(2));
  t.true(operations.some(({ invoked, completed }) => completed! - invoked > seconds(4)));
  t.is(result.verdict, "holds");
});

test("a batch has the connection timeout too [slow]", async (t) => {
  const { abandoned } = await run(withJava("crash: balancer-a", ", batch: 5"));
  t.true(abandoned.length > 10);
});

test("a hung server accepts connections, so they do not time out [slow]", async (t) => {
  const { abandoned, outage } = await run(withJava("pause: balancer-a"));
  t.deepEqual(abandoned, []);
  t.true(outage > 2);
});
