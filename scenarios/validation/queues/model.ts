import { quantile as sortedQuantile } from "../../../properties/metrics/quantile.ts";
import { exponential } from "../../../sim/kernel/random/distribution.ts";
import { meanOf } from "../../../sim/kernel/random/distribution-statistics.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { distribution } from "../../../sim/parts/distribution-text.ts";
import { count, share } from "../../../sim/parts/setting.ts";
import { average, inBatches } from "../estimates.ts";
import { type Model, ratio } from "../model.ts";
import { type Queue, runQueue } from "./run.ts";

const source = "Kleinrock, Queueing Systems I";

const settings = {
  load: ratio({
    default: 0.5,
    meaning: "Work that comes, as a share of what can be done.",
    source,
  }),
  servers: count({
    default: 1,
    least: 1,
    meaning: "How many there are, each with a queue.",
    source,
  }),
  cores: count({ default: 1, least: 1, meaning: "Jobs that a server works on at a time.", source }),
  service: distribution({
    default: exponential({ mean: seconds(1) }),
    meaning: "How long a job takes.",
    source,
  }),
  room: count({
    default: 0,
    meaning: "Jobs that a server has room for, those at work among them; 0: for all.",
    source,
  }),
  choices: count({
    default: 1,
    least: 1,
    meaning: "Of so many servers, drawn at random, a job goes to the one with the fewest.",
    source: "Mitzenmacher, IEEE TPDS 12(10), 2001",
  }),
  share: share({ default: 0.99, meaning: "Of a length, the quantile.", source }),
};

/** A rank that a stretch of a tenth of a million jobs tells something of. */
const quantile = (share: number) => (values: Float64Array) =>
  sortedQuantile(
    values.toSorted((one, other) => one - other),
    share,
  );

const positive = (values: Float64Array): number =>
  values.reduce((found, value) => found + (value > 0 ? 1 : 0), 0) / values.length;

/** Jobs that come at random, wait for a processor, and go. Times are in units of the mean service. */
export const queue: Model<typeof settings, Queue> = {
  name: "queue",
  about: "jobs that come at random and wait for a server's processor",
  usualSamples: 150_000,
  settings,
  measured: ["share"],
  refuse({ load, room, servers, cores, service }) {
    if (servers > 1_000 || cores > 1_000) return "expected at most 1000 servers and cores";
    if (!(meanOf(service) >= 1_000 && Number.isFinite(meanOf(service)))) {
      return "expected a service of 1 ms or more in the mean: times are whole microseconds";
    }
    if (room > 0 && room < cores) return `expected room for ${cores} jobs at least, got ${room}`;
    return load < 1 || room > 0
      ? undefined
      : "expected a load below 1, or room for some jobs alone";
  },
  run: runQueue,
  measures: {
    timeInSystem: {
      about: "mean time from coming to going",
      unit: "",
      of: ({ stays }) => inBatches(stays, average),
    },
    timeInSystemQuantile: {
      about: "the same, as a quantile",
      unit: "",
      of: ({ stays }, { share }) => inBatches(stays, quantile(share)),
    },
    wait: {
      about: "mean time before the work on a job begins",
      unit: "",
      of: ({ waits }) => inBatches(waits, average),
    },
    waiting: {
      about: "share of jobs that have to wait",
      unit: "share",
      of: ({ waits }) => inBatches(waits, positive),
    },
    jobsInSystem: {
      about: "mean number of jobs that are there",
      unit: "",
      of({ stays, length, jobTime }) {
        // Little's law: as sure as the mean stay is.
        const stay = inBatches(stays, average);
        if (stay === undefined) return undefined;
        const value = jobTime / length;
        const doubt = (stay.until - stay.from) / 2 / stay.value;
        return { value, from: value * (1 - doubt), until: value * (1 + doubt) };
      },
    },
    blocked: {
      about: "share of jobs that find no room",
      unit: "share",
      of: ({ refused }) => inBatches(refused, average),
    },
  },
};
