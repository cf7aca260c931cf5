import { oneWayCutFault, oneWayPartition } from "../../../sim/faults/one-way-cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, ms, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import { duration, onOff } from "../../../sim/parts/settings/setting.ts";
import { createRaftCluster } from "../../../sim/systems/raft-election/cluster.ts";
import { estimateProportion } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";

const settings = {
  preVote: onOff({
    default: false,
    meaning: "Whether a server runs a pre-vote before starting an election.",
    source: "Ongaro 2014, §9.6; etcd, PreVote",
  }),
  lasts: duration({
    default: seconds(20),
    min: seconds(5),
    max: seconds(3_600),
    meaning: "How long the leader and one of the two followers cannot reach each other.",
    source: "modeling choice; the Cloudflare incident lasted six minutes",
  }),
};

interface ClusterCounts {
  readonly all: number;
  /** The number of clusters that elected a leader in the last 3 s of the partition. */
  readonly restless: number;
}

/**
 * Three Raft servers in a partial network partition: two cannot reach each other, and the third
 * reaches both.
 */
export const partialPartitionModel: Model<typeof settings, ClusterCounts> = {
  name: "half-heard-leader",
  about: "three Raft servers, one of which cannot reach the leader",
  usualSamples: 300,
  settings,
  measured: [],
  run: ({ preVote, lasts: partitionLength }, { samples, seed }: SampleOptions) => {
    const lastElections = Array.from({ length: samples }, (_, index) =>
      findLastElectionTime(preVote, partitionLength, seed + index),
    );
    const end = partitionStart + partitionLength;
    return {
      all: samples,
      restless: lastElections.filter((each) => each > end - seconds(3)).length,
    };
  },
  measures: {
    restless: {
      about: "fraction of clusters that keep electing leaders until the partition ends",
      unit: "share",
      of: ({ all, restless }) => estimateProportion(restless, all),
    },
  },
};

const partitionStart = seconds(2);

function findLastElectionTime(preVote: boolean, partitionLength: Duration, seed: number): SimTime {
  const until = (partitionStart + partitionLength) as Duration;
  const electionTimer = { min: ms(150), max: ms(300) };
  let lastElection = at(ms(0));
  const blockLink = (sender: string, receiver: string) =>
    oneWayCutFault(
      oneWayPartition({ senders: [sender], receivers: [receiver], from: partitionStart, until }),
    );
  const onMark = (_from: unknown, name: string, now: SimTime): void => {
    if (name === "election-won") lastElection = now;
  };
  const delay = constant(ms(1));
  const simulation = createSimulation({
    seed,
    ...createRaftCluster({ servers: 3, electionTimer, firstLeader: "c", preVote }),
    network: { withinZone: delay, acrossZones: delay },
    faults: [blockLink("a", "c"), blockLink("c", "a")],
    mode: "fast",
    observers: [{ onMark }],
  });
  simulation.runUntil(at(until));
  return lastElection;
}
