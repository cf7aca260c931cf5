import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { noStaleReads } from "../../../properties/histories/no-stale-reads.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop, type Reads } from "../../../sim/client/workload/workload.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** Few keys, each written fifty times a second: what is old shows. */
const load = (reads: Reads) =>
  openLoop({
    arrivals: poisson({ perSecond: 1_000 }),
    writes: 0.5,
    reads,
    keys: uniformKeys({ keys: 10 }),
  });

const length = seconds(3);
const busy = [slowDisk({ machine: "storage-a", from: seconds(0), until: length })];

const slower = (measure: string, atLeast: number, than: string, why: string) =>
  holds(
    timesThatOf(than, measure, { atLeast }, "Whoever waits for more answers waits longer.", why),
  );

/** `quorate compare latency-or-consistency --pacelc` asks all databases the same, in a cut as well. */
export default scenario({
  name: "latency-or-consistency",
  topic: "consistency",
  question: "No network is cut: what does waiting for fewer answers save, and what does it risk?",
  answer: ({ figure }) => [
    `In Dynamo a write takes ${figure("writeLatencyP50", "R = W = 1")} in place of ${figure("writeLatencyP50", "R = W = 2")}, and what is then read may be stale.`,
    "The one machine that answers need not have the newest write.",
  ],
  source:
    "Abadi, IEEE Computer, February 2012 (PACELC); DynamoDB's paper (ATC '22), §3; DeCandia et al. 2007, §6",
  claims: ["F6"],
  figures: {
    F6: ["writeLatencyP50", "strongReadLatencyP50", "eventualReadLatencyP50", "staleShare"],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: load("strong"),
  faults: [],
  duration: length,
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "strong reads",
      system: dynamodb({ firstLeader: "a" }),
      expect: [holds(allServed), holds(linearizable), reached("write-acknowledged", 1_000)],
    },
    {
      name: "writes that wait for all three",
      system: dynamodb({ firstLeader: "a", writeQuorum: 3 }),
      expect: [
        holds(linearizable),
        slower("writeLatencyP50", 1.05, "strong reads", "the third of three logs, not the second"),
      ],
    },
    {
      name: "strong reads, leader with a slow disk",
      system: dynamodb({ firstLeader: "a" }),
      faults: busy,
      expect: [
        holds(linearizable),
        slower("strongReadLatencyP50", 1.5, "strong reads", "the leader alone may answer"),
      ],
    },
    {
      name: "eventual reads, leader with a slow disk",
      system: dynamodb({ firstLeader: "a" }),
      workload: load("eventual"),
      faults: busy,
      expect: [
        holds(
          within(
            "eventualReadLatencyP50",
            { atMost: 2 },
            "Two of three eventual reads do not notice the leader's disk.",
            "ATC '22, §3: any replica answers",
          ),
        ),
        breaks(noStaleReads, "a follower applies a write after the leader has answered it"),
      ],
    },
    {
      name: "R = W = 1",
      system: dynamo({ reads: 1, writes: 1 }),
      expect: [
        holds(allServed),
        breaks(noStaleReads, "the one machine that answers need not have the write yet"),
      ],
    },
    {
      name: "R = W = 2",
      system: dynamo(),
      expect: [
        holds(
          within(
            "staleReads",
            { atMost: 0 },
            "No read misses a write that was acknowledged before it began.",
            "two of three overlap any other two",
          ),
        ),
        slower("writeLatencyP50", 1.3, "R = W = 1", "the answer of another zone"),
        slower("eventualReadLatencyP50", 1.2, "R = W = 1", "the answer of another zone"),
      ],
    },
  ],
});
