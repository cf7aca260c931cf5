import test from "ava";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { kill } from "../../../sim/faults/kill.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { restart } from "../../../sim/faults/restart.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/dynamo/settings.ts";
import {
  between,
  createTopology,
  createWorkload,
  listFailures,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { dynamo } from "../dynamo.ts";
import { runWithHistory } from "../history-run.test-helper.ts";

/** Returns the failed checks, the requests that were not served, and the slowest attempt. */
function run(fault: FaultSpec, machines: number, seed = 1, config: Partial<Config> = {}) {
  const { operations, result } = runWithHistory(
    {
      system: dynamo(config),
      topology: createTopology(machines, machines, machines),
      workload: createWorkload({ get: 1, put: 1 }, { keys: uniformKeys({ keys: 30 }) }, 60),
      faults: [fault],
      duration: seconds(4),
    },
    seed,
  );
  const load = operations.filter(({ phase }) => phase === "load");
  const first = load.filter(({ attempt }) => attempt === 0);
  return {
    failures: listFailures(result),
    unserved: first.length - load.filter(({ outcome }) => outcome === "ok").length,
    slowest: Math.max(...load.map(({ invoked, completed }) => completed! - invoked)),
  };
}

for (const [situation, fault] of [
  ["1% packet loss", packetLoss({ share: 0.01, ...between(100, 3_900) })],
  [
    "a 200 ms partition",
    networkPartition({ groups: [["a"], ["b", "c"]], ...between(1_100, 1_300) }),
  ],
] as const) {
  test(`Dynamo only delays requests during ${situation} [slow]`, (t) => {
    for (const machines of [1, 2]) {
      for (const seed of [1, 2, 3]) {
        const { slowest, ...outcome } = run(fault, machines, seed);
        t.deepEqual(outcome, { failures: [], unserved: 0 });
        t.true(slowest > ms(50) && slowest < seconds(1), `${slowest}`);
      }
    }
  });
}

test("a dead process is replaced at once, and a silent node only after a timeout", (t) => {
  const outage = { machine: "storage-b-1", ...between(1_100, 3_000) };
  // With R = W = N, every request needs a substitute.
  const config = { readQuorumSize: 3, writeQuorumSize: 3, peerTimeout: ms(200) };
  for (const stop of [kill, restart]) {
    const { slowest, ...outcome } = run(stop(outage), 2, 1, config);
    t.deepEqual(outcome, { failures: [], unserved: 0 });
    t.true(slowest < config.peerTimeout, `${slowest}`);
  }
  for (const silence of [crash, pause])
    t.is(run(silence(outage), 2, 1, config).slowest, seconds(1));
});

test("clients fail at once if their load balancer is killed, and time out if it is silent", (t) => {
  const outage = { machine: "load-balancer-a", ...between(1_000, 2_500) };
  t.true(run(kill(outage), 1).slowest < ms(100));
  t.is(run(crash(outage), 1).slowest, seconds(1));
});

test("a half-open connection to a client that lost power loses no later response", (t) => {
  const { operations } = runWithHistory({
    system: dynamo(),
    topology: createTopology(3, 3, 1),
    workload: createWorkload({ get: 1, put: 1 }, { keys: uniformKeys({ keys: 30 }) }),
    faults: [zoneOutage({ zone: "c", ...between(1_000, 1_010) })],
  });
  const later = operations.filter(({ invoked }) => invoked > ms(1_100));
  t.true(later.length > 50);
  t.deepEqual(
    later.filter(({ error }) => error === "time-out").map(({ request }) => request),
    [],
  );
});
