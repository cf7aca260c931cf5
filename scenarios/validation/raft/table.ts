/**
 * Validates Raft leader election against Ongaro's 2014 thesis. Each row runs a model with the
 * settings in `with`, and compares one `measure` with the `published` value.
 */

import {
  computeMeanElectionTime,
  computeMeanFirstTimeout,
  computeMeanTerms,
  computeSplitVoteProbability,
} from "../../../sim/systems/raft-election/closed-forms.ts";
import type { Rows, Table } from "../row.ts";

/** The formulas use the width of the timeout range, 100 ms here, as their unit of time. */
const unitTimeouts = { timerFrom: "100ms", timerUntil: "200ms", limit: "300ms" };

/** Ongaro, "Consensus: Bridging Theory and Practice", Stanford 2014, §9.2. */
const splitVotes: Rows = [
  [3, 0],
  [3, 1],
  [5, 0],
  [5, 1],
  [5, 2],
  [7, 1],
  [7, 3],
  [9, 2],
  [9, 3],
  [9, 4],
].flatMap(([members = 0, failed = 0]) =>
  [0.1, 0.2].map((latency) => {
    const probability = computeSplitVoteProbability({
      members,
      running: members - failed,
      latency,
    });
    return {
      row: `split votes, ${failed} of ${members} down, latency ${latency} of the timeout range`,
      model: "raft",
      with: { ...unitTimeouts, servers: members, failed, latency: `${latency * 100}ms` },
      measure: "splitVotes",
      published: Number(probability.toFixed(4)),
      tolerance: probability < 0.12 ? 0.02 : 0.04,
      source: "Ongaro §9.2, formula",
    };
  }),
);

/** Read from a contour plot, accurate to about one percentage point. */
const variableLatency: Rows = (
  [
    [5, 0, 0.058],
    [5, 1, 0.16],
    [5, 2, 0.385],
    [9, 4, 0.556],
  ] as const
).map(([servers, failed, published]) => ({
  row: `split votes, ${failed} of ${servers} down, latency 0.1-0.2 of the timeout range`,
  model: "raft",
  with: { ...unitTimeouts, servers, failed, latency: "uniform 10ms..20ms" },
  measure: "splitVotes",
  published,
  tolerance: 0.05,
  source: "Ongaro §9.2, figure",
}));

const oneOfFiveDown = { members: 5, running: 4, latency: 0.1 };
const oneOfFiveDownFields = {
  model: "raft",
  with: { ...unitTimeouts, failed: 1, latency: "10ms", limit: "1200ms" },
  source: "Ongaro §9.2, formula",
};

const durationRows: Rows = [
  {
    ...oneOfFiveDownFields,
    row: "first of four timeouts: mean",
    measure: "firstTimer",
    published: 100 + 100 * computeMeanFirstTimeout(4),
    tolerance: 2,
  },
  {
    ...oneOfFiveDownFields,
    row: "terms per election, latency 0.1 of the timeout range",
    measure: "terms",
    published: Number(computeMeanTerms(oneOfFiveDown).toFixed(3)),
    tolerance: 0.02,
  },
  {
    ...oneOfFiveDownFields,
    row: "election time, latency 0.1 of the timeout range: mean",
    measure: "election",
    published: Number((100 * computeMeanElectionTime(oneOfFiveDown, 0)).toFixed(1)),
    tolerance: 3,
  },
];

/**
 * Section 9.4: 10,000 elections in the AvailSim simulator, read from a graph. There are five
 * servers, with 30 to 40 ms latency and timeouts of 300 to 600 ms.
 */
const wideArea: Rows = (
  [
    ["mean", 430, 0.015],
    [0.01, 368, 0.015],
    [0.05, 372, 0.015],
    [0.1, 375, 0.015],
    [0.25, 386, 0.015],
    [0.5, 410, 0.015],
    [0.75, 446, 0.015],
    [0.9, 489, 0.02],
    [0.95, 526, 0.03],
    [0.99, 833, 0.07],
  ] as const
).map(([statistic, published, relativeTolerance]) => ({
  row: `election time, 30-40 ms latency: ${statistic === "mean" ? statistic : `p${statistic * 100}`}`,
  model: "raft",
  with: { limit: "3s", ...(statistic === "mean" ? {} : { share: statistic }) },
  measure: statistic === "mean" ? "election" : "electionQuantile",
  samples: 10_000,
  published,
  tolerance: Math.round(published * relativeTolerance),
  source: "Ongaro §9.4, AvailSim",
}));

/**
 * With two failures, the simulated mean is about 2% below the graph's, which is more than sampling
 * error. The cause is unknown. The closed form with the mean latency gives 630 ms.
 */
const wideAreaWithFailures: Rows = (
  [
    [1, 469, 10, 1.5],
    [2, 632, 25, 3],
  ] as const
).flatMap(([failed, mean, tolerance, limitSeconds]) => {
  const common = { model: "raft", samples: 10_000, source: "Ongaro §9.4, AvailSim" };
  const label = `election time, 30-40 ms latency, ${failed} of 5 down`;
  return [
    {
      ...common,
      row: `${label}: mean`,
      with: { failed, limit: `${failed + 3}s` },
      measure: "election",
      published: mean,
      tolerance,
    },
    {
      ...common,
      row: `${label}: < ${limitSeconds} s`,
      with: { failed, limit: `${limitSeconds}s` },
      measure: "elected",
      published: 0.999,
      tolerance: 0.002,
    },
  ];
});

/**
 * Section 9.4: 1,000 leader crashes on real servers, read from a graph. The thesis gives only 15 ms
 * for a round trip with a durable write, so the 2 to 4 ms message delay and 5 ms write were chosen
 * to fit. The narrower the timeout range, the more the result depends on the unknown timing
 * variance of the real machines.
 */
const localNetworkRows: Rows = (
  [
    ["150 to 155 ms", "6s", 345, 287, 0.2],
    ["150 to 300 ms", "1500ms", 181, 171, 0.06],
    ["12 to 24 ms", "500ms", 34.7, 30, 0.2],
  ] as const
).flatMap(([timeoutRange, limit, mean, median, relativeTolerance]) =>
  [mean, median].map((published, index) => ({
    ...createLeaderCrashRow(timeoutRange, limit),
    row: `leader crash, timeouts of ${timeoutRange}: ${index === 0 ? "mean" : "median"}`,
    measure: index === 0 ? "election" : "electionQuantile",
    published,
    tolerance: Number((published * relativeTolerance).toPrecision(2)),
  })),
);

function createLeaderCrashRow(timeoutRange: string, limit: string) {
  const [timerFrom = "", timerUntil = ""] = timeoutRange.replace(" ms", "").split(" to ");
  return {
    model: "raft",
    with: {
      failed: 1,
      leaderCrashes: true,
      unequalLogs: true,
      latency: "uniform 2ms..4ms",
      write: "5ms",
      timerFrom: `${timerFrom}ms`,
      timerUntil: `${timerUntil}ms`,
      limit,
    },
    calibration: true,
    source: "Ongaro §9.4, LogCabin",
  };
}

/** With identical timeouts, only timing variance broke the tie, which took at least 9.9 s. */
const fixedTimeoutRows: Rows = [
  {
    ...createLeaderCrashRow("150 to 150 ms", "9s"),
    row: "leader crash, all timeouts 150 ms: elected within 9 s",
    measure: "elected",
    samples: 300,
    published: 0,
    tolerance: 0.03,
  },
];

/**
 * A three-node etcd cluster had no stable leader for six minutes when a switch dropped packets
 * between two of the nodes.
 */
const partialPartitionRows: Rows = (
  [
    [false, 1, "Cloudflare, 2 November 2020"],
    [true, 0, "Ongaro §9.6"],
  ] as const
).map(([preVote, published, source]) => ({
  row: `1 of 3 cannot reach the leader, ${preVote ? "pre-vote" : "no pre-vote"}: elections never stop`,
  model: "half-heard-leader",
  with: { preVote },
  measure: "restless",
  published,
  tolerance: 0.05,
  source,
}));

export const raftTable: Table = {
  name: "raft",
  title: "Raft (a standalone model): how long a cluster has no leader",
  rows: [
    ...splitVotes,
    ...variableLatency,
    ...durationRows,
    ...wideArea,
    ...wideAreaWithFailures,
    ...localNetworkRows,
    ...fixedTimeoutRows,
    ...partialPartitionRows,
  ],
};
