import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "ava";
import { generateServerFile } from "../../cli/test/file-fuzzer/server-files.test-helper.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { listDisagreements } from "./comparison.ts";
import { expandShorthand } from "./configurations.ts";
import { planFault } from "./fault-plan.ts";
import { type Measurement, recordMeasurement } from "./measurements.ts";
import { planTrials } from "./plan.ts";
import { summarizeWrites, type Write } from "./write-summary.ts";

const file = expandShorthand({
  system: "postgres",
  settings: { synchronous_mode: "on", ttl: 20 },
  fault: { isolate: "primary", for: "40s" },
});

const plan = async (changes: object = {}) =>
  (await planTrials(JSON.stringify({ ...file, ...changes }))).plans[0]!;

test("a file gives its machines, level and timers to the servers", async (t) => {
  const { machines, settings } = await plan({ topology: { ...file.topology, leader: "b" } });
  t.is(
    machines.map(({ name }) => name).join(" "),
    "clients-c storage-b-1 storage-a-1 storage-c-1 lock-a-1 lock-b-1 lock-c-1",
  );
  // Patroni lowers the other timers until loop_wait + 2 * retry_timeout <= ttl.
  t.deepEqual(settings, { synchronous_mode: true, ttl: 20, loop_wait: 1, retry_timeout: 9 });
  const systems = [{ system: "mongodb:w:1+local", settings: { electionTimeoutMillis: "3s" } }];
  t.like(await plan({ systems }), {
    settings: { electionTimeoutMillis: 3_000 },
    writeLevel: "1",
    writesPerSecond: 10,
  });
});

test("a partition blocks only the links between its groups, by the current roles", async (t) => {
  const listBlocked = async (entry: object, receiver: string) => {
    const { faults, machines } = await plan({ faults: [{ at: "5s", for: "5s", ...entry }] });
    const roles = ["storage-b-1", "storage-c-1", "storage-a-1"];
    const { drops } = planFault(faults[0]!, machines, roles, (problem) => t.fail(problem));
    return drops.flatMap((drop) => (drop.receiver === receiver ? drop.senders : [])).join(" ");
  };
  const withoutEtcd = { partition: ["primary", "lock-servers"] };
  t.is(await listBlocked(withoutEtcd, "storage-b-1"), "lock-a-1 lock-b-1 lock-c-1");
  t.is(await listBlocked(withoutEtcd, "storage-a-1"), "");
  t.is(await listBlocked({ partition: ["primary", "standby"] }, "storage-b-1"), "storage-c-1");
  t.is(await listBlocked({ isolate: "primary" }, "lock-b-1"), "storage-b-1");
  t.is(await listBlocked({ outage: "a" }, "clients-c"), "storage-a-1 lock-a-1");
});

test("what real servers cannot apply is rejected by name", async (t) => {
  const withFault = (entry: object) => ({ faults: [{ at: "5s", for: "5s", ...entry }] });
  for (const [changes, message] of [
    [{ systems: ["cassandra"] }, /the system cassandra/],
    [{ systems: ["postgres"] }, /the mode fixed-quorum/],
    [{ settings: { wal_sender_timeout: "5s" } }, /the setting "wal_sender_timeout"/],
    [{ client: { timeout: "1s" } }, /the file key "client"/],
    [{ seed: 7 }, /the file key "seed"/],
    [{ topology: { zones: ["a", "b", "c"] } }, /several clients/],
    [{ workload: { ...file.workload, writes: 0.5 } }, /reads/],
    [{ workload: { ...file.workload, keys: 10 } }, /repeated keys/],
    [withFault({ "slow-link": "1s" }), /use kill, crash/],
    [withFault({ outage: "c" }), /the client cannot be stopped/],
    [withFault({ crash: "proxy-a" }), /"proxy-a" is not among/],
  ] as const)
    await t.throwsAsync(plan(changes), { instanceOf: RangeError, message });
});

test("real servers can apply every generated file", async (t) => {
  const systems = new Set();
  for (let seed = 1; seed <= 60; seed++) systems.add((await plan(generateServerFile(seed))).system);
  t.deepEqual([...systems].sort(), ["mongodb", "postgres"]);
});

test("the model must be near the real outage, and agree on failed and lost writes", (t) => {
  const real = [{ outageSeconds: 10, failed: 0, lost: 0 }];
  const compare = (changes: object) => listDisagreements(real, [{ ...real[0]!, ...changes }]);
  t.deepEqual(compare({ outageSeconds: 12.5 }), []);
  t.deepEqual(compare({ outageSeconds: 7.4, lost: 1 }), ["outage", "lost writes"]);
});

/** Ten writes per second for 3 s. Each takes 1 ms, and those from 1 s to 2 s fail. */
const writes = Array.from(
  { length: 30 },
  (_, id): Write => ({
    id,
    invoked: (id * 100_000) as SimTime,
    completed: (id * 100_000 + 1_000) as SimTime,
    isAcknowledged: id < 10 || id >= 20,
  }),
);

test("a real outage lasts from the first failed or lost write to the last", (t) => {
  const summarize = (lostId?: number) => {
    const storedIds = new Set(writes.map(({ id }) => id).filter((id) => id !== lostId));
    return summarizeWrites(writes, storedIds, 850_000 as SimTime);
  };
  t.like(summarize(), { outageSeconds: 0.901, sent: 30, failed: 10, lost: 0 });
  t.like(summarize(9), { outageSeconds: 1.001, failed: 10, lost: 1 });
});

test("new trials are added to their row, and replace those of another version", (t) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-measurements-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const path = join(folder, "measurements.json");
  const summary = summarizeWrites(writes, new Set(), 0 as SimTime);
  const record = (action: string, mongodb: string): readonly number[] => {
    recordMeasurement(path, {
      system: "mongodb",
      settings: {},
      fault: { [action]: "primary", for: "40s" },
      versions: { mongodb },
      trials: [{ ...summary, hasNewPrimary: true, loadAverage: 0 }],
    });
    const rows: readonly Measurement[] = JSON.parse(readFileSync(path, "utf8"));
    return rows.map(({ trials }) => trials.length);
  };
  t.deepEqual(record("kill", "8.0"), [1]);
  t.deepEqual(record("kill", "8.0"), [2]);
  t.deepEqual(record("pause", "8.0"), [2, 1]);
  t.deepEqual(record("kill", "8.3"), [1, 1]);
});
