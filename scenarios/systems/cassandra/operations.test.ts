import test from "ava";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { restart } from "../../../sim/faults/restart.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import {
  between,
  createTopology,
  createWorkload,
  findCheck,
  listFailures,
  runExplicit,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { holds } from "../../engine/scenario.ts";
import { cassandra, judgedAsLinearizable } from "../cassandra.ts";
import { runWithHistory } from "../history-run.test-helper.ts";

const machines = ["storage-a-1", "storage-b-1", "storage-c-1"];
const puts = createWorkload({ put: 1 }, { keys: uniformKeys({ keys: 30 }) }, 30);
const earlyPuts = scriptedWorkload(
  Array.from({ length: 20 }, (_, index) => ({
    at: ms(100 * index),
    client: index % 3,
    call: { kind: "put", key: `key-${index}`, condition: undefined, bytes: 10 },
  })),
);
const powerLoss = machines.map((machine) => crash({ machine, ...between(2_500, 2_600) }));
const survives = "acknowledged-writes-survive";

const loseAllPower = (config: Partial<Config>, expect = [holds(acknowledgedWritesSurvive)]) =>
  runExplicit({
    system: cassandra({
      writeConsistency: "QUORUM",
      clockError: ms(0),
      commitlogSyncPeriod: seconds(1_000),
      ...config,
    }),
    workload: earlyPuts,
    duration: seconds(3),
    faults: powerLoss,
    expect,
  });

test("a power loss of all replicas loses acknowledged writes only if they were not synced", (t) => {
  t.is(findCheck(loseAllPower({}), survives)?.verdict, "broken");
  const unclaimed = loseAllPower({}, []);
  t.deepEqual(listFailures(unclaimed), []);
  t.regex(unclaimed.evidence!.skipped.find(({ name }) => name === survives)!.reason, /unsynced/);
  for (const config of [
    { commitlogSync: "batch" },
    { commitlogSync: "group", commitlogSyncGroupWindow: ms(100) },
    { commitlogSyncPeriod: ms(400) },
  ] as const) {
    t.is(findCheck(loseAllPower(config, []), survives)?.verdict, "holds");
  }
});

test("a group commit waits for the next sync", (t) => {
  const { operations } = runWithHistory({
    system: cassandra({
      writeConsistency: "QUORUM",
      commitlogSync: "group",
      commitlogSyncGroupWindow: ms(100),
    }),
    workload: puts,
  });
  const latencies = operations
    .filter(({ kind }) => kind === "put")
    .map(({ invoked, completed }) => completed! - invoked);
  t.true(Math.max(...latencies) > ms(50) && Math.max(...latencies) < ms(130));
});

test("lightweight transactions are guaranteed across a power loss only with synced Paxos state", (t) => {
  const run = (commitlogSync: Config["commitlogSync"]) =>
    runExplicit({
      system: cassandra({
        writeConsistency: "QUORUM",
        commitlogSync,
        commitlogSyncPeriod: seconds(1_000),
      }),
      workload: createWorkload({ conditionalIncrement: 1 }, { reads: "SERIAL" }, 20),
      faults: [crash({ machine: "storage-a-1", ...between(1_000, 1_100) })],
    });
  t.is(findCheck(run("batch"), "linearizable")?.verdict, "holds");
  const { skipped } = run("periodic").evidence!;
  t.regex(skipped.find(({ name }) => name === "linearizable")!.reason, /synced its Paxos state/);
});

test("a restart drains the commit log", (t) => {
  const result = runExplicit({
    system: cassandra({
      writeConsistency: "QUORUM",
      clockError: ms(0),
      commitlogSyncPeriod: seconds(1_000),
    }),
    workload: earlyPuts,
    duration: seconds(5),
    faults: machines.map((machine) => restart({ machine, from: ms(2_500) })),
  });
  t.is(findCheck(result, survives)?.verdict, "holds");
});

test("drivers and peers avoid a node that announced its shutdown, but not one that crashed", (t) => {
  const listErrors = (
    fault: typeof crash | typeof restart,
    writeConsistency: Config["writeConsistency"],
  ) => {
    const { operations } = runWithHistory({
      system: cassandra({ writeConsistency }),
      workload: puts,
      faults: [fault({ machine: "storage-b-1", ...between(1_500, 6_000) })],
      duration: seconds(6),
    });
    return [...new Set(operations.flatMap(({ error }) => error ?? []))];
  };
  t.deepEqual(listErrors(restart, "QUORUM"), []);
  // The machine resets the connection when its power returns.
  t.deepEqual(listErrors(crash, "QUORUM"), ["time-out", "connection-reset"]);
  t.deepEqual(listErrors(restart, "ALL"), ["unavailable"]);
  t.false(listErrors(crash, "ALL").includes("unavailable"));
});

test("a replication factor may exceed a data center's nodes, and levels count the full factor", (t) => {
  const isAvailable = (
    dataCenterReplication: string,
    writeConsistency: Config["writeConsistency"],
  ): boolean => {
    const { operations, result } = runWithHistory({
      system: cassandra({ writeConsistency }).with({ dataCenterReplication }),
      topology: createTopology(3, 2),
      workload: createWorkload({ put: 1, conditionalPut: 1 }, {}, 10),
    });
    t.false(result.properties.some(({ verdict }) => verdict === "broken"));
    const plain = operations.filter(({ kind, condition }) => kind === "put" && !condition);
    return plain.every(({ outcome }) => outcome === "ok");
  };
  t.true(isAvailable("a:3,b:3", "QUORUM"));
  t.true(isAvailable("a:3,b:3", "EACH_QUORUM"));
  t.false(isAvailable("a:3,b:3", "ALL"));
  t.true(isAvailable("a:3,b:2", "ALL"));
  t.false(isAvailable("a:3,b:4", "LOCAL_QUORUM"));
});

test("an invalid replication setting is rejected with its cause", (t) => {
  const { zones } = createTopology(3, 2);
  for (const [texts, message] of [
    [{ dataCenterReplication: "a:3,b:0" }, /such as dc1:3,dc2:2/],
    [{ dataCenterReplication: "a:3,bb:2" }, /unknown data center "bb"/],
    [{ dataCenterReplication: "a:3" }, /data center b has no replication factor/],
    [{ dataCenterReplication: "a:3,a:2" }, /listed twice/],
    [
      { dataCenterReplication: "a:3,b:2", zoneMapping: "racks" },
      /zoneMapping must be data-centers/,
    ],
    [{ dataCenterReplication: "a:3,b:2", joiningNodes: "1" }, /at least 2 storage machines/],
  ] as const) {
    t.throws(
      () =>
        cassandra({ writeConsistency: "QUORUM" })
          .with(texts)
          .deploy({ zones, clients: 2, stored: [] }),
      { message },
    );
  }
});

test("settings accept Cassandra's names and units", (t) => {
  const texts = { gc_grace_seconds: "60", commitlog_sync: "batch", write_request_timeout: "500ms" };
  t.deepEqual(
    cassandra({ writeConsistency: "QUORUM" }).with(texts).settings,
    cassandra({
      writeConsistency: "QUORUM",
      gcGrace: seconds(60),
      commitlogSync: "batch",
      writeTimeout: ms(500),
    }).settings,
  );
});

test("without faults, QUORUM is linearizable with exact clocks but not with clock error", (t) => {
  const check = (clockError: string) =>
    findCheck(
      runExplicit({
        system: judgedAsLinearizable(
          cassandra({ writeConsistency: "QUORUM" }).with({ clockError }) as SystemUnderTest,
        ),
        workload: createWorkload({ get: 1, put: 1 }, { keys: uniformKeys({ keys: 1 }) }, 60),
        expect: [holds(linearizable)],
      }),
      "linearizable",
    );
  t.is(check("0s")?.verdict, "holds");
  t.is(check("100ms")?.verdict, "broken");
});
