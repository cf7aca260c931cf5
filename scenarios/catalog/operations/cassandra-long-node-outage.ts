import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { cassandraReplicasConverge } from "../../../properties/systems/cassandra/finals/cassandra-replicas-converge.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/**
 * Writes 40 rows at the start. At `changeAtSecond`, while node c is down, half of them are updated
 * and the rest are deleted.
 */
const createRequests = (changeAtSecond: number) =>
  Array.from({ length: 40 }, (_, index): readonly ScriptedRequest[] => {
    const write = { key: `row-${index + 1}`, condition: undefined, bytes: 100 } as const;
    const later = ms(20) * index;
    const kind = index % 2 === 0 ? "put" : "delete";
    return [
      { at: seconds(1) + later, client: 0, call: { kind: "put", ...write } },
      { at: seconds(changeAtSecond) + later, client: 1, call: { kind, ...write } },
    ];
  }).flat();

const nodeOutage = (until: number, machine = "storage-c-1") =>
  crash({ machine, from: seconds(3), until: seconds(until) });

/**
 * Hints are kept for 10 s of an outage and tombstones for 40 s, instead of three hours and ten
 * days. The commit log is synced often enough that the node keeps the first rows when it crashes.
 */
const createSystem = (changes: Partial<Config> = {}) =>
  cassandra({
    writeConsistency: "QUORUM",
    hintWindow: seconds(10),
    gcGrace: seconds(40),
    commitlogSyncPeriod: seconds(1),
    gossipInterval: ms(200),
    hintFlushPeriod: seconds(1),
    hintDeliveryInterval: seconds(1),
    ...changes,
  });

export default scenario({
  name: "cassandra-long-node-outage",
  topic: "operations",
  question:
    "Do deleted rows come back when a Cassandra node is down longer than the hint window or gc_grace_seconds?",
  answer: {
    outcome: [
      about(
        "Cassandra, back after gc_grace_seconds",
        ({ loss }) => `${loss()} after an outage longer than gc_grace_seconds`,
      ),
      about(
        "Cassandra, after the hint window, repaired",
        ({ loss }) => `${loss()} with a repair after the hint window`,
      ),
    ],
    result: [],
    cause: [
      about(
        "Cassandra, back after gc_grace_seconds",
        "After gc_grace_seconds, the other nodes have purged their tombstones, but the returning node still has the old rows.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    cases: ["Cassandra, back after gc_grace_seconds", "Cassandra, back within the hint window"],
    metrics: ["hintsStored", "hintsDropped", "lost"],
    labels: {
      dynamodb: "DynamoDB, back after the longest outage",
      lost: "deletes or writes lost",
    },
  },
  source: "Cassandra's manual, hints, tombstones and repair",
  claims: [],
  figures: { "–": ["hintsStored", "hintsDropped", "readRepairs", "lost"] },

  topology: {
    timerPhases: "random",
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: name === "c" ? 0 : 1 })),
    ...region,
  },
  workload: scriptedWorkload(createRequests(20)),
  // The driver sends one of the changes to the silent node, so the application must retry it.
  client: { retryOnUnknownOutcome: "all" },
  faults: [nodeOutage(30)],
  duration: seconds(75),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "Cassandra, back within the hint window",
      system: createSystem(),
      workload: scriptedWorkload(createRequests(6)),
      faults: [nodeOutage(10)],
      expect: [
        holds(cassandraReplicasConverge),
        holds(acknowledgedWritesSurvive),
        reached("hint-delivered", 40),
      ],
    },
    {
      name: "Cassandra, back after the hint window",
      system: createSystem(),
      // The run ends before the tombstones are purged.
      duration: seconds(42),
      expect: [
        holds(acknowledgedWritesSurvive),
        breaks(
          cassandraReplicasConverge,
          "the node receives the writes that it missed only through read repair",
        ),
        reached("hint-dropped", 10),
      ],
    },
    {
      name: "Cassandra, after the hint window, repaired",
      system: createSystem({ repairInterval: seconds(10) }),
      expect: [
        holds(cassandraReplicasConverge),
        holds(acknowledgedWritesSurvive),
        reached("hint-dropped", 10),
      ],
    },
    {
      name: "Cassandra, back after gc_grace_seconds",
      system: createSystem(),
      faults: [nodeOutage(70)],
      expect: [
        breaks(
          acknowledgedWritesSurvive,
          "the node still has the deleted rows, and the tombstones have been purged",
        ),
        reached("delete-forgotten", 2),
      ],
    },
    {
      system: dynamodb({ firstLeader: "a" }),
      faults: [nodeOutage(70, "storage-c")],
      expect: [holds(acknowledgedWritesSurvive)],
    },
  ],
});
