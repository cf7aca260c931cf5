import { ms, toMs } from "../../../sim/kernel/time.ts";
import { count, duration, onOff } from "../../../sim/parts/settings/setting.ts";
import { distribution, parseDistribution } from "../../../sim/parts/text/distribution-text.ts";
import { estimateMean, estimateProportion } from "../estimates.ts";
import type { Model } from "../model.ts";
import { fittedDelays } from "../pbs/delays.ts";
import { createQuorumSettings, findQuorumError } from "../pbs/quorum-settings.ts";
import { type ReadResults, runDynamo } from "./run.ts";

const source = "DeCandia et al., SOSP 2007, §6";

const settings = {
  machines: count({ default: 5, min: 2, meaning: "Number of machines on the ring.", source }),
  copies: count({
    default: 3,
    min: 1,
    meaning: "N: the number of replicas of each key.",
    source,
  }),
  ...createQuorumSettings(source),
  delay: distribution({
    default: parseDistribution(fittedDelays.ssd)!,
    meaning: "One-way delay between machines.",
    source: "Bailis et al., PVLDB 5(8), 2012, table 3",
  }),
  after: duration({
    default: ms(0),
    meaning: "Delay between a write's acknowledgment and the read.",
    source,
  }),
  readsByKeeper: onOff({
    default: false,
    meaning:
      "Whether the client sends a read directly to a replica of the key. If off, a machine without a replica coordinates the read.",
    source: "DeCandia et al., SOSP 2007, §6.4",
  }),
};

/** Measures how soon reads see a write in the same Dynamo model that scenarios use. */
export const dynamoModel: Model<typeof settings, ReadResults> = {
  name: "dynamo",
  about: "the full Dynamo model, on machines with instant disks",
  usualSamples: 5_000,
  settings,
  measured: [],
  refuse({ machines, copies, reads, writes }) {
    if (machines > 100) return `expected at most 100 machines, got ${machines}`;
    if (machines <= copies)
      return `the number of machines must exceed the replica count of ${copies}, got ${machines}`;
    return findQuorumError({ copies, reads, writes });
  },
  run: runDynamo,
  measures: {
    freshReads: {
      about: "fraction of reads that see the write",
      unit: "share",
      of: ({ fresh, answered }) => estimateProportion(fresh, answered),
    },
    readLatency: {
      about: "mean read latency",
      unit: "ms",
      of: ({ took }) => estimateMean(Float64Array.from(took, toMs)),
    },
  },
};
