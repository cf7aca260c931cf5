import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";

/** Injects a fault from 2 s to 22 s, and returns the seconds in which failed attempts began. */
async function listFailureTimes(fault: string, more = "", workload = "") {
  const [run] = await runEachSystem(`systems: [dynamodb]
workload: { rate: 20/s, writes: 100%${workload} }
faults: [{ at: 2s, for: 20s, ${fault} }]
duration: 25s
${more}`);
  const failed = run!.attempts.filter(({ outcome }) => outcome !== "ok");
  return { ...run!, times: failed.map(({ invoked }) => invoked / 1e6) };
}

for (const kind of ["crash", "pause", "isolate"]) {
  for (const machine of ["balancer-a", "router-a"]) {
    test(`clients recover within seconds from ${kind}: ${machine} [check]`, async (t) => {
      const { times, failures, metric } = await listFailureTimes(
        `${kind}: ${machine}`,
        "client: { timeout: 1s }",
      );
      t.deepEqual(failures, []);
      t.true(times.length > 0 && times.at(-1)! < 7, String(times.at(-1)));
      t.true(metric("longestOutage") < 5_000);
    });
  }
}

test("clients leave a load balancer that refuses them or reaches no router [slow]", async (t) => {
  for (const fault of ["kill: balancer-a", "partition: [balancer-a, routers]"]) {
    const { times } = await listFailureTimes(fault, "", ", batch: 2");
    t.true(times.length > 0 && times.at(-1)! < 12, `${fault}: ${times.at(-1)}`);
  }
});

const layouts = {
  "a site without nodes":
    "topology: { regions: { east: { clients: 0 }, west: { clients: 0 }, app: { nodes: 0 } } }",
  "a strongly consistent table":
    "table: { regions: [east, west, north], consistency: strong, allRegions: false }",
};

for (const [name, layout] of Object.entries(layouts)) {
  for (const group of ["load-balancers", "routers"]) {
    test(`a crash of a Region's ${group} stops the clients of ${name} [check]`, async (t) => {
      const { metric } = await listFailureTimes(`crash: ${group}:east`, layout);
      t.true(metric("longestOutage") > 19_000);
    });
  }
}

test("a site without nodes does not depend on another Region's load balancers [slow]", async (t) => {
  const layout = layouts["a site without nodes"];
  t.deepEqual((await listFailureTimes("crash: load-balancers:west", layout)).times, []);
});
