import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { relationalServersConverge } from "../../../properties/relational/finals/relational-servers-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { relational } from "../../systems/relational.ts";

const source = "PostgreSQL manual, synchronous replication; Patroni, replication modes";

/** A sixth of Patroni's times, so that runs are short. */
const system = (changes: Options) =>
  relational({ lockLasts: seconds(5), renewEvery: seconds(1), ...changes });

const asynchronous = { synchronousStandbys: 0 };

/** The other servers hear nothing from the primary in its last 300 ms. */
const dies = [
  packetLoss({
    share: 1,
    between: [["storage-a-1"], ["storage-b-1", "storage-c-1"]],
    from: ms(2_700),
    until: ms(3_100),
  }),
  crash({ machine: "storage-a-1", from: seconds(3), until: seconds(14) }),
];

const cutOff = [cut({ groups: [["a"], ["b", "c"]], from: seconds(3), until: seconds(16) })];

const thrownAway = (bounds: { readonly atLeast?: number; readonly atMost?: number }, why: string) =>
  holds(within("acknowledgedThrownAway", bounds, why, source));

export default scenario({
  name: "commits-lost-at-a-standby",
  topic: "failover",
  question:
    "A standby takes over from a relational primary: which acknowledged commits has it never seen?",
  answer: ({ figure, counted }) => [
    `Those of the primary's last moment: ${counted("acknowledgedThrownAway", "acknowledged commit", "asynchronous")} are gone; where commits wait for a standby, ${figure("acknowledgedThrownAway", "one synchronous standby")}.`,
    "An asynchronous primary acknowledges what no standby has yet.",
  ],
  source,
  claims: [],
  figures: { "–": ["acknowledgedThrownAway", "promotions", "longestOutage", "staleShare"] },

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
  faults: dies,
  duration: seconds(18),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "asynchronous",
      system: system(asynchronous),
      expect: [
        breaks(acknowledgedWritesSurvive, "no standby had them when their primary died"),
        thrownAway({ atLeast: 5, atMost: 50 }, "80 writes a second make 24 in 300 ms."),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "one synchronous standby",
      system: system({}),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        thrownAway({ atMost: 0 }, "Whoever is promoted has all that was acknowledged."),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "asynchronous, two primaries",
      system: system({ ...asynchronous, fencing: false }),
      faults: cutOff,
      expect: [
        breaks(acknowledgedWritesSurvive, "only one of two histories can stay"),
        thrownAway(
          { atLeast: 150 },
          "The old primary takes its zone's writes until the cut is over.",
        ),
        holds(relationalServersConverge),
        reached("rewound"),
      ],
    },
    {
      name: "asynchronous, fenced",
      system: system(asynchronous),
      faults: cutOff,
      expect: [
        breaks(acknowledgedWritesSurvive, "it serves alone until its lock runs out"),
        holds(
          timesThatOf(
            "asynchronous, two primaries",
            "acknowledgedThrownAway",
            { atMost: 0.6 },
            "Fencing ends it after 5 s of 13.",
            source,
          ),
        ),
        holds(relationalServersConverge),
      ],
    },
    {
      name: "synchronous, two primaries",
      system: system({ fencing: false }),
      faults: cutOff,
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(
          within(
            "staleShare",
            { atLeast: 0.002 },
            "The old primary goes on answering reads with what was.",
            source,
          ),
        ),
        thrownAway({ atMost: 0 }, "Without a standby it acknowledges nothing."),
      ],
    },
  ],
});
