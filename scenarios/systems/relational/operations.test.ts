import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { restart } from "../../../sim/faults/restart.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import {
  between,
  createTopology,
  createWorkload,
  listFailures,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { runWithHistory } from "../history-run.test-helper.ts";
import { relational } from "../relational.ts";

const puts = createWorkload({ put: 1 }, {}, 20);
const transfers = { accounts: 20, opening: 100, amount: 1 };
const standbys = ["storage-b-1", "storage-c-1"];

const listAckTimes = (operations: readonly Operation[]): readonly number[] =>
  operations
    .filter(({ kind, outcome }) => kind === "put" && outcome === "ok")
    .map(({ completed }) => completed!)
    .sort((one, other) => one - other);

function run(options: Options, faults: readonly FaultSpec[], length: number) {
  const system = relational({ synchronousStandbys: 1, lockService: "shared", ...options });
  const duration = seconds(length);
  const { result, operations } = runWithHistory({ system, workload: puts, faults, duration });
  const times = listAckTimes(operations);
  const gaps = [...times, duration].slice(1).map((time, index) => time - times[index]!);
  return { result, times, outage: Math.max(...gaps) };
}

for (const synchronousStandbys of [0, 1]) {
  test(`after a clean shutdown with ${synchronousStandbys} synchronous standbys, a standby takes over at once and loses nothing`, (t) => {
    const down = { machine: "storage-a-1", ...between(2_000, 10_000) };
    const { result, outage } = run({ synchronousStandbys }, [restart(down)], 10);
    t.deepEqual(listFailures(result), []);
    // The first primary's start counts as a promotion too.
    t.like(result.measures, { promotions: { value: 2 }, acknowledgedRolledBack: { value: 0 } });
    t.true(outage < seconds(2));
    t.true(run({ synchronousStandbys }, [crash(down)], 10).outage > seconds(7));
  });
}

test("a rolling restart interrupts writes only briefly", (t) => {
  const faults = [...standbys, "storage-a-1"].map((machine, index) =>
    restart({ machine, ...between(1_000 + 3_000 * index, 3_000 + 3_000 * index) }),
  );
  const { result, outage } = run({}, faults, 12);
  t.deepEqual(listFailures(result), []);
  t.true(outage < seconds(2));
});

test("an isolated primary demotes itself after loop_wait and retry_timeout", (t) => {
  const faults = [
    networkPartition({ groups: [["storage-a-1"], standbys], ...between(100, 29_000) }),
  ];
  const findLastWrite = (options: Options): number =>
    Math.round(run({ synchronousStandbys: 0, ...options }, faults, 28).times.at(-1)! / 1e6);
  t.is(findLastWrite({}), 20);
  t.is(findLastWrite({ retryTimeout: seconds(5) }), 15);
});

test("a primary retries a renewal, so a partition shorter than retry_timeout does not demote it", (t) => {
  const faults = [
    networkPartition({ groups: [["storage-a-1"], standbys], ...between(9_000, 17_000) }),
  ];
  t.true(run({ synchronousStandbys: 0 }, faults, 25).outage < seconds(1));
});

test("the default commit level applies to transactions and to the later steps of a request", (t) => {
  const faults = standbys.map((machine) => crash({ machine, ...between(500, 2_000) }));
  for (const mix of [{ transactWrite: 1 }, { transaction: 1 }, { increment: 1 }]) {
    const countCommits = (level: string): number =>
      runWithHistory({
        system: relational({ synchronousStandbys: 1, lockService: "shared" }).with({
          synchronous_commit: level,
        }),
        workload: createWorkload(mix, { transactions: { items: 2, writes: transfers } }, 20),
        faults,
      }).operations.filter(
        ({ kind, outcome, completed = 0 }) =>
          kind !== "get" && outcome === "ok" && completed > ms(600) && completed < ms(2_000),
      ).length;
    t.is(countCommits("on"), 0);
    t.true(countCommits("off") > 10);
  }
});

test("firstLeader selects the first primary's zone", (t) => {
  const system = relational({ synchronousStandbys: 1, lockService: "shared", firstPrimary: "b" });
  t.is(system.settings.find(({ name }) => name === "firstLeader")?.value, "b");
  const faults = [crash({ machine: "storage-c-1", ...between(1_000, 3_000) })];
  t.true(run({ firstLeader: "c" }, faults, 3).outage > seconds(1.5));
  t.true(run({ firstLeader: "b" }, faults, 3).outage < seconds(1));
  const plan = { zones: createTopology(1, 1, 1).zones, clients: 3, stored: [] };
  t.throws(() => system.with({ firstLeader: "z" }).deploy(plan), { message: /"z" .* firstLeader/ });
});

test("settings accept the names and units of PostgreSQL, MySQL and Patroni", (t) => {
  const texts = { ttl: "25", loop_wait: "5", rpl_semi_sync_source_timeout: "1500" };
  const options = {
    leaderLockTtl: seconds(25),
    leaderLockRenewalInterval: seconds(5),
    semiSyncTimeout: ms(1_500),
  };
  t.deepEqual(
    relational({ synchronousStandbys: 1, lockService: "shared" }).with(texts).settings,
    relational({ synchronousStandbys: 1, lockService: "shared", ...options }).settings,
  );
});
