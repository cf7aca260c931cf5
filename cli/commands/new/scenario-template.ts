/** The file that `quorate new scenario` writes: a table, a load, a failure, and what must hold, each explained. */
export const scenarioStart = (name: string): string => `import {
  acknowledgedWritesSurvive,
  fleet,
  holds,
  openLoop,
  poisson,
  reached,
  region,
  scenario,
  seconds,
  zipf,
} from "quorate";
import { cut } from "quorate/sim/faults/cut";

export default scenario({
  name: ${JSON.stringify(name)},
  question: "Does the table keep its writes when a zone is cut off?",
  // Where the question comes from, and claims of \`quorate list --claims\` that it tests.
  source: "",
  claims: [],

  // Three Availability Zones, each with four storage machines and two clients.
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 4, clients: 2 })),
    ...region,
  },

  // 100 requests a second of all clients together, at random times; three of ten write. The n-th most
  // popular of 1,000 keys is asked for as often as n^-0.99 says.
  workload: openLoop({
    table: "orders",
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.3,
    keys: zipf({ keys: 1_000, exponent: 0.99 }),
    reads: "eventual",
    attributes: [{ name: "state", values: zipf({ keys: 3, exponent: 0 }) }],
  }),

  // Times count from the start. docs/faults.md has every fault; [] is a day on which nothing goes wrong.
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(4) })],
  duration: seconds(6),
  // What \`quorate sweep\` runs, unless it is told others.
  seeds: { first: 1, count: 100 },

  // Each case is a run of its own, on the same seed: other settings, or another system.
  cases: [
    {
      system: fleet({
        tables: [
          {
            name: "orders",
            // Or { mode: "provisioned", read: 100, write: 50 }: units a second.
            capacity: { mode: "on-demand" },
            indexes: [{ name: "by-state", key: "state" }],
          },
        ],
      }),
      expect: [
        holds(acknowledgedWritesSurvive),
        // Without this a run in which nobody wrote would hold, too.
        reached("write-acknowledged", 50),
      ],
    },
  ],
});
`;
