/**
 * Validates the model of probabilistically bounded staleness (PBS; Bailis et al., PVLDB 5(8),
 * 2012). Each row runs a model with the settings in `with`, and compares one `measure` with the
 * `published` value. N is the replica count, and R and W are the numbers of responses that a read
 * and a write wait for.
 */

import type { Rows, Table } from "../row.ts";
import { storeDelays } from "./delays.ts";

/** The acknowledgment, read and response delays, for rows that vary only the write delay. */
const otherDelays = {
  acknowledgeDelay: "exponential 1ms",
  readDelay: "exponential 1ms",
  respondDelay: "exponential 1ms",
};

/**
 * Reference values, from 20 million draws of the same model in a separate program. Each entry is
 * [R, W, fraction of fresh reads by ms after the write].
 */
const curves = {
  ssd: [
    [1, 1, { 0: 0.9737, 0.1: 0.97784, 0.25: 0.98275, 0.5: 0.98859, 1: 0.99502, 1.5: 0.99783 }],
    [1, 1, { 2: 0.99905, 3: 0.99982 }],
    [1, 2, { 0: 0.97828, 0.25: 0.98564, 0.5: 0.99052, 1: 0.9959, 2: 0.99921, 3: 0.99985 }],
    [2, 1, { 0: 0.99941, 0.25: 0.99975, 0.5: 0.99989, 1: 0.99998 }],
  ],
  disk: [
    [1, 1, { 0: 0.43672, 1: 0.58357, 2: 0.67122, 5: 0.8182, 10: 0.92635, 20: 0.98591 }],
    [1, 1, { 30: 0.99619, 50: 0.99894, 75: 0.99943 }],
    [1, 2, { 0: 0.71292, 1: 0.77254, 2: 0.81452, 5: 0.89432, 10: 0.95621, 20: 0.99104 }],
    [1, 2, { 30: 0.99723, 50: 0.99905 }],
    [2, 1, { 0: 0.76273, 1: 0.86978, 2: 0.91846, 5: 0.97489, 10: 0.99586, 20: 0.99985 }],
  ],
} as const;

const sortByWait = (
  freshFractions: Readonly<Record<number, number>>,
): readonly (readonly [number, number])[] =>
  Object.entries(freshFractions)
    .map(([waitMs, share]) => [Number(waitMs), share] as const)
    .sort(([one], [other]) => one - other);

const curveRows: Rows = (["ssd", "disk"] as const).flatMap((store) =>
  curves[store].flatMap(([reads, writes, freshFractions]) =>
    sortByWait(freshFractions).map(([waitMs, share]) => ({
      row: `${store} R=${reads} W=${writes}, after ${waitMs} ms`,
      model: "pbs",
      with: { ...storeDelays[store], reads, writes, after: `${waitMs}ms` },
      measure: "freshReads",
      published: share,
      // Five standard errors of the proportion, plus a small margin for cases with almost no stale
      // reads.
      tolerance: Number((5 * Math.sqrt((share * (1 - share)) / 200_000) + 0.0001).toFixed(4)),
      source: "PBS model, 20 M draws",
    })),
  ),
);

/**
 * Closed-form values of the model, with exponential write delays at the given rate per ms and all
 * other delays at rate 1. Each entry is the rate, then the fraction of fresh reads for W=1 and W=2.
 */
const rateRows: Rows = (
  [
    [4, 0.942947, 0.991034],
    [2, 0.866548, 0.966637],
    [1, 0.7518, 0.91313],
    [0.5, 0.624792, 0.839197],
    [0.4, 0.586607],
    [0.25, 0.515498],
    [0.2, 0.486905, 0.75332],
    [0.1, 0.419559, 0.713221],
  ] as const
).flatMap(([rate, ...freshFractions]) =>
  freshFractions.map((share, index) => ({
    row: `W=${index + 1}, immediately after the write, rate ${rate}`,
    model: "pbs",
    with: { ...otherDelays, writeDelay: `exponential ${1 / rate}ms`, writes: index + 1 },
    measure: "freshReads",
    samples: 50_000,
    published: Number(share.toFixed(4)),
    tolerance: 0.012,
    source: "PBS model, formula",
  })),
);

const createWaitRow = (rate: number, waitMs: number) => ({
  row: `W=1, after ${waitMs} ms, rate ${rate}`,
  model: "pbs",
  with: { ...otherDelays, writeDelay: `exponential ${1 / rate}ms`, after: `${waitMs}ms` },
  measure: "freshReads",
  samples: 50_000,
});

/** Closed-form values of the wait after which 99.9% of reads see the write. */
const requiredWaitRows: Rows = (
  [
    [4, 1.011],
    [2, 2.447],
    [1, 5.514],
    [0.5, 11.855],
    [0.2, 31.202],
    [0.1, 63.638],
  ] as const
).map(([rate, waitMs]) => ({
  ...createWaitRow(rate, waitMs),
  published: 0.999,
  tolerance: 0.001,
  source: "PBS model, formula",
}));

/** The values printed in the paper: 94% and 41% immediately, and 99.9% after 1 ms and 65 ms. */
const paperRows: Rows = (
  [
    [4, 0, 0.94],
    [4, 1, 0.999],
    [0.1, 0, 0.41],
    [0.1, 65, 0.999],
  ] as const
).map(([rate, waitMs, share]) => ({
  ...createWaitRow(rate, waitMs),
  published: share,
  tolerance: share > 0.99 ? 0.001 : 0.02,
  source: "PBS 2012, §5.3",
}));

const replicaCountRows: Rows = (
  [
    [2, 0.572253],
    [5, 0.290063],
    [10, 0.182912],
  ] as const
).map(([copies, share]) => ({
  row: `N=${copies}, immediately after the write, rate 0.1`,
  model: "pbs",
  with: { ...otherDelays, writeDelay: "exponential 10ms", copies },
  measure: "freshReads",
  samples: 30_000,
  published: Number(share.toFixed(4)),
  tolerance: 0.015,
  source: "PBS model, formula",
}));

/**
 * The probability that R of N replicas respond in time, if each is slow or down with the given
 * probability. R = N models fan-out (Dean and Barroso, CACM 56(2), 2013), and a majority models
 * quorum availability.
 */
const deadlineRows: Rows = (
  [
    [10, 10, 0.01, 0.9044],
    [100, 100, 0.01, 0.366],
    [3, 3, 0.01, 0.9703],
    [3, 2, 0.01, 0.9997],
    [3, 2, 0.1, 0.972],
    [5, 3, 0.1, 0.9914],
    [3, 1, 0.1, 0.999],
  ] as const
).map(([copies, reads, slowProbability, share]) => ({
  row: `R=${reads} of N=${copies} respond in time, each slow with probability ${slowProbability * 100}%`,
  model: "pbs",
  with: {
    copies,
    reads,
    readDelay: `${1 - slowProbability} of 100us | ${slowProbability} of 1s`,
    respondDelay: "100us",
    within: "1ms",
  },
  measure: "readsInTime",
  samples: copies > 10 ? 5_000 : 50_000,
  published: share,
  tolerance: copies > 10 ? 0.03 : Number((0.025 * Math.sqrt(1 - share) + 0.0005).toFixed(4)),
  source: "binomial formula",
}));

/**
 * With random quorums, a read returns one of the last k versions with probability 1 - (1 - p)^k,
 * where p is the probability that two quorums overlap.
 */
const versionRows: Rows = (
  [
    [1, 1, 1, 0.3333],
    [1, 1, 2, 0.5556],
    [1, 1, 3, 0.7037],
    [1, 1, 5, 0.8683],
    [1, 1, 10, 0.9827],
    [1, 2, 1, 0.6667],
    [1, 2, 2, 0.8889],
    [2, 1, 5, 0.9959],
  ] as const
).map(([reads, writes, versions, share]) => ({
  row: `R=${reads} W=${writes}, k=${versions} versions`,
  model: "k-staleness",
  with: { reads, writes, versions },
  measure: "freshReads",
  published: share,
  tolerance: 0.015,
  source: "PBS 2012, §3.1",
}));

/**
 * Only 1.88 reads in a million are stale. With this many replicas, quorums almost always overlap
 * even though they are not guaranteed to.
 */
const largeClusterRows: Rows = [
  {
    row: "N=100 R=30 W=30, k=1 version",
    model: "k-staleness",
    with: { copies: 100, reads: 30, writes: 30 },
    measure: "freshReads",
    samples: 10_000,
    published: 0.999998,
    tolerance: 0.001,
    source: "PBS 2012, §3.1",
  },
];

export const pbsCurvesTable: Table = {
  name: "pbs-curves",
  title:
    "PBS (a standalone model): fraction of reads that see a write, by wait time, delay distribution, replica count and version",
  rows: [
    ...curveRows,
    ...paperRows,
    ...rateRows,
    ...requiredWaitRows,
    ...replicaCountRows,
    ...deadlineRows,
    ...versionRows,
    ...largeClusterRows,
  ],
};
