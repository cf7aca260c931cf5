import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { clockDrift } from "../../../sim/faults/clock-drift.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

const apart = cut({ groups: [["a"], ["b", "c"]], from: seconds(5), until: seconds(10) });

/** The leader's clock loses time, by so many µs a second. */
const slowClock = (partsPerMillion: number) =>
  clockDrift({
    machine: "storage-a",
    partsPerMillion: -partsPerMillion,
    from: seconds(1),
    until: seconds(12),
  });

/**
 * The leader believes in its lease by its own clock. Cut off with some clients, it goes on
 * answering their strong reads until that clock says that the lease is over.
 */
export default scenario({
  name: "clock-drift-against-a-lease",
  topic: "consistency",
  question: "The leader's clock runs slow: how slow may it be before strong reads are wrong?",
  answer: ({ figure }) => [
    `A clock that is 1 % slow does no harm; if it is 15 % slow, two replicas serve at once for ${figure("servingOverlap", "15 % slow, beyond it")}, and strong reads return old values.`,
    "The old leader measures its lease by its own clock, and goes on when the others know it to be over.",
  ],
  source:
    "DynamoDB's paper (ATC '22), §6.2 (leader lease); Ongaro 2014, §6.4.1 (leases need bounded clock drift)",
  claims: ["R3", "W3"],
  figures: { R3: ["strongReadOk", "acknowledged"], W3: ["leaderships", "servingOverlap"] },

  topology: {
    zones: [
      { name: "a", machines: 1, clients: 10 },
      { name: "b", machines: 1, clients: 10 },
      { name: "c", machines: 1, clients: 10 },
    ],
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 600 }),
    writes: 0.5,
    reads: "strong",
    keys: zipf({ keys: 20, exponent: 0.99 }),
  }),
  faults: [],
  duration: seconds(14),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "1 % slow, within the bound",
      system: dynamodb({ firstLeader: "a" }),
      // 1 % of a lease of 2 s is 20 ms; the leader stops 50 ms early.
      faults: [slowClock(10_000), apart],
      expect: [holds(linearizable), holds(acknowledgedWritesSurvive), reached("election-won", 2)],
    },
    {
      name: "15 % slow, beyond it",
      system: dynamodb({ firstLeader: "a" }),
      // 1.95 s of that clock last 2.29 s: for 0.29 s two replicas believe that they may serve.
      faults: [slowClock(150_000), apart],
      expect: [
        breaks(linearizable, "the old leader answers from before the new leader's writes"),
        holds(acknowledgedWritesSurvive),
      ],
      breaksInvariants: {
        "lease-exclusion": "a lease cannot bound what a clock outside its bound measures",
      },
    },
  ],
});
