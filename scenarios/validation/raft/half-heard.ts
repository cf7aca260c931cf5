import { oneWayCut, oneWayCutFault } from "../../../sim/faults/one-way-cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, ms, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import { duration, onOff } from "../../../sim/parts/setting.ts";
import { cluster } from "../../../sim/systems/raft-election/cluster.ts";
import { shareOf } from "../estimates.ts";
import type { Model, Sample } from "../model.ts";

const settings = {
  preVote: onOff({
    default: false,
    meaning: "Whether a server asks if it would win before it stands.",
    source: "Ongaro 2014, §9.6; etcd, PreVote",
  }),
  lasts: duration({
    default: seconds(20),
    least: seconds(5),
    most: seconds(3_600),
    meaning: "How long the leader and one of the other two do not hear one another.",
    source: "a choice; six minutes at Cloudflare",
  }),
};

interface Clusters {
  readonly all: number;
  readonly restless: number;
}

/** Three servers of Raft, two of which do not hear one another while the third hears both. */
export const halfHeard: Model<typeof settings, Clusters> = {
  name: "half-heard-leader",
  about: "three servers of Raft, one of which does not hear the leader",
  usualSamples: 300,
  settings,
  measured: [],
  run: ({ preVote, lasts }, { samples, seed }: Sample) => {
    const last = Array.from({ length: samples }, (_, index) =>
      lastElection(preVote, lasts, seed + index),
    );
    const end = from + lasts;
    return { all: samples, restless: last.filter((each) => each > end - seconds(3)).length };
  },
  measures: {
    restless: {
      about: "share of clusters that elect leaders until the end",
      unit: "share",
      of: ({ all, restless }) => shareOf(restless, all),
    },
  },
};

const from = seconds(2);

function lastElection(preVote: boolean, lasts: Duration, seed: number): SimTime {
  const until = (from + lasts) as Duration;
  const electionTimer = { min: ms(150), max: ms(300) };
  let last = at(ms(0));
  const delay = constant(ms(1));
  const simulation = createSimulation({
    seed,
    ...cluster({ servers: 3, electionTimer, firstLeader: "c", preVote }),
    network: { withinZone: delay, acrossZones: delay },
    faults: [
      ["a", "c"],
      ["c", "a"],
    ].map(([sender = "", receiver = ""]) =>
      oneWayCutFault(oneWayCut({ senders: [sender], receivers: [receiver], from, until })),
    ),
    mode: "fast",
    observers: [
      {
        onMark(_from, name, now) {
          if (name === "election-won") last = now;
        },
      },
    ],
  });
  simulation.runUntil(at(until));
  return last;
}
