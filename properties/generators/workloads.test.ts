import test from "ava";
import * as fc from "fast-check";
import { scriptedWorkload } from "../../sim/client/workload/scripted-workload.ts";
import type { RecordedWorkload } from "../../sim/client/workload/workload.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { findCounterexample } from "./counterexample.test-helper.ts";
import { singleItemClasses } from "./operations.ts";
import { randomWorkloads, scriptedWorkloads } from "./workloads.ts";

const written = scriptedWorkloads({ clients: 3, duration: seconds(2), maxRequests: 40 });
const loads = await fc.sample(written, { numRuns: 100, seed: 1 });
const callsOf = ({ arrivals }: RecordedWorkload) => arrivals.log.calls ?? [];

test("requests are sorted by time, arrive within the duration and come from existing clients", (t) => {
  for (const { arrivals } of loads) {
    const { times, clients, calls = [] } = arrivals.log;
    t.is(times.length, calls.length);
    t.true(times.length <= 40);
    t.true(times.every((time, index) => time >= (times[index - 1] ?? 0) && time < seconds(2)));
    t.true(clients.every((client) => client >= 0 && client < 3));
  }
  t.true(loads.some((load) => callsOf(load).length > 30));
});

test("each operation class is absent from many workloads and present in many others", (t) => {
  for (const kind of ["get", "delete", "update"]) {
    const share = loads.filter((load) => callsOf(load).some((call) => call.kind === kind)).length;
    t.true(share > 20 && share < 95, `${kind} in ${share} of 100`);
  }
});

test("requests often arrive close enough together to overlap", (t) => {
  const close = loads.flatMap(({ arrivals: { log } }) =>
    log.times.filter((time, index) => index > 0 && time - log.times[index - 1]! < 2_000),
  );
  t.true(close.length > 200, `${close.length} within 2 ms of the one before`);
});

test("a failure that needs one delete shrinks to that delete at time zero", async (t) => {
  const load = await findCounterexample(
    written,
    (load) => callsOf(load).every(({ kind }) => kind !== "delete"),
    { seed: 1, numRuns: 200 },
  );
  t.deepEqual(load.arrivals.log.times, [0]);
  t.is(callsOf(load)[0]?.kind, "delete");
});

test("explicit requests may be given in any order", (t) => {
  const [later, sooner] = [7, 3].map((at) => ({
    at,
    client: 0,
    call: { kind: "delete", key: `key-${at}`, bytes: 5, condition: undefined } as const,
  }));
  const { log } = scriptedWorkload([later!, sooner!]).arrivals;
  t.deepEqual(log.times, [3, 7]);
  t.deepEqual(log.calls, [sooner!.call, later!.call]);
});

test("drawn workloads mix a subset of the classes at a rate within the bounds", async (t) => {
  const drawn = await fc.sample(randomWorkloads({ perSecond: { min: 5, max: 9 } }), {
    numRuns: 60,
    seed: 1,
  });
  for (const { mix, arrivals } of drawn) {
    t.true(singleItemClasses.some((kind) => mix[kind] > 0));
    t.true(arrivals.kind === "open" && arrivals.perSecond >= 5 && arrivals.perSecond <= 9);
  }
  t.true(drawn.some(({ mix }) => mix.get === 0) && drawn.some(({ mix }) => mix.get > 0));
});

test("rejects a workload without clients", (t) => {
  t.throws(() => scriptedWorkloads({ clients: 0, duration: seconds(1) }), {
    message: "expected at least 1 client, got 0",
  });
});
