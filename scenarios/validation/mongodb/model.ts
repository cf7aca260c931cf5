import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds, toMs } from "../../../sim/kernel/time.ts";
import { distribution } from "../../../sim/parts/distribution-text.ts";
import { count, duration, share } from "../../../sim/parts/setting.ts";
import { meanOf, quantileOf } from "../estimates.ts";
import type { Model } from "../model.ts";
import { type FailOver, runFailOvers } from "./fail-over.ts";

const source = "MongoDB manual, replica set elections";

const settings = {
  members: count({ default: 3, least: 3, meaning: "Of the replica set, all with data.", source }),
  latency: distribution({
    default: constant(ms(1)),
    meaning: "One-way delay of a message.",
    source: "a choice",
  }),
  heartbeatEvery: duration({
    default: seconds(2),
    least: ms(10),
    meaning: "heartbeatIntervalMillis.",
    source,
  }),
  electionTimeout: duration({
    default: seconds(10),
    least: ms(50),
    meaning: "electionTimeoutMillis.",
    source,
  }),
  share: share({ default: 0.5, meaning: "Of a length, the quantile.", source }),
};

/** MongoDB as it runs in scenarios: how soon it has another primary. */
export const mongodbModel: Model<typeof settings, readonly (FailOver | undefined)[]> = {
  name: "mongodb",
  about: "replica sets of MongoDB whose primary loses power",
  usualSamples: 300,
  settings,
  measured: ["share"],
  refuse({ members, heartbeatEvery, electionTimeout }) {
    if (members > 7) return `expected at most 7 members, which is as many as vote, got ${members}`;
    return heartbeatEvery >= electionTimeout
      ? "expected heartbeatEvery of less than electionTimeout"
      : undefined;
  },
  run: runFailOvers,
  measures: {
    silence: {
      about: "how long the first to stand has had no sign of a primary, as a quantile",
      unit: "s",
      of: (all, { share }) => quantileOf(lengthsOf(all, "silence"), share),
    },
    outage: {
      about: "how long nobody takes writes, as a quantile",
      unit: "s",
      of: (all, { share }) => quantileOf(lengthsOf(all, "outage"), share),
    },
    meanSilence: {
      about: "the mean of silence",
      unit: "s",
      of: (all) => meanOf(lengthsOf(all, "silence")),
    },
  },
};

/** Nothing, where a replica set was left without a primary: without the longest the others say too little. */
const lengthsOf = (all: readonly (FailOver | undefined)[], of: keyof FailOver): Float64Array =>
  all.includes(undefined)
    ? new Float64Array()
    : Float64Array.from(all, (each) => toMs(each![of]) / 1_000);
