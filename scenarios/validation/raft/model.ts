import { constant, uniform } from "../../../sim/kernel/random/distribution.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds, toMs } from "../../../sim/kernel/time.ts";
import { count, duration, onOff, share, type Values } from "../../../sim/parts/settings/setting.ts";
import { distribution } from "../../../sim/parts/text/distribution-text.ts";
import { estimateMean, estimateProportion, estimateQuantile } from "../estimates.ts";
import type { Model, SampleOptions } from "../model.ts";
import { type Election, type ElectionTrials, runElections } from "./elections.ts";

const source = "Ongaro 2014, §9";

const settings = {
  servers: count({ default: 5, min: 1, meaning: "Number of servers in the cluster.", source }),
  failed: count({ default: 0, meaning: "Number of servers that are down.", source }),
  latency: distribution({
    default: uniform({ min: ms(30), max: ms(40) }),
    meaning: "One-way delay of a message.",
    source,
  }),
  timerFrom: duration({
    default: ms(300),
    min: ms(1),
    meaning: "Minimum election timeout.",
    source,
  }),
  timerUntil: duration({
    default: ms(600),
    min: ms(1),
    meaning: "Maximum election timeout.",
    source,
  }),
  write: duration({
    default: ms(0),
    meaning: "Duration of the durable write before each vote.",
    source,
  }),
  leaderCrashes: onOff({
    default: false,
    meaning:
      "Whether one of the failed servers is the leader, which crashes at a random time within half of the minimum election timeout.",
    source,
  }),
  unequalLogs: onOff({
    default: false,
    meaning:
      "Whether all logs have different lengths. A server never votes for a candidate with a shorter log.",
    source,
  }),
  limit: duration({
    default: seconds(5),
    min: ms(1),
    max: seconds(600),
    meaning: "Time limit for one election.",
    source: "modeling choice: far longer than an election takes",
  }),
  share: share({ default: 0.5, meaning: "The quantile to report for durations.", source }),
};

type Config = Values<typeof settings>;

interface Elections {
  /** The total number of elections run. */
  readonly all: number;
  /** Elections that finished within the limit. */
  readonly ended: readonly Election[];
}

/** Raft leader election without log replication. Measures how long a cluster has no leader. */
export const raft: Model<typeof settings, Elections> = {
  name: "raft",
  about: "elections in a cluster whose election timers start at the same time",
  usualSamples: 5_000,
  settings,
  measured: ["share"],
  refuse({ servers, failed, leaderCrashes, timerFrom, timerUntil }) {
    if (servers > 26) return `expected at most 26 servers, got ${servers}`;
    if (2 * failed >= servers)
      return `fewer than half of the ${servers} servers may fail, got ${failed}`;
    if (leaderCrashes && failed === 0) return "leaderCrashes requires at least one failed server";
    return timerUntil < timerFrom ? "timerUntil must be at least timerFrom" : undefined;
  },
  run(config, sample) {
    const all = runElections(buildTrials(config, sample));
    return { all: all.length, ended: all.filter((each) => each !== undefined) };
  },
  measures: {
    splitVotes: {
      about: "fraction of first terms that end without a leader",
      unit: "share",
      of: ({ all, ended }) =>
        estimateProportion(all - ended.filter(({ terms }) => terms === 1).length, all),
    },
    elected: {
      about: "fraction of elections that finish within the limit",
      unit: "share",
      of: ({ all, ended }) => estimateProportion(ended.length, all),
    },
    election: {
      about:
        "mean time until a server wins a majority or, after a leader crash, until another server hears from the winner",
      unit: "ms",
      of: (elections, config) => estimateMean(extractElectionTimes(elections, config)),
    },
    electionQuantile: {
      about: "election time, as a quantile",
      unit: "ms",
      of: (elections, config) =>
        estimateQuantile(extractElectionTimes(elections, config), config.share),
    },
    firstTimer: {
      about: "mean time until the first server starts an election",
      unit: "ms",
      of: ({ ended }) => estimateMean(Float64Array.from(ended, ({ stood }) => toMs(stood))),
    },
    terms: {
      about: "mean number of terms in an election",
      unit: "",
      of: ({ ended }) => estimateMean(Float64Array.from(ended, ({ terms }) => terms)),
    },
  },
};

/**
 * Returns the election times in ms. Returns no values if any election exceeded the limit, because
 * the remaining samples would be biased low.
 */
const extractElectionTimes = (
  { all, ended }: Elections,
  { leaderCrashes }: Config,
): Float64Array =>
  ended.length < all
    ? new Float64Array()
    : Float64Array.from(ended, ({ heard, won }) => toMs(leaderCrashes ? heard : won));

function buildTrials(config: Config, { samples, seed }: SampleOptions): ElectionTrials {
  const { servers, failed, latency, timerFrom, timerUntil, write, leaderCrashes, limit } = config;
  // Zones are named "a", "b" and so on.
  const zones = Array.from({ length: servers }, (_, index) => String.fromCharCode(97 + index));
  const lastZone = zones.at(-1)!;
  // The leader has the longest log, so that it wins the initial election.
  const logLengths = zones.map((zone, index) => (zone === lastZone ? servers : servers - index));
  const trials: ElectionTrials = {
    seed,
    rounds: samples,
    length: limit,
    cluster: {
      servers,
      electionTimer: { min: timerFrom, max: timerUntil },
      ...(write === 0 ? {} : { flush: constant(write) }),
      ...(config.unequalLogs && { logLengths }),
    },
    network: { withinZone: latency, acrossZones: latency },
    down: zones.slice(servers - failed).map((zone) => `server-${zone}`),
  };
  if (!leaderCrashes) return trials;
  const random = createStreams(seed)("crash");
  const crashOffsets = Array.from({ length: samples }, () =>
    random.below(Math.ceil(timerFrom / 2)),
  );
  // The leader's messages take no time, so its first heartbeat starts all election timers at the
  // same instant.
  const pairs = zones.flatMap((zone) => [
    [`${lastZone}>${zone}`, noDelay],
    [`${zone}>${lastZone}`, noDelay],
  ]);
  return {
    ...trials,
    cluster: { ...trials.cluster, firstLeader: lastZone },
    network: { ...trials.network, pairs: Object.fromEntries(pairs) },
    // The initial election takes one durable write.
    downFrom: (round) => (write + crashOffsets[round]!) as Duration,
  };
}

const noDelay = constant(ms(0));
