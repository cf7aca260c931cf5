import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import test from "ava";
import { generateServerFile } from "../../cli/test/file-fuzzer/server-files.test-helper.ts";
import type { Operation } from "../../sim/client/history.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { VirtualClock } from "./clock.test-helper.ts";
import type { ClientRequest } from "./cluster.ts";
import {
  chooseTolerances,
  failoverTolerances,
  formatRange,
  listDisagreements,
  simulateTrial,
} from "./comparison.ts";
import { expandShorthand } from "./configurations.ts";
import { planFault } from "./fault-plan.ts";
import { readFileCases } from "./file-cases.ts";
import { type Measurement, recordMeasurement } from "./measurements.ts";
import { findSystem, planTrial } from "./plan.ts";
import { summarizeRequests, summarizeWrites } from "./summary.ts";
import { runWorkload } from "./workload.ts";

const file = expandShorthand({
  system: "postgres",
  settings: { synchronous_mode: "on", ttl: 20 },
  fault: { isolate: "primary", for: "40s" },
});

const readCase = async (changes: object) =>
  (await readFileCases(JSON.stringify({ ...file, ...changes }))).at(-1)!;
const plan = async (changes: object = {}) => planTrial(await readCase(changes));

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
    client: { writeLevel: "1" },
    workload: { perSecond: 10, isEvenlySpaced: true },
  });
});

test("a case gives its own levels, clients and settings to Cassandra", async (t) => {
  const changed = {
    name: "changed",
    system: "cassandra:QUORUM+ONE",
    settings: {
      tokenAware: "off",
      clockError: "0s",
      max_hint_window: "1min",
      hinted_handoff_throttle: "2MiB",
    },
    topology: { zones: { a: { clients: 2 }, b: { clients: 0 }, c: { clients: 1 } } },
    workload: { writes: 0.2, keys: 10, itemBytes: 1_012 },
    duration: "9s",
  };
  t.like(await plan({ systems: ["cassandra"], faults: [], cases: [{ name: "first" }, changed] }), {
    settings: { max_hint_window: "60000ms", hinted_handoff_throttle: "2048KiB" },
    client: {
      writeLevel: "QUORUM",
      readLevel: "ONE",
      valueBytes: 1_000,
      settings: { tokenAware: "off" },
    },
    workload: { writeShare: 0.2, keys: 10, clientZones: ["a", "a", "c"], isEvenlySpaced: false },
    durationMs: 9_000,
  });
});

test("real servers can apply the quick reference's first file, for the systems that have them", async (t) => {
  const [, text] = /```yaml\n(.*?)```/s.exec(readFileSync("docs/quick-reference.md", "utf8"))!;
  const plans = (await readFileCases(text!)).filter(findSystem).map(planTrial);
  t.deepEqual(
    plans.map(({ system, settings }) => [system, settings]),
    [
      ["cassandra", {}],
      ["mongodb", {}],
      ["postgres", { synchronous_mode: false }],
    ],
  );
});

test("the model crashes Cassandra's first node as its leader", async (t) => {
  const simulateCrash = async (crash: string) => {
    const faults = [{ at: "1s", crash }];
    const { scenario } = await readCase({ systems: ["cassandra"], faults, duration: "4s" });
    return simulateTrial(scenario, 1);
  };
  const summary = await simulateCrash("leader");
  t.true(summary.failed! > 0);
  t.deepEqual(summary, await simulateCrash("storage-a-1"));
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
    [{ systems: ["mysql"] }, /the system of mysql/],
    [{ systems: ["postgres:on"] }, /the mode fixed-quorum/],
    [{ settings: { wal_sender_timeout: "5s" } }, /the setting "wal_sender_timeout"/],
    [{ client: { timeout: "1s" } }, /the file key "client"/],
    [{ seed: 7 }, /the file key "seed"/],
    [{ workload: { ...file.workload, rate: "500/s" } }, /a rate above 400/],
    [{ systems: ["cassandra"], faults: [], settings: { clockError: "1s" } }, /"clockError"/],
    [{ cases: [{ name: "own", client: { timeout: "1s" } }] }, /the case key "client"/],
    [withFault({ "slow-link": "1s" }), /use kill, crash/],
    [withFault({ outage: "c" }), /the client cannot be stopped/],
    [withFault({ crash: "proxy-a" }), /"proxy-a" is not among/],
  ] as const)
    await t.throwsAsync(plan(changes), { instanceOf: RangeError, message });
});

test("real servers can apply every generated file [slow]", async (t) => {
  const systems = new Set();
  for (let seed = 1; seed <= 60; seed++)
    systems.add((await plan(await generateServerFile(seed))).system);
  t.deepEqual([...systems].sort(), ["mongodb", "postgres"]);
});

test("the model must be near the real outage, and agree on failed and lost writes", (t) => {
  const real = [{ outageSeconds: 10, failed: 0, lost: 0 }];
  const compare = (changes: object) =>
    listDisagreements(real, [{ ...real[0]!, ...changes }], failoverTolerances);
  t.deepEqual(compare({ outageSeconds: 12.5 }), []);
  t.deepEqual(compare({ outageSeconds: 7.4, lost: 1 }), ["outageSeconds", "lost"]);
});

test("counts may differ by 25% or 3 requests, and times count only for many failures", async (t) => {
  const fileCase = await readCase({ systems: ["cassandra"], faults: [] });
  for (const [real, model, expected] of [
    [{ failed: 4, lastFailure: 1 }, { failed: 7, lastFailure: 9, staleReads: 50 }, []],
    [{ failed: 4, readP99: 1 }, { failed: 8, readP99: 900 }, ["failed"]],
    [{ failed: 20, lastFailure: 1 }, { failed: 25, lastFailure: 1.6 }, ["lastFailure"]],
    [{ staleReads: 100 }, { staleReads: 74 }, ["staleReads"]],
  ] as const)
    t.deepEqual(listDisagreements([real], [model], chooseTolerances(fileCase, [real])), [
      ...expected,
    ]);
});

test("the longest wait is compared, and a trial without it gives its p99 as a lower bound", async (t) => {
  const fileCase = await readCase({ systems: ["mongodb"], faults: [] });
  const [recorded, bounded] = [{ longestWait: 60_000 }, { readP99: null, writeP99: 58_000 }];
  for (const [real, longestWait, expected] of [
    [recorded, 59_000, []],
    [recorded, 40_000, ["longestWait"]],
    [recorded, 80_000, ["longestWait"]],
    [bounded, 40_000, ["longestWait"]],
    [bounded, 80_000, []],
    [{ longestWait: 900 }, 2, []],
  ] as const)
    for (const tolerances of [failoverTolerances, chooseTolerances(fileCase, [real])])
      t.deepEqual(listDisagreements([real], [{ longestWait }], tolerances), [...expected]);
  t.is(formatRange([bounded], "longestWait"), "at least 58000");
});

test("the longest wait includes a request that failed", (t) => {
  const operations = [
    { ...writes[0]!, process: "client-a-1" },
    { ...writes[10]!, process: "client-a-1", completed: 6_000_000 as SimTime },
  ];
  t.like(summarizeRequests({ operations }, 0 as SimTime), { writeP99: 1, longestWait: 5_000 });
});

test("a real history shows stale reads and the failures of each zone", async (t) => {
  const workload = {
    perSecond: 100,
    isEvenlySpaced: true,
    writeShare: 0.5,
    keys: 1,
    clientZones: ["a", "b"],
  };
  const expected = { staleReads: 0, "a.failedWrites": 0, "a.failedReads": 0, "b.failedWrites": 0 };
  const values: number[] = [];
  // Zone a rejects writes, and its reads miss the last write.
  const send = async ({ client, kind, value }: ClientRequest) => {
    if (kind === "get") {
      if (client === 0 && values.length > 0) expected.staleReads += 1;
      return { result: values.at(client - 2) };
    }
    if (client === 1) values.push(value);
    else expected["a.failedWrites"] += 1;
    return client === 1 ? {} : { error: "unavailable" as const };
  };
  const clients = { send, async close() {} };
  const period = { start: 0, durationMs: 2_000 };
  const operations = await runWorkload(workload, period, clients, () => {}, new VirtualClock());
  t.like(summarizeRequests({ operations }, 0 as SimTime), {
    ...expected,
    requests: 200,
    unavailable: expected["a.failedWrites"],
  });
});

/** Ten writes per second for 3 s. Each takes 1 ms, and those from 1 s to 2 s fail. */
const writes = Array.from(
  { length: 30 },
  (_, id) =>
    ({
      request: id,
      kind: "put",
      phase: "load",
      invoked: (id * 100_000) as SimTime,
      completed: (id * 100_000 + 1_000) as SimTime,
      outcome: id < 10 || id >= 20 ? "ok" : "info",
    }) as Operation,
);

test("a real outage lasts from the first failed or lost write to the last", (t) => {
  const summarize = (lostId?: number) => {
    const storedIds = new Set(writes.map(({ request }) => request).filter((id) => id !== lostId));
    return summarizeWrites(writes, storedIds, 850_000 as SimTime);
  };
  t.like(summarize(), { outageSeconds: 0.901, lost: 0 });
  t.like(summarize(9), { outageSeconds: 1.001, lost: 1 });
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
      trials: [summary],
    });
    const rows: readonly Measurement[] = JSON.parse(readFileSync(path, "utf8"));
    return rows.map(({ trials }) => trials.length);
  };
  t.deepEqual(record("kill", "8.0"), [1]);
  t.deepEqual(record("kill", "8.0"), [2]);
  t.deepEqual(record("pause", "8.0"), [2, 1]);
  t.deepEqual(record("kill", "8.3"), [1, 1]);
});

test("a response after the final healing counts as served, as in a real trial", (t) => {
  const operations = [
    { ...writes[0]!, phase: "load", process: "client-a-1", neededHealing: true } as const,
  ];
  t.like(summarizeRequests({ operations }, 0 as SimTime), { requests: 1, failed: 0 });
});
