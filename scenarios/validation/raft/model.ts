import { constant, type Distribution, uniform } from "../../../sim/kernel/random/distribution.ts";
import { streamsOf } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds, toMs } from "../../../sim/kernel/time.ts";
import { distribution } from "../../../sim/parts/distribution-text.ts";
import { count, duration, onOff, share } from "../../../sim/parts/setting.ts";
import { meanOf, quantileOf, shareOf } from "../estimates.ts";
import type { Model, Sample } from "../model.ts";
import { type Election, runElections, type Trials } from "./elections.ts";

const source = "Ongaro 2014, §9";

const settings = {
  servers: count({ default: 5, least: 1, meaning: "Members of the cluster.", source }),
  failed: count({ default: 0, meaning: "How many of them are down.", source }),
  latency: distribution({
    default: uniform({ min: ms(30), max: ms(40) }),
    meaning: "One-way delay of a message.",
    source,
  }),
  timerFrom: duration({
    default: ms(300),
    least: ms(1),
    meaning: "The shortest time after which a server that hears no leader stands.",
    source,
  }),
  timerUntil: duration({ default: ms(600), least: ms(1), meaning: "The longest.", source }),
  write: duration({ default: ms(0), meaning: "Of a durable write, before each vote.", source }),
  leaderCrashes: onOff({
    default: false,
    meaning:
      "Whether the last of those that fail has led until then, for up to half of the shortest timer.",
    source,
  }),
  unequalLogs: onOff({
    default: false,
    meaning: "Whether all logs differ in length: nobody votes for a shorter one.",
    source,
  }),
  limit: duration({
    default: seconds(5),
    least: ms(1),
    most: seconds(600),
    meaning: "How long an election is followed.",
    source: "a choice: far longer than it takes",
  }),
  share: share({ default: 0.5, meaning: "Of a length, the quantile.", source }),
};

interface Config {
  readonly servers: number;
  readonly failed: number;
  readonly latency: Distribution;
  readonly timerFrom: Duration;
  readonly timerUntil: Duration;
  readonly write: Duration;
  readonly leaderCrashes: boolean;
  readonly unequalLogs: boolean;
  readonly limit: Duration;
}

interface Elections {
  readonly all: number;
  /** Those that were over before the limit. */
  readonly ended: readonly Election[];
}

/** Raft's elections alone, without a log: how long a cluster is without a leader. */
export const raft: Model<typeof settings, Elections> = {
  name: "raft",
  about: "elections of a cluster whose timers start together",
  usualSamples: 5_000,
  settings,
  measured: ["share"],
  refuse({ servers, failed, leaderCrashes, timerFrom, timerUntil }) {
    if (servers > 26) return `expected at most 26 servers, got ${servers}`;
    if (2 * failed >= servers)
      return `expected less than half of ${servers} to fail, got ${failed}`;
    if (leaderCrashes && failed === 0)
      return "expected a leader that crashes to be among the failed";
    return timerUntil < timerFrom ? "expected timerUntil of at least timerFrom" : undefined;
  },
  run(config, sample) {
    const all = runElections(trialsOf(config, sample));
    return { all: all.length, ended: all.filter((each) => each !== undefined) };
  },
  measures: {
    splitVotes: {
      about: "share of first terms that end without a leader",
      unit: "share",
      of: ({ all, ended }) => shareOf(all - ended.filter(({ terms }) => terms === 1).length, all),
    },
    elected: {
      about: "share of elections that are over within the limit",
      unit: "share",
      of: ({ all, ended }) => shareOf(ended.length, all),
    },
    election: {
      about: "mean time until a server has a majority; after a crash, until another one hears it",
      unit: "ms",
      of: (elections, config) => meanOf(lengthsOf(elections, config)),
    },
    electionQuantile: {
      about: "the same, as a quantile",
      unit: "ms",
      of: (elections, config) => quantileOf(lengthsOf(elections, config), config.share),
    },
    firstTimer: {
      about: "mean time until the first server stands",
      unit: "ms",
      of: ({ ended }) => meanOf(Float64Array.from(ended, ({ stood }) => toMs(stood))),
    },
    terms: {
      about: "mean number of terms in an election",
      unit: "",
      of: ({ ended }) => meanOf(Float64Array.from(ended, ({ terms }) => terms)),
    },
  },
};

/** Nothing, where an election outlasted the limit: without the longest a mean says too little. */
const lengthsOf = ({ all, ended }: Elections, { leaderCrashes }: Config): Float64Array =>
  ended.length < all
    ? new Float64Array()
    : Float64Array.from(ended, ({ heard, won }) => toMs(leaderCrashes ? heard : won));

function trialsOf(config: Config, { samples, seed }: Sample): Trials {
  const { servers, failed, latency, timerFrom, timerUntil, write, leaderCrashes, limit } = config;
  const zones = Array.from({ length: servers }, (_, index) => String.fromCharCode(97 + index));
  const last = zones.at(-1)!;
  const trials: Trials = {
    seed,
    rounds: samples,
    length: limit,
    cluster: {
      servers,
      electionTimer: { min: timerFrom, max: timerUntil },
      ...(write === 0 ? {} : { flush: constant(write) }),
      // The longest is the leader's: it must be elected once.
      ...(config.unequalLogs
        ? { logLengths: zones.map((zone, index) => (zone === last ? servers : servers - index)) }
        : {}),
    },
    network: { withinZone: latency, acrossZones: latency },
    down: zones.slice(servers - failed).map((zone) => `server-${zone}`),
  };
  if (!leaderCrashes) return trials;
  const random = streamsOf(seed)("crash");
  const instants = Array.from({ length: samples }, () => random.below(Math.ceil(timerFrom / 2)));
  // Its messages take no time: its first heartbeat starts the timers of all others at one instant.
  const pairs = zones.flatMap((zone) => [
    [`${last}>${zone}`, atOnce],
    [`${zone}>${last}`, atOnce],
  ]);
  return {
    ...trials,
    cluster: { ...trials.cluster, firstLeader: last },
    network: { ...trials.network, pairs: Object.fromEntries(pairs) },
    // Elected by one write.
    downFrom: (round) => (write + instants[round]!) as Duration,
  };
}

const atOnce = constant(ms(0));
