import { cassandraReplicasConverge } from "../../../properties/cassandra/finals/cassandra-replicas-converge.ts";
import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** All rows are written at first. When node c has been away for a while, half of them change, the others are deleted. */
const requests = (change: number) =>
  Array.from({ length: 40 }, (_, index): readonly WrittenRequest[] => {
    const write = { key: `row-${index + 1}`, condition: undefined, bytes: 100 } as const;
    const later = ms(20) * index;
    const kind = index % 2 === 0 ? "put" : "delete";
    return [
      { at: seconds(1) + later, client: 0, call: { kind: "put", ...write } },
      { at: seconds(change) + later, client: 1, call: { kind, ...write } },
    ];
  }).flat();

const away = (until: number, machine = "storage-c-1") =>
  crash({ machine, from: seconds(3), until: seconds(until) });

/** Hints are kept for 10 s of an outage and deletes for 40 s, in place of three hours and ten days. */
const system = (changes: Partial<Config> = {}) =>
  cassandra({
    hintWindow: seconds(10),
    gcGrace: seconds(40),
    gossipEvery: ms(200),
    hintsEvery: seconds(1),
    ...changes,
  });

export default scenario({
  name: "cassandra-long-node-outage",
  topic: "operations",
  question:
    "A node of Cassandra is away for longer than others keep its writes, or than they remember deletes: what comes back with it?",
  answer: ({ figure }) => [
    `Of the rows deleted meanwhile ${figure("lost", "back when deletes are forgotten")} are back, if it was away for longer than deletes are remembered.`,
    "It still has the old rows, and nobody knows any more that they were deleted.",
  ],
  source: "Cassandra's manual, hints, tombstones and repair",
  claims: [],
  figures: { "–": ["hintsKept", "hintsDropped", "readRepairs", "lost"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: name === "c" ? 0 : 1 })),
    ...region,
  },
  workload: writtenWorkload(requests(20)),
  faults: [away(30)],
  duration: seconds(75),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "back while its writes are kept",
      system: system(),
      workload: writtenWorkload(requests(6)),
      faults: [away(10)],
      expect: [
        holds(cassandraReplicasConverge),
        holds(acknowledgedWritesSurvive),
        reached("hint-delivered", 40),
      ],
    },
    {
      name: "back after that",
      system: system(),
      // Deletes are still remembered at the end.
      duration: seconds(42),
      expect: [
        holds(acknowledgedWritesSurvive),
        breaks(cassandraReplicasConverge, "what it missed it gets only where somebody reads"),
        reached("hint-dropped", 10),
      ],
    },
    {
      name: "back after that, and repaired",
      system: system({ repairEvery: seconds(10) }),
      expect: [
        holds(cassandraReplicasConverge),
        holds(acknowledgedWritesSurvive),
        reached("hint-dropped", 10),
      ],
    },
    {
      name: "back when deletes are forgotten",
      system: system(),
      faults: [away(70)],
      expect: [
        breaks(acknowledgedWritesSurvive, "it still has the deleted rows, and nobody knows better"),
        reached("delete-forgotten", 2),
      ],
    },
    {
      system: dynamodb({ firstLeader: "a" }),
      faults: [away(70, "storage-c")],
      expect: [holds(acknowledgedWritesSurvive)],
    },
  ],
});
