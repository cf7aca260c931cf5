import test from "ava";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";

import {
  between,
  createWorkload,
  listFailures,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { runWithHistory } from "../history-run.test-helper.ts";
import { relational } from "../relational.ts";

const quick = {
  leaderLockTtl: ms(600),
  leaderLockRenewalInterval: ms(200),
  healthCheckInterval: ms(100),
};

function run(options: Options, faults: readonly FaultSpec[]) {
  const { result, operations } = runWithHistory({
    system: relational({ ...quick, synchronousStandbys: 0, lockService: "dedicated", ...options }),
    workload: createWorkload({ put: 1 }, {}, 20),
    faults,
    duration: seconds(4),
  });
  const lateWrites = operations.filter(
    ({ kind, outcome, completed = 0 }) =>
      kind === "put" && outcome === "ok" && completed > seconds(3) && completed < ms(3_900),
  ).length;
  return { result, lateWrites };
}

test("an asynchronous primary outlives both standbys only with a dedicated lock service", (t) => {
  const down = between(1_000, 4_000);
  const faults = ["storage-b-1", "storage-c-1"].map((machine) => crash({ machine, ...down }));
  const { result, lateWrites } = run({}, faults);
  t.deepEqual(listFailures(result), []);
  t.true(lateWrites > 5);
  t.is(run({ lockService: "shared" }, faults).lateWrites, 0);
  const lockFaults = ["lock-b-1", "lock-c-1"].map((machine) => crash({ machine, ...down }));
  t.is(run({}, lockFaults).lateWrites, 0);
});

test("with a dedicated lock service, a lagging standby yields to one that is ahead", (t) => {
  for (const lagging of ["storage-b-1", "storage-c-1"]) {
    const { result, lateWrites } = run({}, [
      networkPartition({ groups: [["storage-a-1"], [lagging]], ...between(500, 2_000) }),
      crash({ machine: "storage-a-1", ...between(1_500, 4_000) }),
    ]);
    t.deepEqual(listFailures(result), []);
    t.like(result.measures, { promotions: { value: 2 }, acknowledgedRolledBack: { value: 0 } });
    t.true(lateWrites > 5);
  }
});

test("a scenario file runs a server on every node, and an odd number of lock servers", async (t) => {
  const { cases, topology } = await parseScenario(
    "systems: [relational]\ntopology: {dataCenters: {x: 2, y: 1}, roundTrip: 40ms}",
  );
  const { machines } = cases[0]!.system.deploy({ zones: topology.zones, clients: 1 });
  t.is(
    machines.map(({ name }) => name).join(" "),
    "storage-x-1 storage-x-2 storage-y-1 lock-x-1 lock-x-2 lock-y-1 proxy-x proxy-y",
  );
});

for (const [system, settings, message] of [
  [
    "postgres",
    "leaderLockTtl: 10s, leaderLockRenewalInterval: 10s",
    /loop_wait \+ 2 \* retry_timeout <= ttl/,
  ],
  ["postgres", "synchronous_mode_strict: false", /also set synchronous_mode to on or quorum/],
  ["postgres", "synchronous_node_count: 3", /3 synchronous standbys, but the topology has 2/],
  ["postgres", "rpl_semi_sync_source_timeout: 1000", /no effect on postgres: only MySQL/],
  ["postgres", "innodb_lock_wait_timeout: 5", /only MySQL .* use lockTimeout/],
  ["mysql", "deadlock_timeout: 10", /no effect on mysql: only PostgreSQL/],
] as const) {
  test(`${system} rejects ${settings}`, async (t) => {
    const text = `systems: [${system}]\nsettings: {${settings}}`;
    await t.throwsAsync(parseScenario(text), { message });
  });
}

test("a shared setting of one engine gets a note if the file lists both", async (t) => {
  const notes: string[] = [];
  const text = "systems: [postgres, mysql]\nsettings: {max_standby_streaming_delay: -1}";
  await parseScenario(text, { onNote: (note) => notes.push(note) });
  t.regex(notes.join(), /^[^,]*no effect on mysql[^,]*$/);
});

test("settings that Patroni would treat differently get a warning", (t) => {
  const warn = (texts: Record<string, string>) =>
    relational({ synchronousStandbys: 1, lockService: "shared" }).with(texts).warnings?.join() ??
    "";
  t.regex(warn({ ttl: "20" }), /Patroni requires/);
  t.regex(warn({ synchronous_mode: "false", synchronous_node_count: "2" }), /asynchronous/);
  t.regex(warn({ engine: "mysql", synchronous_mode: "true" }), /semisynchronous/);
  t.is(warn({ synchronous_mode: "true" }), "");
  t.is(warn({ ttl: "30", synchronous_mode: "true", synchronous_mode_strict: "true" }), "");
});
