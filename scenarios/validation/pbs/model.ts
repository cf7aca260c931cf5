import { type Duration, ms, toMs } from "../../../sim/kernel/time.ts";
import { count, duration, onOff, share } from "../../../sim/parts/settings/setting.ts";
import { distribution, parseDistribution } from "../../../sim/parts/text/distribution-text.ts";
import { estimateProportion, estimateQuantile } from "../estimates.ts";
import type { Model } from "../model.ts";
import { fittedDelays } from "./delays.ts";
import { createQuorumSettings, findQuorumError } from "./quorum-settings.ts";
import { type PbsResults, runTrials } from "./trials.ts";

const source = "Bailis et al., PVLDB 5(8), 2012";

const delaySetting = (meaning: string) =>
  distribution({
    default: parseDistribution(fittedDelays.ssd)!,
    meaning,
    source: `${source}, table 3`,
  });

const settings = {
  copies: count({ default: 3, min: 1, meaning: "N: the number of replicas.", source }),
  ...createQuorumSettings(source),
  writeDelay: delaySetting("Delay of a write request to a replica (W in the WARS model)."),
  acknowledgeDelay: delaySetting(
    "Delay of a replica's write acknowledgment (A in the WARS model).",
  ),
  readDelay: delaySetting("Delay of a read request to a replica (R in the WARS model)."),
  respondDelay: delaySetting("Delay of a replica's read response (S in the WARS model)."),
  writerKeepsCopy: onOff({
    default: false,
    meaning: "Whether the writer is itself a replica, whose local write takes no time.",
    source: "DeCandia et al., SOSP 2007, §4.5",
  }),
  dataCentresApart: duration({
    default: ms(0),
    meaning:
      "One-way delay between data centers, each of which has one replica. A write and its read start in random data centers. 0s means a single data center.",
    source: `${source}, §5.5`,
  }),
  after: duration({
    default: ms(0),
    meaning: "Delay between a write's acknowledgment and the read.",
    source,
  }),
  within: duration({
    default: ms(1),
    meaning: "The deadline for a read to count as in time.",
    source: "Dean and Barroso, CACM 56(2), 2013",
  }),
  share: share({
    default: 0.999,
    meaning: "The quantile to report for latencies and waits.",
    source,
  }),
};

/**
 * Probabilistically bounded staleness (PBS): how soon a read sees a write in a store without
 * repair.
 */
export const pbs: Model<typeof settings, PbsResults> = {
  name: "pbs",
  about:
    "writes and reads that are sent to all replicas and complete after the first W or R responses",
  usualSamples: 200_000,
  settings,
  measured: ["reads", "after", "within", "share"],
  refuse: findQuorumError,
  run: runTrials,
  measures: {
    readLatency: {
      about: "read latency, as a quantile",
      unit: "ms",
      of: ({ readLatency }, { reads, share }) => estimateQuantile(readLatency[reads - 1]!, share),
    },
    readsInTime: {
      about: "fraction of reads that meet the deadline",
      unit: "share",
      of: ({ readLatency }, { reads, within }) =>
        estimateFractionWithin(readLatency[reads - 1]!, within),
    },
    writeLatency: {
      about: "write latency, as a quantile",
      unit: "ms",
      of: ({ writeLatency }, { share }) => estimateQuantile(writeLatency, share),
    },
    freshReads: {
      about: "fraction of reads that see the write",
      unit: "share",
      of: ({ neededWait }, { reads, after }) =>
        estimateFractionWithin(neededWait[reads - 1]!, after),
    },
    neededWait: {
      about: "time after a write until reads see it, as a quantile",
      unit: "ms",
      of: ({ neededWait }, { reads, share }) => estimateQuantile(neededWait[reads - 1]!, share),
    },
  },
};

function estimateFractionWithin(durations: Float64Array, limit: Duration) {
  let count = 0;
  for (const length of durations) if (length <= toMs(limit)) count += 1;
  return estimateProportion(count, durations.length);
}
