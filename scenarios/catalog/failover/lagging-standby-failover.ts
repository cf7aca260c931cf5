import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { relationalServersConverge } from "../../../properties/relational/finals/relational-servers-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "Patroni, replication modes and dynamic configuration, maximum_lag_on_failover";

/** Asynchronous, as Patroni is by default, with a sixth of its times; zone c has a witness. */
const system = (maximumLagOnFailover: number) =>
  relational({
    lockLasts: seconds(5),
    renewEvery: seconds(1),
    synchronousStandbys: 0,
    witnesses: ["c"],
    maximumLagOnFailover,
  });

const thrownAway = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("acknowledgedThrownAway", bounds, why, source));

const usual = "who lacks up to 1 MiB is promoted";

export default scenario({
  name: "lagging-standby-failover",
  topic: "failover",
  question: "The only standby lacks 2 s of writes when its primary dies: may it take over?",
  answer: ({ figure, counted }) => [
    `If it may, ${counted("acknowledgedThrownAway", "acknowledged commit")} are gone; if not, nobody writes for ${figure("longestOutage", "up to 1 kB")}.`,
    "It has only what has reached it, and the rest is at the old primary.",
  ],
  source,
  claims: [],
  figures: { "–": ["acknowledgedThrownAway", "longestOutage"] },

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
  faults: [
    crash({ machine: "storage-b-1", from: seconds(1), until: ms(3_050) }),
    crash({ machine: "storage-a-1", from: seconds(3), until: seconds(14) }),
  ],
  duration: seconds(18),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: usual,
      system: system(1_048_576),
      expect: [
        breaks(acknowledgedWritesSurvive, "1 MiB of log holds many commits"),
        thrownAway({ atLeast: 100 }, "Two seconds of 80 writes each."),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "up to 1 kB",
      system: system(1_000),
      expect: [
        holds(acknowledgedWritesSurvive),
        thrownAway({ atMost: 0 }, "Everybody waits for the old primary."),
        holds(
          timesThatOf(
            usual,
            "longestOutage",
            { atLeast: 1.5 },
            "It is back after 11 s; the standby would have taken 5.",
            source,
          ),
        ),
        reached("lags-too-far-behind"),
      ],
    },
  ],
});
