import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds, toMs } from "../../../sim/kernel/time.ts";
import { choice, count, duration, share } from "../../../sim/parts/settings/setting.ts";
import { distribution } from "../../../sim/parts/text/distribution-text.ts";
import { estimateMean, estimateQuantile } from "../estimates.ts";
import type { Model } from "../model.ts";
import { type FailoverTimes, runFailovers } from "./failover.ts";

const source = "MongoDB manual, replica set elections";

const settings = {
  members: count({
    default: 3,
    min: 3,
    meaning: "Number of members in the replica set, all of which hold data.",
    source,
  }),
  latency: distribution({
    default: constant(ms(1)),
    meaning: "One-way delay of a message.",
    source: "modeling choice",
  }),
  heartbeatEvery: duration({
    default: seconds(2),
    min: ms(10),
    meaning: "heartbeatIntervalMillis.",
    source,
  }),
  electionTimeout: duration({
    default: seconds(10),
    min: ms(50),
    meaning: "electionTimeoutMillis.",
    source,
  }),
  fault: choice<"crash" | "kill">({
    default: "crash",
    words: ["crash", "kill"],
    meaning: "How the primary fails: crash is a silent power loss, and kill resets connections.",
    source: "modeling choice",
  }),
  share: share({ default: 0.5, meaning: "The quantile to report for durations.", source }),
};

/** Measures the time to elect a new primary in the same MongoDB model that scenarios use. */
export const mongodbModel: Model<typeof settings, readonly (FailoverTimes | undefined)[]> = {
  name: "mongodb",
  about: "MongoDB replica sets whose primary loses power or is killed",
  usualSamples: 300,
  settings,
  measured: ["share"],
  refuse({ members, heartbeatEvery, electionTimeout }) {
    if (members > 7)
      return `expected at most 7 members, MongoDB's limit for voting members, got ${members}`;
    return heartbeatEvery >= electionTimeout
      ? "heartbeatEvery must be less than electionTimeout"
      : undefined;
  },
  run: runFailovers,
  measures: {
    silence: {
      about: "time without contact with a primary until the first election starts, as a quantile",
      unit: "s",
      of: (failovers, { share }) => estimateQuantile(extractDurations(failovers, "silence"), share),
    },
    outage: {
      about: "time during which no primary accepts writes, as a quantile",
      unit: "s",
      of: (failovers, { share }) => estimateQuantile(extractDurations(failovers, "outage"), share),
    },
    meanSilence: {
      about: "mean time without contact with a primary until the first election starts",
      unit: "s",
      of: (failovers) => estimateMean(extractDurations(failovers, "silence")),
    },
  },
};

/**
 * Returns no values if any replica set failed to elect a primary, because the remaining samples
 * would be biased low.
 */
const extractDurations = (
  failovers: readonly (FailoverTimes | undefined)[],
  field: keyof FailoverTimes,
): Float64Array =>
  failovers.includes(undefined)
    ? new Float64Array()
    : Float64Array.from(failovers, (each) => toMs(each![field]) / 1_000);
