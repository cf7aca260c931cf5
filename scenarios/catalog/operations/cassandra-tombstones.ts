import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";

const jobs = Array.from({ length: 1_000 }, (_, index): readonly WrittenRequest[] => {
  const at = seconds(1) + ms(10) * index;
  const write = { key: `job-${index + 1}`, bytes: 100, condition: undefined } as const;
  return [
    { at, client: 0, call: { kind: "put", ...write, attributes: { state: "waiting" } } },
    { at: at + ms(500), client: 1, call: { kind: "delete", ...write } },
  ];
}).flat();

const looking = Array.from(
  { length: 100 },
  (_, index): WrittenRequest => ({
    at: seconds(1) + ms(100) * index,
    client: 2,
    call: {
      kind: "query",
      key: "waiting",
      index: "state",
      wanted: { kind: "all" },
      backwards: false,
      consistency: "ONE",
      limit: undefined,
      startAfter: undefined,
      follow: false,
      bytes: 10,
    },
  }),
);

/** A two-hundredth of the usual threshold of 100,000 tombstones, as so many jobs take long to run. */
const system = (changes: Partial<Config> = {}) =>
  cassandra({ tombstoneFailureThreshold: 500, ...changes });

/** There are never more than 50 jobs, and whoever looks for them reads past all that were there before. */
export default scenario({
  name: "cassandra-tombstones",
  topic: "operations",
  question:
    "Jobs are written to a table of Cassandra, found by an index, and deleted when done: for how long does that go well?",
  answer: ({ figure }) => [
    `Until deleted jobs pile up: then queries fail, and ${figure("requestsServed")} of all requests are served.`,
    "A query reads past every deleted job for as long as Cassandra remembers the delete.",
  ],
  source: "Cassandra's manual, tombstones; cassandra.yaml, tombstone_failure_threshold",
  claims: [],
  figures: { "–": ["requestsServed", "queryLatencyP50"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
    ...region,
  },
  workload: writtenWorkload([...jobs, ...looking]),
  faults: [],
  duration: seconds(12),
  seeds: { first: 1, count: 100 },

  cases: [
    {
      name: "deletes remembered for ten days",
      system: system(),
      expect: [
        breaks(allServed, "after five hundred jobs no query gets to those that wait"),
        reached("tombstones-overwhelmed", 25),
      ],
    },
    {
      name: "for two seconds",
      system: system({ gcGrace: seconds(2) }),
      expect: [holds(allServed)],
    },
  ],
});
