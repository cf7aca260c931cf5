import { addedThingsStayIn } from "../../../properties/dynamo/histories/added-things-stay-in.ts";
import { within } from "../../../properties/figures/figures.ts";
import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { hotSpot, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";

/** One set for everybody. The three machines that should keep it are all in zone b. */
const key = "set";
const clients = 5;

/** A twentieth of what the article's runs had: the shares stay the same. */
const additions = 100;

/** Time for each addition, also for one whose first attempt is lost in the cut. */
const turn = seconds(1.5);
const duration = (turn * additions) as Duration;

/** As if they shared a lock: one client after the other, and the last one is in zone a. */
const takingTurns = writtenWorkload(
  Array.from({ length: additions }, (_, index): WrittenRequest => {
    const change = { kind: "add" } as const;
    const call = { kind: "put", key, condition: undefined, change, bytes: 1000 } as const;
    return { at: turn * index, client: (index + 2) % clients, call };
  }),
);

/** The article does not say when the network is split, or for how long: here in the last quarter. */
const split = cut({ groups: [["a"], ["b"]], from: (0.75 * duration) as Duration, until: duration });

const lost = (atLeast: number, atMost: number, published: string) =>
  holds(
    within(
      "lostAdditions",
      { atLeast, atMost },
      "Of all additions that clients were told are in the set, about as many are lost as in Riak.",
      published,
    ),
  );

/**
 * Without a fault: each client reads, and puts what it read with one number more. Of five that do so at
 * the same time the last one wins, with a set that lacks the numbers of the others.
 *
 * During the split zone a has two machines, enough for R = W = 2, and neither has ever had the set. So its
 * clients begin an empty one, and as theirs is the last write, everything else goes when all has healed:
 * what was added before, three quarters, and three fifths of what is added during the split. That is 90 %.
 */
export default scenario({
  name: "last-write-wins-in-riak",
  topic: "consistency",
  question: "Five clients add to one set, and the later write wins: how many additions are lost?",
  answer: ({ figure }) => [
    `Of ${figure("additions")} additions ${figure("lostAdditions")} on a healthy network, and ${figure("lostAdditions", "last writer wins, network split")} if it splits; if sets are merged, ${figure("lostAdditions", "sets are merged, network split")}.`,
    "Of two sets made from the same old one, the later one replaces the other.",
  ],
  source: "K. Kingsbury, Call me maybe: Riak, 2013; DeCandia et al., SOSP 2007, §6",
  claims: ["D2"],
  figures: { D2: ["additions", "lostAdditions", "siblingReads"] },

  topology: {
    zones: [
      { name: "a", machines: 2, clients: 2 },
      { name: "b", machines: 3, clients: 3 },
    ],
    ...region,
  },
  workload: takingTurns,
  faults: [split],
  duration,
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "last writer wins, healthy network",
      system: dynamo({ reconciliation: "last-writer-wins" }),
      workload: closedLoop({
        mix: { addToSet: 1 },
        keys: hotSpot({ share: 1, of: [key], others: uniformKeys({ keys: 1 }) }),
      }),
      faults: [],
      duration: seconds(0.25),
      expect: [
        breaks(addedThingsStayIn, "of two changes made from the same old set one is thrown away"),
        lost(0.57, 0.87, "2,000 acknowledged, 566 kept: 72 % lost"),
      ],
    },
    {
      name: "last writer wins, network split",
      system: dynamo({ reconciliation: "last-writer-wins" }),
      expect: [
        breaks(addedThingsStayIn, "the side that writes last had begun with an empty set"),
        lost(0.6, 0.98, "1,985 acknowledged, 176 kept: 91 % lost"),
        reached("hint-kept", 12),
      ],
    },
    {
      name: "sets are merged, network split",
      system: dynamo(),
      expect: [holds(addedThingsStayIn), reached("hint-kept", 12), reached("siblings-read")],
    },
  ],
});
