import { within } from "../../../properties/checks/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";
import { threeZones } from "../three-zones.ts";

const source = "github.com/ept/hermitage, predicate-many-preceders for write predicates (PMP)";

/**
 * Two jobs run every 500 ms, which represents one day. One increments the age of every row, and the
 * other deletes the rows that are 4 days old.
 */
const createSystem = (isolation: string, options: Options = {}) =>
  relational({
    synchronousStandbys: 1,
    lockService: "shared",
    jobs: [
      { every: ms(500), adds: 1 },
      { every: ms(500), equals: 4, isolation },
    ],
    ...options,
  });

const expectDeletedRows = (
  bounds: { readonly atLeast?: number; readonly atMost?: number },
  statement: string,
) => holds(within("rowsDeletedByJobs", bounds, statement, source));

/** Some rows are 4 days old both before and after the update, but they are never the same rows. */
export default scenario({
  name: "delete-during-update",
  topic: "transactions",
  question:
    "Which rows does DELETE ... WHERE age = 4 remove while a concurrent UPDATE increments every age?",
  answer: {
    outcome: [
      about(
        ["PostgreSQL, read committed", "PostgreSQL, repeatable read"],
        (committed, repeatable) =>
          `DELETE removes rows whose age is 4 when locked: in PostgreSQL, ${committed.counted("rowsDeletedByJobs", "row")} at READ COMMITTED and ${repeatable.figure("rowsDeletedByJobs")} at REPEATABLE READ`,
      ),
      about(
        "MySQL, repeatable read",
        ({ figure }) => `in MySQL at that level, ${figure("rowsDeletedByJobs")}`,
      ),
    ],
    result: [
      about(
        "PostgreSQL, read committed",
        "At READ COMMITTED, PostgreSQL waits for the UPDATE and then skips the rows that it found, because they have aged.",
      ),
      about(
        "PostgreSQL, repeatable read",
        "At REPEATABLE READ, its DELETE fails, and the retry removes the rows that match by then.",
      ),
    ],
    cause: [
      about(
        "MySQL, repeatable read",
        "MySQL waits for each row's lock and evaluates the updated value, so it needs no retry.",
      ),
    ],
  },
  source,
  claims: [],
  figures: { "–": ["rowsDeletedByJobs", "serializationFailures", "lockWaits"] },
  lead: {
    picture: "metrics",
    cases: ["PostgreSQL, read committed", "MySQL, repeatable read"],
    metrics: ["rowsDeletedByJobs", "serializationFailures"],
    labels: { rowsDeletedByJobs: "rows that the DELETE removed" },
  },

  topology: threeZones({ clients: 2 }),
  // An update adds 1 to a missing row, so the workload inserts new rows that are 1 day old.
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
      system: createSystem("read-committed"),
      expect: [
        expectDeletedRows(
          { atMost: 0 },
          "The DELETE removes nothing, because the rows that it selected are 5 days old when it locks them.",
        ),
        reached("job-done", 15),
        reached("lock-waited-for", 5),
      ],
    },
    {
      name: "PostgreSQL, repeatable read",
      system: createSystem("repeatable-read"),
      expect: [
        expectDeletedRows(
          { atLeast: 50 },
          "The DELETE fails with a serialization error and succeeds on retry.",
        ),
        reached("job-run-again", 5),
      ],
    },
    {
      name: "MySQL, repeatable read",
      system: createSystem("repeatable-read", { engine: "mysql" }),
      expect: [
        expectDeletedRows(
          { atLeast: 50 },
          "The DELETE waits for each row's lock and then evaluates the current value.",
        ),
        reached("lock-waited-for", 5),
      ],
    },
  ],
});
