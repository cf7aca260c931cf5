/** The expected values were measured on Cassandra 5.0.9, or follow from its source. */

import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { findSettingValue } from "../../../sim/parts/settings/setting.ts";
import { runScenario } from "../../engine/run.ts";
import { prepare } from "../../engine/runner/prepare/prepare.ts";
import { recordScript } from "../../engine/shrinking/script-recorder.ts";
import { scriptedScenario } from "../../engine/shrinking/scripted-scenario.ts";
import { parseScenario } from "../../scenario-file/scenario-file.ts";
import { cassandra } from "../cassandra.ts";

async function run(text: string, seeds = [1]) {
  const scenario = await parseScenario(text);
  const [first, ...others] = seeds.map((seed) => {
    let load: Operation[] = [];
    const { cases } = runScenario(scenario, {
      seed,
      mode: "fast",
      record: false,
      onMeasured: ({ history }) => (load = history.operations.filter((it) => it.phase === "load")),
    }).recording.result;
    const result = cases[0]!;
    const broken = result.properties.filter((it) => it.verdict === "broken").map((it) => it.name);
    return { ...result, load, broken, get: (name: string) => result.measures[name]!.value };
  });
  return [first!, ...others] as const;
}

const median = (values: number[]) =>
  values.toSorted((one, other) => one - other)[values.length >> 1]!;
const isNear = (value: number, min: number, max: number) =>
  value >= 0.75 * min && value <= 1.25 * max;

test.serial(
  "a killed node is marked down after about 18.8 s, even at the start of a run [slow]",
  async (t) => {
    for (const at of [0, 1, 2]) {
      const [{ load }] = await run(`systems: [cassandra:ALL]
workload: { rate: 4/s, writes: 100%, keys: 5 }
faults: [{ at: ${at}s, kill: storage-b-1 }]
duration: 25s`);
      const detection = load.find(({ error }) => error === "unavailable")!.invoked - seconds(at);
      t.true(detection > seconds(17) && detection < seconds(22.1), `${detection}`);
    }
  },
);

test.serial(
  "QUORUM reads speculate from the start, so an early kill causes no timeout [slow]",
  async (t) => {
    const runs = await run(
      `systems: [cassandra:QUORUM]
workload: { rate: 20/s, writes: 50%, keys: 50 }
faults: [{ at: 100ms, kill: storage-b-1 }]
duration: 8s`,
      [1, 2, 3],
    );
    for (const { get } of runs) t.true(get("requestsServed") >= 0.99);
  },
);

test.serial("a QUORUM read waits only for the nearer of two remote data centers", async (t) => {
  const [{ get }] = await run(`systems: [cassandra:QUORUM]
topology:
  dataCenters: { x: { nodes: 3, clients: 2 }, y: { nodes: 3, clients: 0 }, z: { nodes: 3, clients: 0 } }
  roundTrip: { x/y: 12ms, default: 200ms }
workload: { rate: 10/s, writes: 0%, keys: 1000 }
duration: 8s`);
  t.true(get("readLatencyP99") < ms(15));
});

test.serial("coordinators avoid a slow replica even without speculation", async (t) => {
  const [{ load }] = await run(`systems: [cassandra:QUORUM]
settings: { speculativeRetry: off }
workload: { rate: 40/s, writes: 0%, keys: 1000 }
faults: [{ at: 1s, slow-link: 100ms, between: [storage-b-1, storage-a-1] }]
duration: 8s`);
  const slow = load.filter(({ invoked, completed }) => completed! - invoked > ms(100));
  t.true(slow.length > 0);
  t.true(slow.at(-1)!.invoked < seconds(4));
});

const rolling = (length: string) => `systems: [cassandra:QUORUM]
workload: { rate: 5/s, writes: 50%, keys: 20 }
faults: [{ at: 1s, restart: storage-a-1${length} }, { at: 11s, restart: storage-b-1${length} }]
duration: 30s`;

test.serial(
  "a restart every 10 s takes QUORUM down, and a shorter length gets a warning",
  async (t) => {
    const [usual] = await run(rolling(""));
    t.like(usual.faults[0], { from: seconds(1), until: seconds(18) });
    t.true(usual.get("requestsServed") < 0.9);
    t.notRegex(`${usual.warnings}`, /restartTime/);
    const [short] = await run(rolling(", for: 3s"));
    t.is(short.get("requestsServed"), 1);
    t.regex(`${short.warnings}`, /back after 3\ss, .* 17\ss \(restartTime\)/);
    const [fast] = await run(`${rolling("")}\nsettings: { restartTime: 3s }`);
    t.is(fast.get("requestsServed"), 1);
  },
);

test.serial("a node accepts clients 8 s after it has started", async (t) => {
  const [{ load }] = await run(`systems: [cassandra:ONE]
topology: { zones: [a] }
settings: { replicationFactor: 1, reconnectMaxDelay: 1s }
workload: { rate: 10/s, keys: 5 }
faults: [{ at: 1s, kill: storage-a-1, for: 2s }]
duration: 14s`);
  const { invoked } = load.findLast(({ error }) => error !== undefined)!;
  t.true(invoked > seconds(10.5) && invoked < seconds(12.1), `${invoked}`);
});

test.serial("random faults keep their quick restarts, also after shrinking", async (t) => {
  const written = await parseScenario(
    "systems: [cassandra]\nworkload: { rate: 5/s }\nduration: 2s",
  );
  for (const [scenario, rounds] of [
    [written, 8],
    [{ ...written, randomFaults: { intensity: 1 } }, 0],
  ] as const) {
    const assemble = (each: typeof written) =>
      prepare(each, { seed: 1, changes: {} })[0]!.assembled;
    const script = recordScript(
      assemble(scenario),
      1,
      scenario.topology.zones,
      seconds(2),
      seconds(1),
    );
    for (const each of [scenario, scriptedScenario(scenario, scenario.cases[0]!, script, "")])
      t.like(assemble(each).placements[0]!.setup, { config: { gossipSettleRounds: rounds } });
  }
});

test.serial(
  "a backlog of 95 MB keeps 3.4% to 4.2% of reads stale, unless the throttle is off [slow]",
  async (t) => {
    const measure = async (throttle: string, seeds: number[]) => {
      const runs = await run(
        `systems: [cassandra:ONE]
settings: { clockError: 0s, hinted_handoff_throttle: ${throttle} }
workload: { rate: 30/s, writes: 50%, itemBytes: 100KB, keys: 2000 }
faults: [{ at: 10s, isolate: storage-b-1, for: 60s }]
duration: 150s`,
        seeds,
      );
      for (const { get } of runs) t.is(get("divergentKeysAtEnd"), 0);
      return median(runs.map(({ get }) => get("staleReads")));
    };
    const stale = await measure("1024KiB", [1, 2, 3]);
    t.true(isNear(stale, 0.034, 0.042), `${stale}`);
    t.true((await measure("0KiB", [1])) < stale / 2);
  },
);

test.serial(
  "after a partition of 5 s, 2.3% to 2.7% of reads at ONE are stale [slow]",
  async (t) => {
    const runs = await run(
      `systems: [cassandra:ONE]
settings: { clockError: 0s }
workload: { rate: 100/s, writes: 50%, keys: 1000 }
faults: [{ at: 2s, partition: [a, [b, c]], for: 5s }]
duration: 40s`,
      [1, 2, 3],
    );
    const stale = median(runs.map(({ get }) => get("staleReads")));
    t.true(isNear(stale, 0.023, 0.027), `${stale}`);
  },
);

test.serial(
  "a killed coordinator leaves up to 10 s of its writes on one replica [slow]",
  async (t) => {
    const runs = await run(
      `systems: [cassandra:ONE]
settings: { clockError: 0s }
workload: { rate: 90/s, writes: 100%, keys: 1000000, valueBytes: 100 }
faults: [{ at: 0s, partition: [a, [b, c]], for: 31s }, { at: 30s, kill: storage-a-1 }]
duration: 31s`,
      [1, 2, 3, 4, 5],
    );
    // The real cluster left 175 and 236. The phase of the flush decides the number.
    const counts = runs.map(({ get }) => get("divergentKeysAtEnd"));
    t.true(Math.min(...counts) > 0 && isNear(Math.max(...counts), 175, 300), `${counts}`);
  },
);

/** storage-a-1 stops before its first flush of hints, which is due at 10 s. */
const stoppedCoordinator = (stop: string, settings: string, check: string) => `systems: [cassandra]
topology: { timerPhases: fixed }
settings: { clockError: 0s, commitlogSync: batch, ${settings} }
workload: { rate: 10/s, writes: 100%, keys: 300 }
faults: [{ at: 0s, restart: storage-b-1 }, { at: 8s, ${stop}: storage-a-1 }]
duration: 8.5s
expect: { holds: [${check}] }`;

for (const [check, settings] of [
  ["cassandra-replicas-converge", "W: ONE, R: ONE"],
  ["cassandra-replicas-converge", "W: QUORUM"],
  ["cassandra-replicas-converge", "W: ONE, R: ALL"],
  ["acknowledged-writes-survive", "W: ANY, replicationFactor: 1"],
] as const) {
  test.serial(
    `${check} fails after a kill that loses hints, but not after a restart (${settings})`,
    async (t) => {
      t.deepEqual((await run(stoppedCoordinator("kill", settings, check)))[0].broken, [check]);
      t.is((await run(stoppedCoordinator("restart", settings, check)))[0].verdict, "holds");
    },
  );
}

test.serial("hintsDropped counts the hints that a kill loses", async (t) => {
  const count = async (stop: string) => {
    const [{ get }] = await run(stoppedCoordinator(stop, "W: ONE", "recovers-after-healing"));
    return [get("hintsDropped"), get("hintsStored")] as const;
  };
  const [dropped, stored] = await count("kill");
  t.true(dropped > stored / 4 && dropped < stored, `${dropped} of ${stored}`);
  t.is((await count("restart"))[0], 0);
});

test.serial("lost hints do not excuse a node that forgets a flushed one", async (t) => {
  const settings = "W: ONE, bug: hint-forgotten-when-sent";
  const [{ broken }] = await run(stoppedCoordinator("kill", settings, "recovers-after-healing"));
  t.true(broken.includes("cassandra-hints-are-kept"));
});

test.serial("the throttle accepts the units of cassandra.yaml, and KiB without one", (t) => {
  const parse = (text: string) =>
    findSettingValue(
      cassandra({ writeConsistency: "QUORUM" }).with({ hinted_handoff_throttle: text }).settings,
      "hintedHandoffThrottle",
    );
  for (const text of ["2048", "2048KiB", "2MiB", "2 MB/s"]) t.is(parse(text), "2048KiB");
  for (const text of ["", "-1", "fast", "5s"]) t.throws(() => parse(text), { message: /KiB/ });
});

test.serial("a restart that outlasts the workload gets a warning", async (t) => {
  const warn = async (duration: string) =>
    (
      await run(`systems: [cassandra]
workload: { rate: 2/s }
faults: [{ at: 1s, restart: storage-a-1 }]
duration: ${duration}`)
    )[0].warnings;
  t.regex(`${await warn("4s")}`, /takes 17\ss \(restartTime\), but the workload ends after 3\ss/);
  t.notRegex(`${await warn("18s")}`, /restartTime/);
});

test.serial("a number without the unit that cassandra.yaml requires gets a note", async (t) => {
  const listNotes = async (setting: string) => {
    const notes: string[] = [];
    const text = `systems: [cassandra]\nsettings: { ${setting} }`;
    await parseScenario(text, { onNote: (note) => notes.push(note) });
    return notes.join();
  };
  t.regex(await listNotes("max_hint_window: 3"), /3 has no unit, and is read as 3ms$/);
  for (const setting of ["max_hint_window: 3h", "max_hint_window_in_ms: 3", "gc_grace_seconds: 3"])
    t.is(await listNotes(setting), "");
});

test.serial("an unknown result does not ask for requests that were sent but failed", async (t) => {
  const [{ properties }] = await run(`systems: [cassandra:QUORUM+SERIAL]
topology: { dataCenters: { east: { nodes: 3 }, west: { nodes: 3 } }, roundTrip: 1500ms }
workload: { rate: 5/s, keys: 1, requests: compare-and-set }
duration: 3s
expect: { holds: [linearizable] }`);
  t.regex(properties.find(({ name }) => name === "linearizable")!.reason, /requests failed$/);
});
