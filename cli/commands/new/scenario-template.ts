/**
 * Returns the file that `quorate new scenario` writes: a commented scenario with a table, a
 * workload, a fault and checks.
 */
export const scenarioTemplate = (name: string): string => `import {
  acknowledgedWritesSurvive,
  fleet,
  holds,
  networkPartition,
  openLoop,
  poisson,
  reached,
  region,
  scenario,
  seconds,
  zipf,
} from "quorate";

export default scenario({
  name: ${JSON.stringify(name)},
  question: "Does the table keep its writes when a network partition isolates a zone?",
  // The source of the question, and the claims from \`quorate list --claims\` that it tests.
  source: "",
  claims: [],

  // Three Availability Zones, each with four storage machines and two clients.
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 4, clients: 2 })),
    ...region,
  },

  // 100 requests per second in total, at random times; 30% are writes. The 1,000 keys follow a Zipf
  // distribution: the nth most popular key is requested in proportion to n^-0.99.
  workload: openLoop({
    table: "orders",
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.3,
    keys: zipf({ keys: 1_000, exponent: 0.99 }),
    reads: "eventual",
    attributes: [{ name: "state", values: zipf({ keys: 3, exponent: 0 }) }],
  }),

  // Times are relative to the start of the run. See docs/faults.md, and use [] for none.
  faults: [networkPartition({ groups: [["a"], ["b", "c"]], from: seconds(2), until: seconds(4) })],
  duration: seconds(6),
  // The default seeds for \`quorate sweep\`.
  seeds: { first: 1, count: 100 },

  // Each case is a separate run with the same seed. Add cases to compare settings or systems.
  cases: [
    {
      system: fleet({
        tables: [
          {
            name: "orders",
            // Or { mode: "provisioned", read: 100, write: 50 }, in RCU and WCU.
            capacity: { mode: "on-demand" },
            indexes: [{ name: "by-state", key: "state" }],
          },
        ],
      }),
      expect: [
        holds(acknowledgedWritesSurvive),
        // Without this check, a run with no successful writes would also pass.
        reached("write-acknowledged", 50),
      ],
    },
  ],
});
`;
