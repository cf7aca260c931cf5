import test from "ava";
import type { Invariant } from "../../../properties/contracts/property.ts";
import { underTest } from "../../../properties/contracts/system-checks.ts";
import { cassandraRingChangesKeepData } from "../../../properties/systems/cassandra/invariants/cassandra-ring-changes-keep-data.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Workload } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { ReadLevel } from "../../../sim/systems/cassandra/levels.ts";
import { node } from "../../../sim/systems/cassandra/node.ts";
import type { ReportedPaxosState } from "../../../sim/systems/cassandra/paxos/proposal.ts";
import { hasWriteInProgress } from "../../../sim/systems/cassandra/paxos/rounds.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import type { PaxosCall } from "../../../sim/systems/cassandra/state.ts";
import {
  between,
  createTopology,
  createWorkload,
  listFailures,
  runExplicit,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { cassandra } from "../cassandra.ts";

const quick: Partial<Config> = {
  gossipInterval: ms(40),
  phiConvictThreshold: 2,
  writeTimeout: ms(100),
  clockError: ms(0),
  numTokens: 2,
};
const joining: Partial<Config> = {
  ...quick,
  joiningNodes: 1,
  joinAfter: ms(500),
  ringDelay: ms(300),
};
const topology = createTopology(1, 1, 2);
const keys = uniformKeys({ keys: 20 });
const workload = createWorkload({ get: 1, put: 1 }, { keys });
const batches = createWorkload(
  { transactWrite: 1 },
  { transactions: { items: 2, writes: "put" } },
  40,
);
const createQueries = (reads: ReadLevel): Workload =>
  createWorkload(
    { put: 1, query: 1 },
    {
      keys,
      attributes: [{ name: "color", values: uniformKeys({ keys: 2 }) }],
      queries: { wants: { kind: "all" }, index: { name: "color", by: "color", reads } },
    },
    300,
  );
const machine = "storage-a-1";
const restarts = [500, 600, 700, 800].map((at) => crash({ machine, ...between(at, at + 1) }));
const lossy = packetLoss({ share: 0.2, ...between(0, 2_000) });

const runs: Readonly<Record<string, Parameters<typeof runExplicit>[0]>> = {
  "a node that crashes while joining finishes the join": {
    system: cassandra({ writeConsistency: "QUORUM", ...joining }),
    topology,
    workload,
    faults: [crash({ machine: "storage-c-2", ...between(600, 650) })],
  },
  "a node that is told to leave while joining gets its data first": {
    system: cassandra({ ...joining, writeConsistency: "ALL", leaveAfter: ms(600) }),
    topology,
    workload,
  },
  "a node that is wiped after quick restarts is marked up again": {
    system: cassandra({ writeConsistency: "QUORUM", ...quick }),
    workload,
    faults: [...restarts, wipe({ machine, ...between(1_200, 1_300) })],
  },
  "a counter leader that crashes before flushing loses no acknowledged increment": {
    system: cassandra({ writeConsistency: "QUORUM", ...quick }),
    workload: createWorkload({ update: 1 }, {}, 200),
    faults: [slowDisk({ machine, factor: 300, ...between(0, 1_000) }), ...restarts],
  },
  "an index query is complete while nodes disagree about the ring": {
    system: cassandra({ ...joining, replicationFactor: 2, numTokens: 8, writeConsistency: "ALL" }),
    topology,
    workload: createQueries("ONE"),
    faults: [slowDisk({ machine, factor: 2_000, ...between(780, 1_200) })],
  },
  "a duplicated search response is not taken for the comparison": {
    system: cassandra({
      writeConsistency: "QUORUM",
      ...quick,
      hintedHandoff: false,
      readRepair: "NONE",
    }),
    workload: createQueries("QUORUM"),
    faults: [lossy, duplication({ share: 0.8, ...between(0, 2_000) })],
  },
  "batches end and are replayed despite lost messages and quick restarts": {
    system: cassandra({ ...quick, writeConsistency: "ALL" }),
    workload: batches,
    faults: [lossy, ...restarts, slowDisk({ machine, factor: 100, ...between(0, 2_000) })],
    settle: seconds(12),
  },
  "a write times out if only a pending replica that is down could complete it": {
    system: cassandra({ ...joining, writeConsistency: "ALL" }),
    topology,
    workload,
    client: { retries: false },
    duration: seconds(3),
    faults: [crash({ machine: "storage-c-2", ...between(700, 3_000) })],
  },
};

for (const [title, run] of Object.entries(runs)) {
  test(title, (t) => {
    t.deepEqual(listFailures(runExplicit(run)), []);
  });
}

test("gossip through a node with a slow disk never reverts a ring change", (t) => {
  const joined = new Set<Address>();
  const staysJoined: Invariant = {
    ...cassandraRingChangesKeepData,
    watch: () => ({
      checked: 1,
      after(step) {
        const { address, state } = step.by(node)!.actor;
        if (state.ring.includes("storage-c-2")) return void joined.add(address);
        return joined.has(address) ? `${address} forgot the new node` : undefined;
      },
    }),
  };
  const result = runExplicit({
    system: underTest(cassandra({ writeConsistency: "QUORUM", ...joining }), {
      invariants: [staysJoined],
    }),
    topology,
    workload,
    faults: [slowDisk({ machine, factor: 2_000, ...between(700, 2_000) })],
  });
  t.deepEqual(listFailures(result), []);
  t.is(joined.size, 4);
});

test("in Paxos v2, an empty proposal that only a minority accepted decides nothing", (t) => {
  const unaware: ReportedPaxosState = {
    before: 10,
    accepted: undefined,
    committed: undefined,
    row: undefined,
  };
  const aware: ReportedPaxosState = { ...unaware, accepted: { ballot: 20, row: undefined } };
  const mustPropose = (...promises: readonly ReportedPaxosState[]): boolean =>
    hasWriteInProgress({ promises } as PaxosCall);
  t.true(mustPropose(aware, unaware));
  t.false(mustPropose(aware, aware));
});
