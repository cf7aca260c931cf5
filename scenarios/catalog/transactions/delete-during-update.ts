import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "github.com/ept/hermitage, predicate-many-preceders for write predicates (PMP)";

/** Each night all rows become a day older, and those that are 4 days old are deleted. A night comes every 500 ms. */
const system = (isolation: string, options: Options = {}) =>
  relational({
    jobs: [
      { every: ms(500), adds: 1 },
      { every: ms(500), equals: 4, isolation },
    ],
    ...options,
  });

const deleted = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("rowsDeletedByJobs", bounds, why, source));

/** There always are rows that are 4 days old, before the other job and after it, but never the same ones. */
export default scenario({
  name: "delete-during-update",
  topic: "transactions",
  question:
    "DELETE ... WHERE age = 4 runs while all rows become a day older: which ones does it delete?",
  answer: ({ figure }) => [
    `PostgreSQL deletes ${figure("rowsDeletedByJobs", "PostgreSQL, read committed")} of them at READ COMMITTED and ${figure("rowsDeletedByJobs", "PostgreSQL, repeatable read")} at REPEATABLE READ, MySQL ${figure("rowsDeletedByJobs", "MySQL, repeatable read")}.`,
    "PostgreSQL chooses rows as they were when the statement began, and passes over those that have changed since; MySQL waits, and takes them as they are.",
  ],
  source,
  claims: [],
  figures: { "–": ["rowsDeletedByJobs", "serializationFailures", "lockWaits"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  // New rows, all 1 day old.
  workload: openLoop({
    arrivals: poisson({ perSecond: 50 }),
    mix: { update: 1 },
    keys: uniformKeys({ keys: 100_000 }),
  }),
  faults: [],
  duration: seconds(5),
  settle: seconds(1),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "PostgreSQL, read committed",
      system: system("read-committed"),
      expect: [
        deleted({ atMost: 0 }, "It found the rows of yesterday, and they are 5 days old by now."),
        reached("job-done", 15),
        reached("lock-waited-for", 5),
      ],
    },
    {
      name: "PostgreSQL, repeatable read",
      system: system("repeatable-read"),
      expect: [
        deleted({ atLeast: 50 }, "It fails instead, and is run again."),
        reached("job-run-again", 5),
      ],
    },
    {
      name: "MySQL, repeatable read",
      system: system("repeatable-read", { engine: "mysql" }),
      expect: [
        deleted({ atLeast: 50 }, "It waits for all rows, and looks at them then."),
        reached("lock-waited-for", 5),
      ],
    },
  ],
});
