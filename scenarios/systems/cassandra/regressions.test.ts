import test from "ava";
import { uniformKeys } from "../../../sim/client/keys.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import {
  between,
  createTopology,
  createWorkload,
  listFailures,
  runExplicit,
} from "../../fuzz/explicit-run.test-helper.ts";
import { cassandra } from "../cassandra.ts";

const quick: Partial<Config> = {
  gossipEvery: ms(40),
  phiConvictThreshold: 2,
  writeTimeout: ms(100),
  clockError: ms(0),
  tokens: 2,
};
const joining: Partial<Config> = { ...quick, joining: 1, joinAfter: ms(500), ringDelay: ms(300) };
const topology = createTopology(1, 1, 2);
const keys = uniformKeys({ keys: 20 });
const workload = createWorkload({ get: 1, put: 1 }, { keys });
const batches = createWorkload(
  { transactWrite: 1 },
  { transactions: { items: 2, writes: "put" } },
  40,
);
const queries = createWorkload(
  { put: 1, query: 1 },
  {
    keys,
    attributes: [{ name: "color", values: uniformKeys({ keys: 2 }) }],
    queries: { wants: { kind: "all" }, index: { name: "color", by: "color", reads: "QUORUM" } },
  },
  300,
);
const machine = "storage-a-1";
const restarts = [500, 600, 700, 800].map((at) => crash({ machine, ...between(at, at + 1) }));
const lossy = packetLoss({ share: 0.2, ...between(0, 2_000) });

const runs: Readonly<Record<string, Parameters<typeof runExplicit>[0]>> = {
  "a node that crashes while joining finishes the join": {
    system: cassandra(joining),
    topology,
    workload,
    faults: [crash({ machine: "storage-c-2", ...between(600, 650) })],
  },
  "a node that is told to leave while joining gets its data first": {
    system: cassandra({ ...joining, writes: "ALL", leaveAfter: ms(600) }),
    topology,
    workload,
  },
  "a node that is wiped after quick restarts is marked up again": {
    system: cassandra(quick),
    workload,
    faults: [...restarts, wipe({ machine, ...between(1_200, 1_300) })],
  },
  "a counter leader that crashes before flushing loses no acknowledged increment": {
    system: cassandra(quick),
    workload: createWorkload({ update: 1 }, {}, 200),
    faults: [slowDisk({ machine, factor: 300, ...between(0, 1_000) }), ...restarts],
  },
  "an index query is complete while nodes disagree about the ring": {
    system: cassandra({
      ...joining,
      copies: 1,
      tokens: 8,
      gossipEvery: ms(200),
      ringDelay: ms(800),
    }),
    topology,
    workload: queries,
  },
  "a duplicated search response is not taken for the comparison": {
    system: cassandra({ ...quick, hints: false, readRepair: "NONE" }),
    workload: queries,
    faults: [lossy, duplication({ share: 0.8, ...between(0, 2_000) })],
  },
  "batches end and are replayed despite lost messages and quick restarts": {
    system: cassandra(quick),
    workload: batches,
    faults: [lossy, ...restarts],
    settle: seconds(12),
  },
};

for (const [title, run] of Object.entries(runs)) {
  test(title, (t) => {
    t.deepEqual(listFailures(runExplicit(run)), []);
  });
}
