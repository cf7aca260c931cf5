import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { outageAtMost } from "../../../properties/histories/outage-at-most.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** One storage machine after the other, each back before the next one goes. */
const oneByOne = (machines: readonly string[]) =>
  machines.map((machine, index) =>
    crash({ machine, from: seconds(2 + 5 * index), until: seconds(5 + 5 * index) }),
  );

const hardly = outageAtMost(ms(500));

/** Dynamo's machines are all alike, so it matters to nobody which one dies. In DynamoDB one leads. */
export default scenario({
  name: "storage-node-failures",
  topic: "failover",
  question: "Storage machines die one after the other: do clients notice which one it is?",
  answer: ({ figure }) => [
    `In Dynamo they wait ${figure("longestOutage", "dynamo")} at most, whichever it is; in DynamoDB ${figure("longestOutage", "dynamodb")}, if it is the leader's.`,
    "Dynamo's machines are all alike; a leader's successor waits until the old lease is over.",
  ],
  source: "DeCandia et al., SOSP 2007, §2.3 (symmetry); DynamoDB's paper (ATC '22), §3 (leaders)",
  claims: ["D3", "F2"],
  figures: { D3: ["longestOutage", "elections"], F2: ["longestOutage"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 50 }),
  }),
  faults: [],
  duration: seconds(17),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      system: dynamo(),
      faults: oneByOne(["storage-a-1", "storage-b-1", "storage-c-1"]),
      expect: [holds(acknowledgedWritesSurvive), holds(hardly), reached("peer-failed", 3)],
    },
    {
      system: dynamodb({ firstLeader: "a" }),
      faults: oneByOne(["storage-a", "storage-b", "storage-c"]),
      expect: [
        holds(acknowledgedWritesSurvive),
        breaks(hardly, "one of the three leads, and its lease must run out"),
        reached("election-won", 2),
      ],
    },
  ],
});
