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

/** A sixth of Patroni's times, so that runs are short. */
const system = (changes: Options) =>
  relational({ lockLasts: seconds(5), renewEvery: seconds(1), ...changes });

const thrownAway = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("acknowledgedThrownAway", bounds, why, source));

/** The primary is cut off, and another server takes over once its lock has run out. */
export default scenario({
  name: "synchronous-commit-stall",
  topic: "failover",
  question:
    "Commits wait for a standby that cannot be reached: what becomes of them when somebody ends the wait?",
  answer: ({ counted }) => [
    `They are committed all the same, and the fail-over loses ${counted("lost", "write", "PostgreSQL, clients cancel after 500 ms")}; who goes on waiting loses nothing.`,
    "To end the wait leaves the write on the primary alone.",
  ],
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
    // So many that few are written twice, which would hide that the first write was lost.
    keys: uniformKeys({ keys: 1_000 }),
  }),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(3), until: seconds(12) })],
  duration: seconds(14),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "PostgreSQL",
      system: system({}),
      expect: [
        holds(acknowledgedWritesSurvive),
        thrownAway({ atMost: 0 }, "It waits without limit, and acknowledges nothing."),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "PostgreSQL, clients cancel after 500 ms",
      system: system({ queryTimeout: ms(500) }),
      expect: [
        breaks(acknowledgedWritesSurvive, "to cancel a commit that waits for a standby commits it"),
        thrownAway({ atLeast: 50 }, "Its clients, and who read it, took each of them for done."),
        reached("commit-wait-canceled", 50),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "MySQL, semi-synchronous for 1 s",
      system: system({ engine: "mysql", semiSyncTimeout: seconds(1) }),
      expect: [
        breaks(acknowledgedWritesSurvive, "MySQL waits for a standby only for so long"),
        thrownAway({ atLeast: 50 }, "From then on it is asynchronous, and says so in its log."),
        reached("semi-sync-off"),
        holds(relationalServersConverge),
      ],
    },
  ],
});
