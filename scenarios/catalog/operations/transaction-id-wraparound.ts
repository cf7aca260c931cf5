import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source =
  "Sentry, transaction ID wraparound in Postgres (2015); PostgreSQL manual, routine vacuuming";

/** A two-millionth of PostgreSQL's numbers: what takes it days is over in seconds. */
const system = (vacuumTakes: Duration) =>
  relational({ transactionNumbers: 1_000, freezeAfter: 100, vacuumTakes });

const outage = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("longestOutage", bounds, why, source));

export default scenario({
  name: "transaction-id-wraparound",
  topic: "operations",
  question:
    "PostgreSQL numbers its transactions with 32 bits: what happens when old rows are not frozen in time?",
  answer: ({ figure }) => [
    `PostgreSQL stops taking writes: ${figure("writesServed", "VACUUM takes 7 s")} of them are served, and ${figure("writesServed", "VACUUM takes 1 s")} if rows are frozen in time.`,
    "If a number came round again, old rows would look as if they were yet to come.",
  ],
  source,
  claims: [],
  figures: { "–": ["longestOutage", "refusedOutOfTransactionNumbers", "writesServed"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 300 }),
    mix: { put: 0.7, get: 0.3 },
    keys: uniformKeys({ keys: 100 }),
  }),
  faults: [],
  duration: seconds(10),
  settle: seconds(6),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "VACUUM takes 1 s",
      system: system(seconds(1)),
      expect: [
        outage({ atMost: 500 }, "Rows are frozen long before numbers run out."),
        reached("vacuum-begins", 5),
      ],
    },
    {
      name: "VACUUM takes 7 s",
      system: system(seconds(7)),
      expect: [
        outage({ atLeast: 1_500 }, "Nobody writes until it has ended; reads go on."),
        holds(within("writesServed", { atMost: 0.8 }, "Until then all are refused.", source)),
        reached("out-of-transaction-numbers"),
      ],
    },
  ],
});
