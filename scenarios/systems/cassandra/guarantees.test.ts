import test from "ava";
import type { SystemUnderTest } from "../../../properties/contracts/system-checks.ts";
import { cassandraReplicasConverge } from "../../../properties/systems/cassandra/finals/cassandra-replicas-converge.ts";
import {
  computeQuorum,
  countOverlap,
  hasEnoughReplicas,
  type ReplicaCounts,
} from "../../../properties/systems/cassandra/rules/quorums.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { duplication } from "../../../sim/faults/duplication.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { reordering } from "../../../sim/faults/reordering.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { WriteLevel } from "../../../sim/systems/cassandra/levels.ts";
import { readLevels, writeLevels } from "../../../sim/systems/cassandra/levels.ts";
import {
  between,
  createTopology,
  createWorkload,
  findCheck,
  listFailures,
  runExplicit,
} from "../../engine/fuzz/explicit-run.test-helper.ts";
import { holds } from "../../engine/scenario.ts";
import { cassandra } from "../cassandra.ts";

/** Whether a read at level `reads` always overlaps a write at `writes`, in one data center. */
function doLevelsOverlap(reads: WriteLevel, writes: WriteLevel, copies: number): boolean {
  const countRequired = (level: WriteLevel): number => {
    if (level === "ANY") return 0;
    let count = 1;
    const seen = (): ReplicaCounts => ({ level, copies, seen: new Map([["", count]]), local: "" });
    while (count < copies && !hasEnoughReplicas(seen())) count += 1;
    return count;
  };
  return countRequired(reads) + countRequired(writes) > copies;
}

const duplicates = duplication({ share: 0.3, ...between(0, 2_000) });
const late = reordering({ share: 0.3, delay: ms(40), ...between(0, 2_000) });
const readsAndWrites = createWorkload({ get: 1, put: 1 }, {}, 200);
const lossy = packetLoss({ share: 0.1, ...between(500, 2_000) });
const earlyWipe = wipe({ machine: "storage-a-1", ...between(100, 110) });

test("a duplicated write meets its consistency level, even if it is executed twice", (t) => {
  for (const system of [
    cassandra({ writeConsistency: "QUORUM" }),
    cassandra({ writeConsistency: "QUORUM", bugs: ["no-duplicate-filter"] }),
  ]) {
    const result = runExplicit({
      system,
      workload: createWorkload({ get: 1, put: 4 }, {}, 40),
      faults: [duplicates],
    });
    t.like(findCheck(result, "cassandra-writes-meet-consistency-level"), { verdict: "holds" });
  }
});

test("duplicated conditional writes are linearizable only with the duplicate filter [slow]", (t) => {
  const run = {
    workload: createWorkload(
      { get: 1, conditionalPut: 4 },
      { reads: "SERIAL", keys: uniformKeys({ keys: 30 }) },
      60,
    ),
    topology: { ...createTopology(1, 1, 1), transport: "datagrams" } as const,
    faults: [duplicates, late],
  };
  const verdicts = (system: SystemUnderTest) =>
    [1, 2, 3].map(
      (seed) => findCheck(runExplicit({ system, ...run }, seed), "linearizable")?.verdict,
    );
  t.deepEqual(verdicts(cassandra({ writeConsistency: "QUORUM" })), ["holds", "holds", "holds"]);
  t.true(
    verdicts(cassandra({ writeConsistency: "QUORUM", bugs: ["no-duplicate-filter"] })).includes(
      "broken",
    ),
  );
});

for (const [situation, config, faults] of [
  ["after a wipe", {}, [earlyWipe]],
  ["with a TTL", { timeToLive: seconds(1) }, []],
  ["across data centers", { zoneMapping: "data-centers", replicationFactor: 1 }, []],
] as const) {
  test(`stale quorum reads are detected ${situation}`, (t) => {
    const run = { workload: readsAndWrites, faults: [...faults, lossy] };
    const buggy = runExplicit({
      system: cassandra({ writeConsistency: "QUORUM", ...config, bugs: ["digests-not-compared"] }),
      ...run,
    });
    t.like(findCheck(buggy, "cassandra-reads-see-acknowledged"), { verdict: "broken" });
    const correct = runExplicit({
      system: cassandra({ writeConsistency: "QUORUM", ...config }),
      ...run,
    });
    t.deepEqual(listFailures(correct), []);
    t.true(findCheck(correct, "cassandra-reads-see-acknowledged")!.checked > 100);
  });
}

test("a Paxos bug is detected after a wipe", (t) => {
  const workload = createWorkload({ conditionalIncrement: 1 }, { reads: "SERIAL" });
  const system = cassandra({
    writeConsistency: "QUORUM",
    clockError: ms(0),
    bugs: ["half-done-left-alone"],
  });
  const check = findCheck(
    runExplicit({ system, workload, faults: [earlyWipe, lossy] }),
    "cassandra-lwts-see-earlier-commits",
  )!;
  t.is(check.verdict, "broken");
  t.true(check.at! > earlyWipe.until);
});

test("wiping every disk exempts durability and raises no alarm", (t) => {
  const faults = ["a", "b", "c"].map((zone) =>
    wipe({ machine: `storage-${zone}-1`, ...between(1_900, 2_000) }),
  );
  const result = runExplicit({
    system: cassandra({ writeConsistency: "QUORUM" }),
    workload: readsAndWrites,
    faults,
  });
  t.deepEqual(listFailures(result), []);
  t.regex(
    result.evidence!.skipped.find(({ name }) => name === "acknowledged-writes-survive")!.reason,
    /disk/,
  );
});

test("a convergence failure names the machines", (t) => {
  const result = runExplicit({
    system: cassandra({ writeConsistency: "QUORUM", hintedHandoff: false, readRepair: "NONE" }),
    workload: createWorkload({ put: 1 }),
    faults: [crash({ machine: "storage-b-1", ...between(1_000, 2_000) })],
    client: { retries: false },
    expect: [holds(cassandraReplicasConverge)],
  });
  t.regex(
    findCheck(result, "cassandra-replicas-converge")!.reason,
    /on storage-.* but .* on storage-/,
  );
});

test("both overlap rules agree within one data center", (t) => {
  for (const read of readLevels) {
    for (const write of writeLevels) {
      const overlap = countOverlap(computeQuorum(read, [3], 0), computeQuorum(write, [3], 0), [3]);
      t.is(overlap > 0, doLevelsOverlap(read, write, 3), `${read}, ${write}`);
    }
  }
});
