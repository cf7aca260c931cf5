import { quantile as sortedQuantile } from "../../../properties/metrics/quantile.ts";
import { exponential } from "../../../sim/kernel/random/distribution.ts";
import { computeDistributionMean } from "../../../sim/kernel/random/distribution-statistics.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { count, share } from "../../../sim/parts/settings/setting.ts";
import { distribution } from "../../../sim/parts/text/distribution-text.ts";
import { average, estimateByBatches } from "../estimates.ts";
import { type Model, ratio } from "../model.ts";
import { type QueueResults, runQueue } from "./run.ts";

const source = "Kleinrock, Queueing Systems I";

const settings = {
  load: ratio({
    default: 0.5,
    meaning: "Offered load, as a fraction of the total capacity.",
    source,
  }),
  servers: count({
    default: 1,
    min: 1,
    meaning: "Number of servers, each with its own queue.",
    source,
  }),
  cores: count({
    default: 1,
    min: 1,
    meaning: "Number of jobs that a server processes concurrently.",
    source,
  }),
  service: distribution({
    default: exponential({ mean: seconds(1) }),
    meaning: "Service time of a job.",
    source,
  }),
  room: count({
    default: 0,
    meaning: "Maximum number of jobs at a server, including those in service. 0 means unlimited.",
    source,
  }),
  choices: count({
    default: 1,
    min: 1,
    meaning: "Each job goes to the least loaded of this many randomly chosen servers.",
    source: "Mitzenmacher, IEEE TPDS 12(10), 2001",
  }),
  share: share({ default: 0.99, meaning: "The quantile to report for durations.", source }),
};

/** A sample quantile, which is meaningful for a batch of about 100,000 jobs. */
const quantile = (share: number) => (values: Float64Array) =>
  sortedQuantile(
    values.toSorted((one, other) => one - other),
    share,
  );

const fractionPositive = (values: Float64Array): number =>
  values.reduce((total, value) => total + (value > 0 ? 1 : 0), 0) / values.length;

/** A queueing model with Poisson arrivals. Times are in units of the mean service time. */
export const queueModel: Model<typeof settings, QueueResults> = {
  name: "queue",
  about: "jobs that arrive at random and queue for a server's CPU",
  usualSamples: 150_000,
  settings,
  measured: ["share"],
  refuse({ load, room: capacity, servers, cores, service }) {
    if (servers > 1_000 || cores > 1_000) return "expected at most 1000 servers and cores";
    const meanService = computeDistributionMean(service);
    if (!(meanService >= 1_000 && Number.isFinite(meanService))) {
      return "expected a finite mean service time of at least 1 ms, because times are whole microseconds";
    }
    if (capacity > 0 && capacity < cores)
      return `a server must have room for at least ${cores} jobs (one per core), got ${capacity}`;
    return load < 1 || capacity > 0
      ? undefined
      : "an unlimited queue needs a load below 1: lower the load or set room";
  },
  run: runQueue,
  measures: {
    timeInSystem: {
      about: "mean time from arrival to departure",
      unit: "",
      of: ({ stays }) => estimateByBatches(stays, average),
    },
    timeInSystemQuantile: {
      about: "time from arrival to departure, as a quantile",
      unit: "",
      of: ({ stays }, { share }) => estimateByBatches(stays, quantile(share)),
    },
    wait: {
      about: "mean wait before service starts",
      unit: "",
      of: ({ waits }) => estimateByBatches(waits, average),
    },
    waiting: {
      about: "fraction of jobs that have to wait",
      unit: "share",
      of: ({ waits }) => estimateByBatches(waits, fractionPositive),
    },
    jobsInSystem: {
      about: "mean number of jobs in the system",
      unit: "",
      of({ stays, length, jobTime }) {
        // By Little's law, the mean number of jobs has the same relative error as the mean time in
        // the system. `jobTime` is the number of jobs integrated over the run's `length`.
        const timeInSystem = estimateByBatches(stays, average);
        if (timeInSystem === undefined) return undefined;
        const value = jobTime / length;
        const relativeError = (timeInSystem.until - timeInSystem.from) / 2 / timeInSystem.value;
        return { value, from: value * (1 - relativeError), until: value * (1 + relativeError) };
      },
    },
    blocked: {
      about: "fraction of jobs rejected because the queue is full",
      unit: "share",
      of: ({ refused: rejected }) => estimateByBatches(rejected, average),
    },
  },
};
