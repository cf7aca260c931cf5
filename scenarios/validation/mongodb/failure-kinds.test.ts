/** Tests that the kind of fault determines how a replica set and its drivers react. */

import test from "ava";
import { seconds } from "../../../sim/kernel/time.ts";
import { runScenario } from "../../engine/run.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { mongodb } from "../../systems/mongodb.ts";

/** Runs a scenario file with one fault. Times in the result are in seconds. */
async function runFile(fault: string, { seed = 1, rate = 10, duration = 50, more = "" } = {}) {
  const scenario = await parseScenario(
    `systems: [mongodb]\nworkload: { rate: ${rate}/s, reads: strong, items: 0 }\nduration: ${duration}s\nfaults: [${fault}]\n${more}`,
  );
  const { recording } = runScenario(scenario, { seed, mode: "fast", record: true });
  const { operations, result } = recording.cases[0]!;
  const requests = operations.filter(({ phase }) => phase === "load");
  return {
    requests,
    result,
    outage: result.measures.longestOutage!.value / 1_000,
    maxLatency: Math.max(...requests.map((each) => each.completed! - each.invoked)) / seconds(1),
    summary: {
      verdict: result.verdict,
      failed: requests.filter(({ outcome }) => outcome !== "ok").length,
      failovers: result.measures.failovers!.value,
    },
  };
}

const isBetween = (value: number, min: number, max: number) => value >= min && value <= max;
const healthy = { verdict: "holds", failed: 0, failovers: 0 };

/**
 * Each fault with the ranges of its outage and of its longest request. On real servers, the longest
 * request took 49 s when a crash lasted 44 s.
 */
const primaryFaults = [
  ["kill", [9.5, 11.7], [9.5, 11.7]],
  ["restart", [0, 0.5], [0, 0.5]],
  ["crash", [16.5, 24], [42.1, 50]],
  ["pause", [16.5, 24], [42.1, 50]],
  ["isolate", [16.5, 24], [42.1, 50]],
] as const;

for (const [kind, [minOutage, maxOutage], [minWait, maxWait]] of primaryFaults) {
  test(`${kind} of the primary stops writes for ${minOutage} to ${maxOutage} s`, async (t) => {
    const { summary, outage, maxLatency } = await runFile(`{ at: 3s, ${kind}: primary, for: 45s }`);
    t.deepEqual(summary, { ...healthy, failovers: 1 });
    t.true(isBetween(outage, minOutage, maxOutage), `${outage} s`);
    t.true(isBetween(maxLatency, minWait, maxWait), `${maxLatency} s`);
  });

  test(`${kind} of a secondary delays no request`, async (t) => {
    const fault = `{ at: 3s, ${kind}: secondary, for: 20s }`;
    const { summary, maxLatency } = await runFile(fault, { duration: 25 });
    t.deepEqual(summary, healthy);
    t.true(maxLatency < 0.1, `${maxLatency} s`);
  });
}

// Real servers did so until 34.6 and 35.0 s after a pause of the primary.
test("after a silent failover, writes complete only every 2 s until 35 s [slow]", async (t) => {
  const { requests } = await runFile("{ at: 0s, crash: primary, for: 40s }", { duration: 40 });
  const times = requests
    .filter(({ kind, outcome }) => kind === "put" && outcome === "ok")
    .map(({ completed }) => completed! / seconds(1))
    .filter((time) => time > 24 && time < 40)
    .sort((one, other) => one - other);
  const gaps = times.slice(1).map((end, index) => ({ end, length: end - times[index]! }));
  const stalls = gaps.filter(({ length }) => length > 1.5);
  t.true(stalls.length >= 4, `${stalls.length} stalls`);
  t.true(stalls.every(({ length }) => length < 2.1));
  t.true(isBetween(stalls.at(-1)!.end, 33, 35.5), `${stalls.at(-1)!.end} s`);
});

test("a silent failover waits for the sync source, and sometimes for a second heartbeat [slow]", async (t) => {
  const slowPhases = new Set<string>();
  for (let seed = 1; seed <= 12; seed += 1) {
    const fault = "{ at: 10s, isolate: primary, for: 60s }";
    const { summary, outage, result, requests } = await runFile(fault, { seed, duration: 90 });
    t.deepEqual(summary, { ...healthy, failovers: 1 });
    t.true(isBetween(outage, 16.5, 24), `seed ${seed}: ${outage} s`);
    const { causes } = result.facts!.outage!;
    const takeover = causes!.find(({ reason }) => reason === "takeover")!;
    slowPhases.add(takeover.until - takeover.from > seconds(5) ? "catch-up" : "replication");
    // A driver without a primary polls every 500 ms, and its next write then arrives within 10 ms.
    for (const { from, until } of causes!.filter(({ reason }) => reason === "retries")) {
      const { invoked } = requests.find(
        (each) => each.kind === "put" && each.invoked > from + seconds(0.5),
      )!;
      t.true(until < invoked + seconds(0.01), `seed ${seed}: clients do not cause the outage`);
    }
  }
  t.is(slowPhases.size, 2);
});

for (const fault of ["packet-loss: 1%, for: 10s", "isolate: primary, for: 200ms"]) {
  test(`${fault} only delays requests, by less than 1 s [slow]`, async (t) => {
    for (const [seed, rate] of [20, 50, 500].entries()) {
      const run = await runFile(`{ at: 1100ms, ${fault} }`, { seed, rate, duration: 12 });
      t.deepEqual(run.summary, healthy);
      t.true(isBetween(run.maxLatency, 0.02, 1), `${run.maxLatency} s`);
    }
  });
}

test("an 8 s partition ends without an election", async (t) => {
  const run = await runFile("{ at: 3s, isolate: primary, for: 8s }", { duration: 15 });
  t.deepEqual(run.summary, healthy);
  t.true(isBetween(run.outage, 7.5, 8.6), `${run.outage} s`);
});

test("a request that hangs beyond the end of the workload is still served", async (t) => {
  const run = await runFile("{ at: 3s, crash: primary, for: 25s }", { duration: 28 });
  t.deepEqual(run.summary, { ...healthy, failovers: 1 });
  t.true(run.maxLatency > 24);
});

test("a driver on the minority side fails requests once server selection times out [slow]", async (t) => {
  const fault = "{ at: 3s, partition: [[a], [b, c]], for: 60s }";
  const { requests, summary } = await runFile(fault, { duration: 75 });
  t.is(summary.verdict, "holds");
  const errors = new Set(requests.map(({ error }) => error));
  t.deepEqual(errors, new Set([undefined, "primary-stepped-down", "no-primary"]));
  for (const { error, invoked, completed } of requests) {
    if (error === "no-primary") t.true(completed! - invoked >= seconds(30));
    if (invoked > seconds(63)) t.is(error, undefined);
  }
});

for (const [entry, more] of [
  ["driver-b", ""],
  ["router-b", "settings: { shards: 1 }"],
]) {
  test(`killing ${entry} fails its clients' requests at once, and pausing it delays them [check]`, async (t) => {
    const run = (kind: string) =>
      runFile(`{ at: 3s, ${kind}: ${entry}, for: 3s }`, { duration: 8, more });
    const [killed, paused] = [await run("kill"), await run("pause")];
    t.true(killed.summary.failed > 0 && killed.maxLatency < 0.6);
    t.deepEqual(paused.summary, healthy);
    t.true(paused.maxLatency > 2);
  });
}

test("a router retries the requests that hang on a silent primary [slow]", async (t) => {
  const more = "settings: { shards: 1 }";
  const run = await runFile("{ at: 3s, pause: storage-a-1, for: 45s }", { more });
  t.deepEqual(run.summary, { ...healthy, failovers: 1 });
  t.true(isBetween(run.maxLatency, 30, 42.1), `${run.maxLatency} s`);
});

test("an orderly shutdown flushes the journal, and a kill does not", async (t) => {
  const more =
    "settings: { writeConcern: 'w:1', journalCommitInterval: 5s, shutdownTimeout: 1ms }\ntopology: { zones: [a] }";
  const countLost = async (kind: string) => {
    const run = await runFile(`{ at: 3s, ${kind}: primary, for: 1s }`, { duration: 4, more });
    return run.result.measures.lost!.value;
  };
  t.is(await countLost("restart"), 0);
  t.true((await countLost("kill")) > 0);
});

test("silentFailures is accepted and reported as unused", (t) => {
  const { settings } = mongodb().with({ silentFailures: "on" });
  t.regex(settings.find(({ name }) => name === "silentFailures")!.unused!, /the fault determines/);
});
