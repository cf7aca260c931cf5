import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { clockJump } from "../../../sim/faults/clock-jump.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { kill } from "../../../sim/faults/kill.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { restart } from "../../../sim/faults/restart.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import {
  between,
  createWorkload,
  listFailures,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { cassandra } from "../cassandra.ts";
import { runWithHistory } from "../history-run.test-helper.ts";

const nodes = ["storage-a-1", "storage-b-1", "storage-c-1"];
const machine = "storage-b-1";
const manyKeys = { keys: uniformKeys({ keys: 300 }) };
const atOne = { writeConsistency: "ONE", strongReadLevel: "ONE" } as const;

function run(
  faults: readonly FaultSpec[],
  length: number,
  {
    seed = 1,
    perSecond = 20,
    ...config
  }: Partial<Config> & { seed?: number; perSecond?: number } = {},
  workload = createWorkload({ get: 1, put: 1 }, manyKeys, perSecond),
) {
  const system = cassandra({ writeConsistency: "QUORUM", clockError: ms(0), ...config });
  const { operations, result } = runWithHistory(
    { system, workload, faults, duration: seconds(length) },
    seed,
  );
  const failures = listFailures(result);
  if (failures.length > 0) throw new Error(`failed checks: ${failures.join(", ")}`);
  const load = operations.filter(({ phase }) => phase === "load");
  return { result, operations, load, failed: load.filter(({ outcome }) => outcome !== "ok") };
}

const listErrors = (failed: readonly Operation[]) => [...new Set(failed.map(({ error }) => error))];

for (const [situation, fault] of [
  ["1% packet loss", packetLoss({ share: 0.01, ...between(500, 9_500) })],
  [
    "a 200 ms partition",
    networkPartition({ groups: [["a"], ["b", "c"]], ...between(5_100, 5_300) }),
  ],
] as const) {
  test(`Cassandra only delays requests during ${situation} [slow]`, (t) => {
    for (const seed of [1, 2, 3]) {
      const { load, failed } = run([fault], 10, { seed, perSecond: 50 });
      t.deepEqual(failed, []);
      const slowest = Math.max(...load.map(({ invoked, completed }) => completed! - invoked));
      t.true(slowest > ms(50) && slowest < seconds(1), `${slowest}`);
    }
  });
}

/** Stops all replicas at once, and returns how long before that each lost write was acknowledged. */
function listLostWriteAges(stop: typeof kill | typeof crash | typeof restart, seed: number) {
  const workload = scriptedWorkload(
    Array.from({ length: 100 }, (_, index) => ({
      at: ms(10 * index),
      client: 0,
      call: { kind: "put", key: `key-${index}`, bytes: 10, condition: undefined },
    })),
  );
  const faults = nodes.map((each) => stop({ machine: each, ...between(1_000, 4_000) }));
  const { operations, load } = run(faults, 5, { seed }, workload);
  const reads = operations.filter(({ phase, outcome }) => phase === "audit" && outcome === "ok");
  return load
    .filter(({ outcome }) => outcome === "ok")
    .filter(
      ({ key, argument }) => !reads.some((read) => read.key === key && read.result === argument),
    )
    .map(({ completed }) => ms(1_000) - completed!);
}

test("killing all replicas loses only the writes after their last commit log markers", (t) => {
  const ages = [1, 2, 3].flatMap((seed) => listLostWriteAges(kill, seed));
  t.true(ages.length > 0);
  t.true(Math.max(...ages) < ms(100));
});

test("a power loss of all replicas loses older writes, and a restart loses none", (t) => {
  t.true(Math.max(...listLostWriteAges(crash, 1)) > ms(100));
  t.deepEqual(listLostWriteAges(restart, 1), []);
});

test("a kill excuses the loss of a write only within 100 ms, and a power loss until the next sync", (t) => {
  const call = { kind: "put", key: "k", bytes: 10, condition: undefined } as const;
  const workload = scriptedWorkload([{ at: ms(10), client: 0, call }]);
  const findExemption = (stop: typeof kill | typeof crash, from: number) => {
    const faults = nodes.map((each) => stop({ machine: each, ...between(from, 500) }));
    const { skipped } = run(faults, 1, {}, workload).result.evidence!;
    return skipped.find(({ name }) => name === "acknowledged-writes-survive")?.reason;
  };
  t.regex(findExemption(kill, 50)!, /killed within 100 ms/);
  t.is(findExemption(kill, 150), undefined);
  t.regex(findExemption(crash, 150)!, /unsynced commit log/);
});

test("a killed or restarted node causes no timeouts, and a silent one only a few [slow]", (t) => {
  const outage = { machine, ...between(1_000, 6_000) };
  t.false(listErrors(run([kill(outage)], 7).failed).includes("time-out"));
  t.deepEqual(run([restart(outage)], 7).failed, []);
  for (const silence of [crash, pause]) {
    const { failed } = run([silence(outage)], 7);
    // A rebooted machine resets the connection of a request that is still waiting.
    const duringOutage = failed.filter(({ completed = 0 }) => completed < outage.until);
    t.deepEqual(listErrors(duringOutage), ["time-out"]);
    // One request in flight is enough for each of the three sessions to prefer the other replicas.
    t.true(failed.length <= 6, `${failed.length}`);
  }
});

test("a driver's clients fail at once if it is killed, and time out if it is silent", (t) => {
  const outage = { machine: "driver-a", ...between(1_000, 4_000) };
  t.false(listErrors(run([kill(outage)], 5).failed).includes("time-out"));
  t.true(listErrors(run([crash(outage)], 5).failed).includes("time-out"));
});

const partition = networkPartition({ groups: [["a"], ["b", "c"]], ...between(1_000, 45_000) });

test("at ONE, the minority side times out until one silent replica has ten requests in flight [slow]", (t) => {
  const all = run([partition], 45, atOne).failed;
  // After 30 s, a heartbeat is the tenth request of the other silent replica.
  const failed = all.filter(({ invoked }) => invoked < seconds(30));
  t.true(all.length > failed.length + 10);
  const counts = failed.map(({ client }) => failed.filter((each) => each.client === client).length);
  t.is(Math.max(...counts), 10 + 9);
});

test("without a routing key, the driver uses a silent node until its heartbeat fails", (t) => {
  const { failed } = run([partition], 45, { ...atOne, tokenAware: false });
  const last = Math.max(...failed.map(({ invoked }) => invoked)) - partition.from;
  t.true(last > seconds(34) && last <= seconds(35), `${last}`);
});

test("replicas drop the requests of a node whose clock is behind, unless internode_timeout is off", (t) => {
  const faults = [clockJump({ machine, by: seconds(-10), from: ms(500) })];
  const countFailedWrites = (internodeTimeout: boolean) =>
    run(faults, 3, { internodeTimeout }).failed.length;
  t.true(countFailedWrites(true) > 0);
  t.is(countFailedWrites(false), 0);
});
