import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { relationalServersConverge } from "../../../properties/relational/finals/relational-servers-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source =
  "PostgreSQL source, syncrep.c; MySQL manual, semisynchronous replication: 10 s, here 1 s";

/** Uses a sixth of Patroni's default timeouts to keep runs short. */
const createSystem = (changes: Options) =>
  relational({ lockLasts: seconds(5), renewEvery: seconds(1), ...changes });

const expectLostCommits = (
  bounds: { readonly atLeast?: number; readonly atMost?: number },
  statement: string,
) => holds(within("acknowledgedThrownAway", bounds, statement, source));

/** The primary is isolated, and another server takes over after the primary's lock expires. */
export default scenario({
  name: "synchronous-commit-stall",
  topic: "failover",
  question:
    "What happens to a synchronous commit that is canceled while it waits for an unreachable standby?",
  answer: ({ counted }) => [
    `It still commits on the primary, and the failover then lost ${counted("acknowledgedThrownAway", "write", "PostgreSQL, clients cancel after 500 ms")}. Clients that kept waiting lost no acknowledged writes.`,
    "Canceling the wait leaves the write committed only on the primary.",
  ],
  lead: {
    picture: "availability",
    cases: ["PostgreSQL, clients cancel after 500 ms", "PostgreSQL"],
    labels: { PostgreSQL: "PostgreSQL, clients keep waiting" },
  },
  source,
  claims: [],
  figures: { "–": ["acknowledgedThrownAway", "longestOutage", "writesServed"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 4 })),
    ...region,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.8,
    // Enough keys that few are written twice, because a second write would hide the loss of the
    // first.
    keys: uniformKeys({ keys: 1_000 }),
  }),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(3), until: seconds(12) })],
  duration: seconds(14),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "PostgreSQL",
      system: createSystem({}),
      expect: [
        holds(acknowledgedWritesSurvive),
        expectLostCommits(
          { atMost: 0 },
          "The primary waits indefinitely and acknowledges no writes.",
        ),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "PostgreSQL, clients cancel after 500 ms",
      system: createSystem({ queryTimeout: ms(500) }),
      expect: [
        breaks(
          acknowledgedWritesSurvive,
          "canceling a commit that is waiting for a standby commits it locally",
        ),
        expectLostCommits(
          { atLeast: 50 },
          "The failover loses writes that their clients and readers saw as committed.",
        ),
        reached("commit-wait-canceled", 50),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "MySQL, semi-synchronous for 1 s",
      system: createSystem({ engine: "mysql", semiSyncTimeout: seconds(1) }),
      expect: [
        breaks(acknowledgedWritesSurvive, "MySQL stops waiting for a standby after a timeout"),
        expectLostCommits(
          { atLeast: 50 },
          "After the timeout, MySQL logs a warning and replicates asynchronously, so writes are lost.",
        ),
        reached("semi-sync-off"),
        holds(relationalServersConverge),
      ],
    },
  ],
});
