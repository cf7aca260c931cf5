import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

async function run(text: string, mode: "fast" | "check" = "fast") {
  const scenario = await parseScenario(`systems: [dynamodb]\n${text}`);
  const { recording } = runScenario(scenario, { seed: 1, mode, record: true });
  const { result, operations } = recording.cases[0]!;
  return {
    result,
    verdict: recording.result.verdict,
    served: result.measures.requestsServed!.value,
    expired: operations.filter(({ error }) => error === "connection-pool-timeout"),
    operations,
  };
}

const spike = (sdk: string) => `client: { sdk: ${sdk} }
table: { wcu: 10, rcu: 10 }
workload: { rate: "30/s:10s,0/s:70s", writes: 100%, keys: 1000, clients: 1 }
duration: 80s
expect: { metrics: { requestsServed: { min: 95% } } }`;

// Against a mock that admits 10 writes per second, SDK 2.59.7 served 37%, and 2.57.8 served all.
test("the current SDK serves about a third of a spike, and version 2.57 all of it [slow]", async (t) => {
  const [current, earlier] = [await run(spike("java")), await run(spike("java-2.57"))];
  t.true(current.served >= 0.3 && current.served <= 0.45, `${current.served}`);
  t.is(current.verdict, "broken");
  t.deepEqual(current.result.facts!.sdkVersions, ["the AWS SDK for Java 2.58.0 and later"]);
  t.like(earlier, { served: 1, verdict: "holds" });
  t.deepEqual(earlier.result.facts!.sdkVersions, ["the AWS SDK for Java 2.x up to 2.57"]);
});

/** The only connection waits for 13 s. */
const busyPool = (client: string) => `client: { ${client}, maxConnections: 1 }
workload: { rate: 20/s, writes: 100%, clients: 1 }
faults: [{ at: 1s, pause: [balancer-a, balancer-b, balancer-c], for: 13s }]
duration: 16s`;

test("an attempt fails after 10 s without a connection, and is retried within the quota [slow]", async (t) => {
  const { expired, operations, served, verdict } = await run(busyPool("sdk: java"), "check");
  t.true(expired.length > 40, `${expired.length} attempts`);
  for (const { outcome, invoked, completed } of expired)
    t.deepEqual([outcome, completed! - invoked], ["fail", seconds(10)]);
  // The quota of 500 tokens covers 35 retries of 14 each.
  t.is(operations.filter(({ attempt }) => attempt > 0).length, 35);
  t.true(served < 1);
  t.is(verdict, "holds");
});

test("an SDK without that limit keeps waiting [slow]", async (t) => {
  for (const text of [
    busyPool("sdk: java, connectionAcquisitionTimeout: 0s"),
    busyPool("sdk: javascript"),
  ])
    t.like(await run(text), { served: 1, expired: [] });
});

test("waiting for the adaptive rate limiter is not waiting for a connection [slow]", async (t) => {
  const { expired, operations } = await run(`client:
  { sdk: java, adaptiveRetryMode: on, connectionAcquisitionTimeout: 500ms }
table: { wcu: 5, rcu: 5 }
workload: { rate: "30/s:4s,0/s:30s", writes: 100%, clients: 1 }
duration: 34s`);
  t.true(operations.some(({ invoked, completed }) => completed! - invoked > seconds(2)));
  t.deepEqual(expired, []);
});

test("a result names no SDK unless one was chosen", async (t) => {
  t.is((await run("workload: { rate: 5/s }\nduration: 1s")).result.facts!.sdkVersions, undefined);
});
