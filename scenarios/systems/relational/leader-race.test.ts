import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

async function runSeeds(count: number, text: string, mode = "off") {
  const scenario = await parseScenario(`
    systems: [postgres]
    settings: { synchronous_mode: "${mode}" }
    workload: { rate: 4/s, writes: 100%, keys: 1G }
    ${text}`);
  return Array.from({ length: count }, (_, index) => {
    const { verdict, facts, measures } = simulate(scenario, { seed: index + 1 }).cases[0]!;
    const lost = facts!.writes.losses.reduce((sum, { count }) => sum + count, 0);
    return { verdict, lost, outage: measures.longestOutage!.value / 1_000 };
  });
}

const twoSites = "topology: { dataCenters: { east: 1, west: 1 }, roundTrip: 20ms }";

test("after a partition, a stale standby yields to the former primary [slow]", async (t) => {
  const file = `${twoSites}
    faults:
      - { at: 5s, partition: [east, west], until: 155s }
      - { at: 65s, crash: lock-east-1, until: 175s }
    duration: 200s`;
  for (const run of await runSeeds(4, file)) t.like(run, { verdict: "holds", lost: 0 });
});

const crashBoth = (staleReturnsAt: string) => `${twoSites}
    faults:
      - { at: 5s, crash: storage-east-1, until: ${staleReturnsAt} }
      - { at: 60s, crash: storage-west-1, until: 100s }
    duration: 115s`;

// Real Patroni lost writes in one of three trials. The other two had outages of 42 and 43 s.
test("two former primaries that return together race for the lock [slow]", async (t) => {
  const runs = await runSeeds(6, crashBoth("100s"));
  t.true(runs.some(({ lost }) => lost > 0) && runs.some(({ lost }) => lost === 0));
  for (const { verdict, lost, outage } of runs) {
    t.is(verdict, "holds");
    t.true(lost > 0 || (outage > 39 && outage < 45), `${outage} s`);
  }
});

test("in synchronous mode, a stale former primary loses the race even if it returns first [slow]", async (t) => {
  for (const run of await runSeeds(2, crashBoth("95s"), "on"))
    t.like(run, { verdict: "holds", lost: 0 });
});

test("a restarted standby takes an expired lock without waiting for another ttl", async (t) => {
  const file = `${twoSites}
    faults:
      - { at: 5s, crash: storage-east-1, until: 85s }
      - { at: 6s, crash: storage-west-1, until: 45s }
    duration: 90s`;
  for (const { outage } of await runSeeds(1, file)) t.true(outage < 46, `${outage} s`);
});

// Real outages were 11.0, 12.7 and 15.8 s. The phase of the loop decides when the primary demotes.
test("writes resume as soon as a paused etcd does, although all servers race at once [slow]", async (t) => {
  const file = `topology: { zones: { a: { clients: 0 }, b: { clients: 0 }, c: { clients: 1 } } }
    faults: [{ at: 10s, pause: [lock-a-1, lock-b-1], for: 30s }]
    duration: 55s`;
  // The third member answers the primary's read, which delays its demotion by up to 6.7 s.
  for (const { outage } of await runSeeds(12, file, "on"))
    t.true(outage > 9 - 6.7 && outage < 22, `${outage} s`);
});

test("the primary demotes itself only if a majority of etcd's disks stall [slow]", async (t) => {
  const measureOutage = async (target: string, factor: number) => {
    const file = `faults: [{ at: 5s, slow-disk: ${target}, factor: ${factor}, for: 40s }]
    duration: 50s`;
    return (await runSeeds(1, file))[0]!.outage;
  };
  t.true((await measureOutage("lock-servers", 1e6)) > 20);
  t.true((await measureOutage("lock-servers", 1e3)) < 1);
  t.true((await measureOutage("lock-a-1", 1e6)) < 1);
});

const oneClient =
  "topology: { zones: { a: { clients: 1 }, b: { clients: 0 }, c: { clients: 0 } } }";

test("a paused primary retakes a free lock without waiting for silent standbys [slow]", async (t) => {
  const scenario = await parseScenario(`
    systems: [postgres]
    settings: { synchronous_mode: "off" }
    ${oneClient}
    workload: { rate: 10/s, writes: 100%, keys: 100 }
    faults:
      - { at: 2s, crash: [storage-b-1, storage-c-1], for: 48s }
      - { at: 5s, pause: storage-a-1, for: 40s }
    duration: 50s`);
  const { measures } = simulate(scenario, { seed: 1 }).cases[0]!;
  t.is(Math.round(measures.longestOutage!.value / 1_000), 40);
});

test("a paused primary does not retake the lock after a successor has lost it too [slow]", async (t) => {
  const file = `${oneClient}
    faults:
      - { at: 5s, pause: storage-a-1, until: 100s }
      - { at: 55s, pause: [storage-b-1, storage-c-1], until: 101s }
    duration: 110s`;
  for (const run of await runSeeds(3, file)) t.like(run, { verdict: "holds", lost: 0 });
});

test("connection resets do not multiply a candidate's requests for votes [slow]", async (t) => {
  const scenario = await parseScenario(`
    systems: postgres:on
    topology: { zones: { a: 2, b: 2, c: 1 } }
    workload: { rate: 2 }
    faults:
      - { at: 1s, crash: leader }
      - { at: 1s, connection-reset: 50%, for: 50s }
    duration: 60s`);
  const options = { seed: 1, maxEvents: 100_000 };
  t.is(simulate(scenario, options).verdict, "holds");
});
