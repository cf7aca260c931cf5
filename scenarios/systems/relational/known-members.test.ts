import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

const progressCheck = "progress-during-faults";
const patroniTimers = 'synchronous_mode: "off", ttl: 20, loop_wait: 5, retry_timeout: 5';

async function run(
  faults: readonly string[],
  duration: string,
  { settings = patroniTimers, rate = 2, keys = 100_000, seed = 1, expected = "" } = {},
) {
  const scenario = await parseScenario(`
    systems: [postgres]
    settings: { ${settings} }
    topology: { zones: { a: { clients: 0 }, b: { clients: 1 }, c: { clients: 0 } }, leader: a }
    workload: { rate: ${rate}/s, writes: 100%, keys: ${keys} }
    faults: [${faults.map((fault) => `{ ${fault} }`).join(", ")}]
    ${expected && `expect: { holds: [${expected}] }`}
    duration: ${duration}`);
  const { verdict, facts, measures, properties } = simulate(scenario, { seed }).cases[0]!;
  const hasLostWrites = facts!.writes.losses.length > 0;
  const progress = properties.find(({ name }) => name === progressCheck);
  return { verdict, hasLostWrites, progress, outage: measures.longestOutage!.value / 1_000 };
}

const loseEtcd = (at: string, length: string, servers = "storage-b-1, storage-c-1") =>
  `at: ${at}, partition: [[${servers}], lock-servers], for: ${length}`;

const withoutLoss = { verdict: "holds", hasLostWrites: false };
const withLoss = { verdict: "holds", hasLostWrites: true };

test("a former primary yields to the members that it remembers, although they have lost etcd [slow]", async (t) => {
  const faults = ["at: 2s, isolate: storage-a-1, for: 110s", loseEtcd("70s", "90s")];
  const settings = 'synchronous_mode: "off"';
  for (const keys of [1_000, 100_000]) {
    const result = await run(faults, "170s", { settings, keys });
    t.like(result, withoutLoss);
    // Writes stop when the second primary demotes itself, and resume when etcd is reachable.
    t.true(result.outage > 69 && result.outage < 82, `${result.outage} s`);
  }
});

test("a restarted Patroni does not know the members whose keys have expired [slow]", async (t) => {
  for (const fault of ["restart: storage-a-1", "crash: storage-a-1", "outage: a"])
    t.like(await run([`at: 2s, ${fault}, for: 68s`, loseEtcd("40s", "60s")], "110s"), withLoss);
});

test("Patroni remembers its members through a pause, and through a kill of its server [slow]", async (t) => {
  const pause = ["at: 2s, pause: storage-a-1, for: 68s", loseEtcd("40s", "60s")];
  t.like(await run(pause, "110s"), withoutLoss);
  const kill = ["at: 2s, isolate: storage-a-1, for: 68s", "at: 65s, kill: storage-a-1, for: 1s"];
  t.like(await run([...kill, loseEtcd("40s", "60s")], "110s"), withoutLoss);
});

test("a restarted Patroni learns the members that etcd still lists [slow]", async (t) => {
  const faults = ["at: 2s, restart: storage-a-1, for: 43s", loseEtcd("40s", "60s")];
  t.like(await run(faults, "110s"), withoutLoss);
});

test("a candidate forgets a member whose key expired while there was a leader [slow]", async (t) => {
  const failOver = (lossOfEtcd: string) => [
    loseEtcd(lossOfEtcd, "60s", "storage-c-1"),
    "at: 30s, partition: [storage-a-1, storage-b-1], for: 10s",
    "at: 35s, crash: storage-a-1, for: 70s",
  ];
  t.like(await run(failOver("2s"), "110s"), withLoss);
  t.like(await run(failOver("35s"), "110s"), withoutLoss);
});

test("a healthy quorum owes no progress only while it yields to a remembered member [slow]", async (t) => {
  const checkProgress = async (fault: string) => {
    const faults = [`at: 2s, ${fault}: storage-a-1, for: 68s`, loseEtcd("40s", "400s")];
    return (await run(faults, "450s", { rate: 1, expected: progressCheck })).progress;
  };
  t.like(await checkProgress("isolate"), {
    verdict: "unknown",
    reason:
      "every eligible standby yields to a server that is ahead but outside the healthy quorum",
  });
  t.like(await checkProgress("restart"), { verdict: "holds" });
});

test("a busy primary that loses etcd sends the rest of its log, so that a standby takes over [slow]", async (t) => {
  const settings =
    'synchronous_mode: "off", leaderLockTtl: 600ms, leaderLockRenewalInterval: 200ms, retryTimeout: 200ms';
  const faults = [
    "at: 200ms, slow-disk: storage-a-1, factor: 20, for: 3s",
    loseEtcd("200ms", "3s", "storage-a-1"),
  ];
  for (const seed of [1, 2, 3]) {
    const result = await run(faults, "3500ms", { settings, rate: 200, seed });
    t.like(result, withoutLoss);
    t.true(result.outage < 1.5, `${result.outage} s`);
  }
});

// The outage of real servers was 64.5 s.
test("a primary that loses its synchronous standby waits until the connection times out [slow]", async (t) => {
  const faults = ["at: 10s, partition: [primary, standby], for: 90s"];
  const result = await run(faults, "110s", { settings: 'synchronous_mode: "on"' });
  t.like(result, withoutLoss);
  t.true(result.outage > 60 && result.outage < 71, `${result.outage} s`);
});
