import { timesThatOf } from "../../../properties/figures/figures.ts";
import { outageAtMost } from "../../../properties/histories/outage-at-most.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

const spell = { from: seconds(3), until: seconds(28) };

/**
 * One secondary is down, and the disk of the other one needs some ten seconds for each write. Clients wait for
 * neither of them: their write concern is w:1.
 */
export default scenario({
  name: "mongodb-flow-control",
  topic: "throttling",
  question: "Clients wait for MongoDB's primary alone: can a slow secondary slow them down?",
  answer: ({ figure }) => [
    `Yes, by flow control: ${figure("acknowledged", "flow control")} writes are acknowledged in place of ${figure("acknowledged", "no flow control")}.`,
    "The primary takes no more writes than a majority of its members can follow.",
  ],
  source: "MongoDB's manual, flow control, flowControlTargetLagSeconds",
  claims: [],
  figures: { "–": ["acknowledged", "writeLatencyP50", "writeLatencyP99"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: closedLoop({
    perClient: 4,
    think: constant(ms(150)),
    writes: 1,
    writeConsistency: "w:1",
    keys: uniformKeys({ keys: 1_000 }),
  }),
  faults: [
    crash({ machine: "storage-c-1", ...spell }),
    slowDisk({ machine: "storage-b-1", factor: 100_000, ...spell }),
  ],
  duration: seconds(30),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "no flow control",
      system: mongodb({ flowControl: false }),
      expect: [holds(outageAtMost(ms(500)))],
    },
    {
      name: "flow control",
      system: mongodb(),
      expect: [
        holds(
          timesThatOf(
            "no flow control",
            "acknowledged",
            { atMost: 0.7 },
            "A primary takes as many writes as a majority can follow.",
            "MongoDB's manual, flow control",
          ),
        ),
        reached("write-slowed", 500),
      ],
    },
  ],
});
