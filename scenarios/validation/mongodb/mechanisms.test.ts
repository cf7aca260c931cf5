/** Tests the mechanisms that decided the outages and losses of real replica sets. */

import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const localWrites = "mongodb:w:1+local";

/** Runs the workload of the measurements. The outage is in seconds. */
async function runFaults(faults: readonly object[], settings = {}, system = "mongodb") {
  const file = {
    systems: [{ system, settings: { firstLeader: "a", ...settings } }],
    topology: { zones: { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 1 } } },
    workload: { rate: "10/s", writes: 1, keys: 100_000 },
    faults,
    duration: "45s",
  };
  const { verdict, measures } = simulate(await parseScenario(JSON.stringify(file)), { seed: 2 })
    .cases[0]!;
  return {
    verdict,
    outage: measures.longestOutage!.value / 1_000,
    lost: measures.lost!.value,
    failovers: measures.failovers!.value,
  };
}

const isNear = (seconds: number, real: number) => Math.abs(seconds - real) <= 0.25 * real;
const isolation = [{ at: "10s", isolate: "primary", for: "30s" }];
const shortTimeout = { electionTimeoutMillis: 3_000 };

test("a short election timeout also shortens catch-up", async (t) => {
  const run = await runFaults(isolation, shortTimeout, localWrites);
  t.like(run, { verdict: "holds", failovers: 1 });
  // Real outages: 7.0 and 7.6 s.
  t.true(isNear(run.outage, 7.3), `${run.outage} s`);
});

for (const [entry, shards] of [
  ["driver", 0],
  ["router", 1],
] as const) {
  test(`a paused primary receives only the writes on a ${entry}'s idle connections`, async (t) => {
    const pause = { at: "10s", pause: "storage-a-1", for: "25s" };
    const run = await runFaults([pause], { shards }, localWrites);
    t.like(run, { verdict: "holds", failovers: 1 });
    // Real servers lost 0 and 1 of the more than 100 writes that waited for the old primary.
    t.true(run.lost <= 4, `${run.lost} lost`);
  });
}

test("an oplog stream with data in flight waits for its backoff and the fetcher's timeout [slow]", async (t) => {
  const partition = [["storage-a-1"], ["storage-b-1", "storage-c-1"]];
  const partitionAt = (at: string) => ({ at, partition, for: "4s" });
  // The first retransmission after the partition is the fifth, 6.2 s after the loss.
  const once = await runFaults([partitionAt("10s")]);
  t.true(once.outage > 6.2 && once.outage < 6.6, `${once.outage} s`);
  // The second partition drops that one too. The fetcher times out after 10 s and reconnects.
  const flapping = await runFaults([partitionAt("10s"), partitionAt("16s")]);
  t.like(flapping, { verdict: "holds", failovers: 0 });
  t.true(flapping.outage > 9.9 && flapping.outage < 12.6, `${flapping.outage} s`);
});

test("an idle oplog stream resumes with the retransmission of its keepalive", async (t) => {
  const { outage } = await runFaults([{ at: "10s", isolate: "primary", for: "7s" }]);
  // Real outages: 8.2 to 8.3 s. The keepalive is lost at 5 s and gets through 3 s later.
  t.true(outage > 7.5 && outage < 8.5, `${outage} s`);
});

test("a partial partition causes a failover only if it cuts off a chain [slow]", async (t) => {
  const faults = [{ at: "10s", partition: ["storage-a-1", "storage-b-1"], for: "30s" }];
  const direct = await runFaults(faults);
  t.true(direct.failovers === 0 && direct.outage < 0.5, `${direct.outage} s`);
  const chained = await runFaults(faults, { startsChained: true });
  t.like(chained, { verdict: "holds", failovers: 1 });
  // Real outage: 12.8 s. Catch-up takes 10 s more if the last heartbeat has already failed.
  t.true(isNear(chained.outage, 12.8) || isNear(chained.outage, 22.8), `${chained.outage} s`);
});

test("a chained secondary need not change its source in a failover [slow]", async (t) => {
  const direct = await runFaults(isolation, shortTimeout);
  const chained = await runFaults(isolation, { ...shortTimeout, startsChained: true });
  // Real outages: 19.0 s in a new replica set, and 7.5 to 7.8 s with a chain.
  t.true(isNear(direct.outage, 19), `${direct.outage} s`);
  t.true(isNear(chained.outage, 7.6), `${chained.outage} s`);
});

test("a chain outlasts the fault that formed it [slow]", async (t) => {
  const faults = [
    { at: "1s", partition: ["storage-a-1", "storage-c-1"], for: "20s" },
    { at: "30s", partition: ["storage-a-1", "storage-b-1"], for: "15s" },
  ];
  t.like(await runFaults(faults), { verdict: "holds", failovers: 1 });
  t.like(await runFaults(faults, { chaining: false }), { verdict: "holds", failovers: 0 });
});

test("a primary does not hand over to a member in its step-down period [slow]", async (t) => {
  const run = await runFaults(["10s", "25s"].map((at) => ({ at, "step-down": "primary" })));
  t.like(run, { verdict: "holds", failovers: 2 });
  t.true(run.outage < 0.5, `${run.outage} s`);
});

test("startsChained is rejected if no chain is possible", async (t) => {
  for (const settings of [{ chaining: false }, { arbiters: "c" }]) {
    await t.throwsAsync(runFaults([], { startsChained: true, ...settings }), {
      message: /startsChained needs chaining and at least three data-bearing members/,
    });
  }
});
