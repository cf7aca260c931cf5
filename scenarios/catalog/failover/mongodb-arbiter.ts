import { outageAtMost } from "../../../properties/histories/outage-at-most.ts";
import { mongodbMembersConverge } from "../../../properties/mongodb/finals/mongodb-members-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const gone = { from: seconds(3), until: seconds(23) };
const hardly = outageAtMost(seconds(1));
/** An election time-out of 10 to 11.5 s, and a second for the rest. */
const anElection = outageAtMost(seconds(12.5));

const writing = (writeConsistency: string) =>
  openLoop({
    arrivals: poisson({ perSecond: 40 }),
    writes: 1,
    writeConsistency,
    keys: uniformKeys({ keys: 100 }),
  });

/**
 * Two members with data and one that only votes cost a third less than three with data. One of the three is
 * gone for twenty seconds, so two are there, a majority each time.
 */
export default scenario({
  name: "mongodb-arbiter",
  topic: "failover",
  question: "One of MongoDB's three members only votes: who may be lost without stopping writes?",
  answer: ({ figure }) => [
    `Not one of the two copies, if writes wait for a majority: ${figure("writesServed", "an arbiter, and writes wait for a majority")} of writes are served, and with three copies ${figure("writesServed", "three copies")}.`,
    "An arbiter votes, but has no data to acknowledge a write with.",
  ],
  source: "MongoDB's manual, replica set arbiter and primary-secondary-arbiter sets",
  claims: [],
  figures: { "–": ["longestOutage", "writesServed", "elections"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: writing("majority"),
  faults: [crash({ machine: "storage-b-1", ...gone })],
  duration: seconds(28),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "three copies",
      system: mongodb(),
      expect: [holds(hardly), holds(mongodbMembersConverge)],
    },
    {
      name: "an arbiter, and writes wait for a majority",
      system: mongodb({ arbiters: ["c"] }),
      expect: [
        breaks(anElection, "a majority is two members, and only one is left that has data"),
        holds(mongodbMembersConverge),
      ],
    },
    {
      name: "an arbiter, and writes wait for the primary",
      system: mongodb({ arbiters: ["c"] }),
      workload: writing("w:1"),
      expect: [holds(hardly), holds(mongodbMembersConverge)],
    },
    {
      name: "the primary is lost, and the other copy may follow",
      system: mongodb({ arbiters: ["c"] }),
      workload: writing("w:1"),
      faults: [crash({ machine: "storage-a-1", ...gone })],
      expect: [holds(anElection), reached("election-won", 2)],
    },
    {
      name: "the primary is lost, and the other copy has priority 0",
      system: mongodb({ arbiters: ["c"], priorities: { b: 0 } }),
      workload: writing("w:1"),
      faults: [crash({ machine: "storage-a-1", ...gone })],
      expect: [
        breaks(anElection, "two of three are there, and neither may become the primary"),
        holds(mongodbMembersConverge),
      ],
    },
  ],
});
