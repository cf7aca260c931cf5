/** Reproduces the experiment in K. Kingsbury's article "Call me maybe: Riak" (2013). */

import { within } from "../../../properties/checks/figures/figures.ts";
import { setAdditionsSurvive } from "../../../properties/checks/histories/set-additions-survive.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { hotSpot, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";

/** All clients share one set. Its three replicas are all in zone b. */
const key = "set";
const clients = 5;

/** A twentieth of the additions in the article's runs. The proportions stay the same. */
const additions = 100;

/**
 * The time allowed for each addition, which is enough even if the first attempt is lost in the
 * network partition.
 */
const timePerAddition = seconds(1.5);
const duration = (timePerAddition * additions) as Duration;

/** Clients take turns as if they shared a lock. The last writer is in zone a. */
const sequentialAdditions = scriptedWorkload(
  Array.from({ length: additions }, (_, index): ScriptedRequest => {
    const change = { kind: "add" } as const;
    const call = { kind: "put", key, condition: undefined, change, bytes: 1000 } as const;
    return { at: timePerAddition * index, client: (index + 2) % clients, call };
  }),
);

/**
 * The article does not say when the network partition starts or how long it lasts. Here it covers
 * the last quarter of the run.
 */
const partition = networkPartition({
  groups: [["a"], ["b"]],
  from: (0.75 * duration) as Duration,
  until: duration,
});

const expectLostShare = (atLeast: number, atMost: number, published: string) =>
  holds(
    within(
      "lostSetAdditions",
      { atLeast, atMost },
      "About the same share of acknowledged additions is lost as in the published Riak test.",
      published,
    ),
  );

/**
 * Without a fault, each client reads the set and writes it back with one more number. When five
 * clients do so concurrently, the last write wins and drops the other clients' numbers.
 *
 * During the network partition, zone a has two machines, which is enough for R = W = 2, and neither
 * has ever stored the set. Its clients therefore start an empty set. Theirs is the last write, so
 * after recovery everything else is lost: the three quarters added earlier, and three fifths of the
 * additions during the partition. That totals 90%.
 */
export default scenario({
  name: "last-write-wins-in-riak",
  topic: "consistency",
  question: "How many writes does last-write-wins lose when five clients add to the same set?",
  answer: {
    outcome: [
      about(
        "last write wins, concurrent clients",
        ({ figure }) =>
          `last-write-wins lost ${figure("lostSetAdditions")} of concurrent additions without faults`,
      ),
      about(
        "last write wins, network partition",
        ({ figure, loss }) =>
          `with a network partition, it lost ${figure("lostSetAdditions")} of sequential additions (${loss()})`,
      ),
    ],
    result: [],
    cause: [
      about(
        "last write wins, concurrent clients",
        "Each client writes back the whole set, so the last write discards every addition that its client has not seen.",
      ),
    ],
  },
  source: "K. Kingsbury, Call me maybe: Riak, 2013; DeCandia et al., SOSP 2007, §6",
  claims: ["D2"],
  figures: { D2: ["additions", "lostSetAdditions", "siblingReads"] },
  lead: {
    picture: "versions",
    cases: ["last write wins, network partition", "sets are merged, network partition"],
    metrics: ["additions", "lostSetAdditions"],
  },

  topology: {
    timerPhases: "random",
    zones: [
      { name: "a", machines: 2, clients: 2 },
      { name: "b", machines: 3, clients: 3 },
    ],
    ...region,
  },
  workload: sequentialAdditions,
  faults: [partition],
  duration,
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "last write wins, concurrent clients",
      system: dynamo({ conflictResolution: "last-writer-wins" }),
      workload: closedLoop({
        mix: { addToSet: 1 },
        reads: "strong",
        keys: hotSpot({ share: 1, of: [key], others: uniformKeys({ keys: 1 }) }),
      }),
      faults: [],
      duration: seconds(0.25),
      expect: [
        breaks(setAdditionsSurvive, "one of two concurrent updates to the same set is discarded"),
        expectLostShare(0.57, 0.87, "2,000 acknowledged, 566 kept: 72 % lost"),
      ],
    },
    {
      name: "last write wins, network partition",
      system: dynamo({ conflictResolution: "last-writer-wins" }),
      expect: [
        breaks(setAdditionsSurvive, "the side that writes last started from an empty set"),
        expectLostShare(0.6, 0.98, "1,985 acknowledged, 176 kept: 91 % lost"),
        reached("hint-kept", 12),
      ],
    },
    {
      name: "sets are merged, network partition",
      system: dynamo(),
      expect: [holds(setAdditionsSurvive), reached("hint-kept", 12), reached("siblings-read")],
    },
  ],
});
