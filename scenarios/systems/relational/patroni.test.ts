/** Patroni's behavior with its default timers: ttl 30 s, loop_wait 10 s and retry_timeout 10 s. */

import test from "ava";
import { simulate } from "../../engine/testing/simulate.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";

interface Run {
  readonly system?: string;
  readonly settings?: object;
  readonly faults: readonly object[];
  readonly duration: string;
  readonly workload?: object;
  readonly topology?: object;
}

const writes = { rate: "5/s", writes: 1, keys: 100_000 };

async function run({ system = "postgres", settings = {}, ...rest }: Run, seed = 1) {
  const file = { systems: [{ system, settings }], workload: writes, ...rest };
  const { cases, verdict } = simulate(await parseScenario(JSON.stringify(file)), { seed });
  const { facts, faults, measures, properties } = cases[0]!;
  const { outage, requests, leadership } = facts!;
  return {
    verdict,
    faults,
    measures,
    checks: properties.map(({ name }) => name),
    outage: outage === undefined ? 0 : (outage.until - outage.from) / 1e6,
    failed: requests!.total - requests!.served,
    lost: facts!.writes.losses.reduce((sum, { count }) => sum + count, 0),
    failovers: leadership!.failovers,
    newPrimary: leadership!.takeovers.at(-1)?.machine,
  };
}

const synchronous = { synchronous_mode: true };
const strict = { synchronous_mode: true, synchronous_mode_strict: true };
const quorum = { synchronous_mode: "quorum" };
const asynchronous = { synchronous_mode: false };

/** A fault, its target, the bounds of the write outage in seconds, and the number of failovers. */
const expectations = [
  [synchronous, "crash", "standby", 30, 41, 0],
  [synchronous, "pause", "standby", 30, 41, 0],
  [synchronous, "isolate", "standby", 30, 41, 0],
  [synchronous, "kill", "standby", 0, 10.5, 0],
  [synchronous, "restart", "standby", 0, 0.5, 0],
  [synchronous, "crash", "standby-2", 0, 0.5, 0],
  [synchronous, "crash", "standbys", 30, 41, 0],
  [strict, "crash", "standbys", 59, 75, 0],
  [quorum, "crash", "standby", 0, 0.5, 0],
  [quorum, "crash", "standbys", 30, 41, 0],
  [asynchronous, "crash", "standbys", 0, 0.5, 0],
  [{ synchronousStandbys: 1 }, "crash", "standby", 0, 0.5, 0],
  [{ synchronousStandbys: 1 }, "crash", "standbys", 59, 75, 0],
  [{}, "crash", "standbys", 0, 0.5, 0],
  [synchronous, "crash", "primary", 21, 33, 1],
  [synchronous, "pause", "primary", 21, 33, 1],
  [synchronous, "kill", "primary", 0.5, 11.5, 0],
  [synchronous, "restart", "primary", 0, 2, 1],
  [asynchronous, "isolate", "primary", 21, 33, 1],
  [asynchronous, "kill", "primary", 0.5, 11.5, 0],
  [{ primary_start_timeout: 0 }, "kill", "primary", 0, 11, 1],
  [{ primary_start_timeout: 40, crashRecoveryDuration: "55s" }, "kill", "primary", 40, 51, 1],
  [{}, "kill", "lock-a-1", 0, 0.5, 0],
] as const;

for (const [settings, kind, target, min, max, failovers] of expectations) {
  test(`with ${JSON.stringify(settings)}, ${kind}: ${target} stops writes for ${min} to ${max} s [slow]`, async (t) => {
    for (const seed of [1, 2, 3]) {
      const faults = [{ at: "12s", [kind]: target, for: "60s" }];
      const result = await run({ settings, faults, duration: "90s" }, seed);
      t.like(result, { verdict: "holds", lost: 0, failovers });
      t.true(result.outage >= min && result.outage <= max, `seed ${seed}: ${result.outage} s`);
    }
  });
}

test("a fault on the standby hits the one that is synchronous at the time [slow]", async (t) => {
  const faults = [
    { at: "1s", kill: "standby", for: "1s" },
    { at: "25s", pause: "standby", for: "5s" },
  ];
  const topology = { leader: "a" };
  const result = await run({ settings: synchronous, topology, faults, duration: "35s" });
  t.deepEqual(
    result.faults.map(({ about }) => about),
    ["storage-b-1", "storage-c-1"],
  );
});

test("only a standby in the /sync key is promoted [slow]", async (t) => {
  const crashPrimaryAt = (at: string, settings: object) => {
    const faults = [
      { at: "1s", crash: "storage-b-1", for: "110s" },
      { at, crash: "storage-a-1", for: "50s" },
    ];
    return run({ settings, faults, duration: "120s" });
  };
  for (const settings of [synchronous, quorum]) {
    t.like(await crashPrimaryAt("5s", settings), { failovers: 0, lost: 0 });
    t.like(await crashPrimaryAt("55s", settings), { newPrimary: "storage-c-1", lost: 0 });
  }
});

test("a primary that continued alone is not replaced, so no commit is lost [slow]", async (t) => {
  const faults = [
    { at: "1s", crash: "standbys", for: "55s" },
    { at: "55s", crash: "storage-a-1", for: "50s" },
  ];
  const alone = await run({ settings: synchronous, faults, duration: "120s" });
  t.like(alone, { verdict: "holds", failovers: 0, lost: 0 });
  const { lost } = await run({ settings: asynchronous, faults, duration: "120s" });
  t.true(lost > 100);
});

test("a kill ends when the supervisor restarts the server", async (t) => {
  const faults = [{ at: "2s", kill: "primary", for: "18s" }];
  for (const [system, latest] of [
    ["postgres", 12.2e6],
    ["mysql", 2.1e6],
  ] as const) {
    const result = await run({ system, faults, duration: "20s" });
    t.like(result, { verdict: "holds", failovers: 0, lost: 0 });
    t.true(result.faults[0]!.until <= latest);
    t.regex(
      result.faults[0]!.summary!,
      /was killed and restarted automatically \(its supervisor does not wait until 20\ss\)/,
    );
  }
});

test("a restart in place excuses no lost commit, even with asynchronous replication", async (t) => {
  const faults = [{ at: "2s", kill: "primary", for: "1s" }];
  const { checks, verdict } = await run({ settings: asynchronous, faults, duration: "20s" });
  t.is(verdict, "holds");
  t.true(checks.includes("acknowledged-writes-survive"));
});

for (const [name, fault, rate] of [
  ["1% packet loss", { at: "5s", "packet-loss": "1%", for: "30s" }, "20/s"],
  ["1% packet loss under load", { at: "5s", "packet-loss": "1%", for: "10s" }, "200/s"],
  ["a 200 ms partition", { at: "5100ms", isolate: "primary", for: "200ms" }, "50/s"],
] as const) {
  test(`${name} only delays requests [slow]`, async (t) => {
    for (const [index, settings] of [{}, synchronous, asynchronous, quorum].entries()) {
      const duration = rate === "20/s" ? "40s" : "20s";
      const workload = { rate };
      const result = await run({ settings, workload, faults: [fault], duration }, index + 1);
      t.like(result, { verdict: "holds", failed: 0, failovers: 0 });
      t.true(result.outage < 1);
      t.true(result.measures.writeLatencyP99!.value < 1_000);
    }
  });
}

test("a partition that ends before the lock expires causes no failover [slow]", async (t) => {
  for (const length of [3, 8, 18]) {
    const faults = [{ at: "12s", isolate: "primary", for: `${length}s` }];
    const result = await run({ settings: asynchronous, faults, duration: "50s" });
    t.like(result, { verdict: "holds", failovers: 0, lost: 0 });
    t.true(result.outage < length + 2, `${result.outage} s`);
  }
});

const etcd = ["lock-a-1", "lock-b-1", "lock-c-1"];

test("a primary that loses etcd is replaced about 10 s after it demotes itself [slow]", async (t) => {
  // Real servers took 9.1 and 10.2 s, which is ttl - loop_wait - retry_timeout.
  for (const at of ["21s", "24s", "27s", "30s"]) {
    const faults = [{ at, partition: ["primary", etcd], for: "45s" }];
    const result = await run({ settings: asynchronous, faults, duration: "90s" });
    t.like(result, { verdict: "holds", failovers: 1, lost: 0 }, at);
    t.true(result.outage > 9 && result.outage < 11, `${result.outage} s from ${at}`);
  }
});

test("a primary that still reaches one etcd member demotes itself up to 6.7 s later [slow]", async (t) => {
  const listOutages = async (others: readonly string[]) => {
    const faults = [{ at: "2s", partition: ["primary", others], for: "45s" }];
    const outages: number[] = [];
    for (let seed = 1; seed <= 12; seed++)
      outages.push((await run({ settings: asynchronous, faults, duration: "50s" }, seed)).outage);
    return outages;
  };
  // The lock expires at the same time, so a later demotion shortens the gap from about 10 s.
  const [isolated, inMinority] = [await listOutages(etcd), await listOutages(etcd.slice(1))];
  t.true(Math.min(...isolated) > 9, `${isolated}`);
  const timeouts = inMinority.map((outage) => Math.round((10 - outage) / (10 / 3)));
  t.deepEqual([...new Set(timeouts.map(Math.abs))].sort(), [0, 1, 2], `${inMinority}`);
});

test("a round trip to etcd above a third of retry_timeout demotes the primary [slow]", async (t) => {
  const countFailovers = async (delay: string, settings = {}) => {
    const faults = [{ at: "20s", "slow-link": delay, between: ["primary", etcd], for: "80s" }];
    return (await run({ settings, faults, duration: "110s" })).failovers;
  };
  t.is(await countFailovers("2500ms"), 1);
  t.is(await countFailovers("1500ms"), 0);
  t.is(await countFailovers("2500ms", { ttl: 130, retry_timeout: 60 }), 0);
});
