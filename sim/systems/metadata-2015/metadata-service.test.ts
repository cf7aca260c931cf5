import test from "ava";
import { networkPartition } from "../../faults/cut.ts";
import { ms, seconds, toSeconds } from "../../kernel/time.ts";
import { computeListTime, computePushTime } from "./costs.ts";
import { countMark, runFleet, statesOf } from "./fleet.test-helper.ts";
import { metadataService } from "./metadata-service.ts";
import type { Config } from "./settings.ts";
import { configure } from "./settings.ts";

/** Returns the fraction of the service's capacity that a healthy fleet uses. */
function computeSteadyStateLoad(config: Config, servers: number): number {
  const { constantWork, pushInterval, renewalInterval, metadataCores } = config;
  const work = constantWork ? computePushTime(config) : computeListTime(config);
  const interval = constantWork ? pushInterval : renewalInterval;
  return (servers * toSeconds(work)) / (toSeconds(interval) * metadataCores);
}

const apart = (from: number, until: number) =>
  networkPartition({ groups: [["metadata"], ["a"]], from: seconds(from), until: seconds(until) });

test("the defaults load the service to 60%, and to a fifth of that without indexes", (t) => {
  t.is(computeListTime(configure()), ms(200));
  t.is(computeSteadyStateLoad(configure(), 120).toFixed(3), "0.600");
  t.is(computeSteadyStateLoad(configure({ indexesPerTable: 0 }), 120).toFixed(3), "0.120");
});

test("a push costs the same regardless of list length", (t) => {
  t.is(computePushTime(configure()), ms(20));
  t.is(computePushTime(configure({ indexesPerTable: 0 })), ms(20));
  t.is(computeSteadyStateLoad(configure({ constantWork: true }), 120).toFixed(3), "0.150");
});

test("one core serves three requests sequentially, each taking the time to build its list", (t) => {
  // Servers that lose their connection together send requests together, and wait 200, 400 and 600
  // ms.
  const config = { metadataCores: 1, renewalInterval: seconds(100), membershipLease: seconds(100) };
  const faults = [apart(20, 20.9)];
  const simulation = runFleet(seconds(24), { servers: 3, config, faults });
  t.is(countMark(simulation, "connection-lost"), 3);
  const ends = statesOf(simulation).map(({ leaseEnd }) => leaseEnd);
  t.is(new Set(ends).size, 1, "asked at the same instant");
  const service = simulation.world.instancesOf(metadataService)[0]!.state;
  const granted = service.entries.map(({ grantedUntil }) => grantedUntil);
  t.deepEqual(granted, [201, 401, 601].map((wait) => ends[0]! + ms(wait)) as typeof granted);
});

test("a disruption that affects all servers permanently overloads a service with no headroom", (t) => {
  const storm = { servers: 30, config: { metadataCores: 1 }, faults: [apart(20, 22)] };
  const simulation = runFleet(seconds(120), storm);
  t.true(statesOf(simulation).every(({ serving }) => !serving));
  const faultFree = runFleet(seconds(120), { ...storm, faults: [] });
  t.true(
    statesOf(faultFree).every(({ serving }) => serving),
    "no disruption, no storm",
  );
});

test("with constant work, no server leaves service during a disruption", (t) => {
  const config = { metadataCores: 1, constantWork: true };
  const options = { servers: 30, config, faults: [apart(20, 22)], mode: "check" as const };
  const simulation = runFleet(seconds(60), options);
  t.is(countMark(simulation, "left-service"), 0);
  const { ordered } = simulation.world.instancesOf(metadataService)[0]!.state;
  // 30 pushes of 20 ms in 4 s is 7 or 8 per second.
  for (const work of ordered.slice(1, 59))
    t.true(work === ms(140) || work === ms(160), `${work} µs`);
  for (const { requestCount, version } of statesOf(simulation)) {
    t.is(requestCount, 0);
    t.is(version, 2, "changes at 20 and 40 s; the one at 60 s is on its way");
  }
});

test("a server that missed many changes catches up one push at a time and has no lease until the last", (t) => {
  // With ten changes per second and 60 slots per 4 s, a 20 s outage takes at least four pushes to
  // catch up.
  const config = { constantWork: true, membershipChangeInterval: ms(100), changesPerPush: 60 };
  const faults = [apart(10, 30)];
  const before = runFleet(ms(36_000), { servers: 1, config, faults });
  t.false(statesOf(before)[0]!.serving);
  const after = runFleet(seconds(150), { servers: 1, config, faults });
  t.true(statesOf(after)[0]!.serving);
});
