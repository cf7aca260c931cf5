/**
 * One-way delays fitted to LinkedIn's data stores, on SSDs and on spinning disks (Bailis et al.,
 * PVLDB 5(8), 2012, table 3).
 */
export const fittedDelays = {
  ssd: "0.9122 of pareto 235us shape 10 | 0.0878 of exponential 602us",
  disk: "0.38 of pareto 1050us shape 1.51 | 0.62 of exponential 5464us",
} as const;

/**
 * Delays fitted to Yammer's Riak. For writes, the paper's table gives a shape of 3.35, but the
 * program that produced its results uses 3.5.
 */
const riakDelay = "0.982 of pareto 1500us shape 3.8 | 0.018 of exponential 46083us";

/** Each store's overrides of the model's default delays. */
export const storeDelays = {
  ssd: { writeDelay: fittedDelays.ssd },
  disk: { writeDelay: fittedDelays.disk },
  riak: {
    writeDelay: "0.939 of pareto 3ms shape 3.5 | 0.061 of exponential 357143us",
    acknowledgeDelay: riakDelay,
    readDelay: riakDelay,
    respondDelay: riakDelay,
  },
  "far apart": { writeDelay: fittedDelays.disk, dataCentresApart: "75ms" },
} as const;
