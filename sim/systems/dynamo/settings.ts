/**
 * Dynamo's settings, each with its description, unit, default and source. Values that the paper
 * does not give are assumptions.
 */

import { ms, seconds } from "../../kernel/time.ts";
import type { RingStrategy } from "../../parts/replication/ring-layout.ts";
import { machineSettings } from "../../parts/settings/machine-settings.ts";
import {
  choice,
  count,
  defaults,
  duration,
  onOff,
  type Values,
} from "../../parts/settings/setting.ts";
import type { Bug } from "./bugs.ts";

export const settings = {
  replicationFactor: count({
    native: "N",
    default: 3,
    min: 1,
    meaning: "N: the number of replicas of each key.",
    source: "SOSP '07, §6: (N, R, W) is commonly (3, 2, 2)",
  }),
  readQuorumSize: count({
    native: "R",
    default: 2,
    min: 1,
    meaning: "R: the number of replicas that a read waits for.",
    source: "SOSP '07, §6",
  }),
  writeQuorumSize: count({
    native: "W",
    default: 2,
    min: 1,
    meaning: "W: the number of replicas that a write waits for, including the coordinator.",
    source: "SOSP '07, §6",
  }),
  sloppyQuorum: onOff({
    default: true,
    meaning:
      "Whether other nodes substitute for unresponsive nodes among a key's first N (sloppy quorum).",
    source: "SOSP '07, §4.6",
  }),
  conflictResolution: choice<"client" | "last-writer-wins">({
    default: "client",
    words: ["client", "last-writer-wins"],
    meaning:
      "How concurrent versions are resolved: all are kept for the client to reconcile, or the latest timestamp wins.",
    source: "SOSP '07, §6 (business logic specific; timestamp based)",
  }),
  dottedVersionVectors: onOff({
    default: false,
    meaning:
      "Whether concurrent writes through the same coordinator are kept as siblings. With the paper's vector clocks, the later one replaces the earlier.",
    source: "dotted version vectors: Preguiça et al., 2010; Riak 2.0",
  }),
  readRepair: onOff({
    default: true,
    meaning: "Whether a read updates the replicas that returned stale versions.",
    source: "SOSP '07, §5",
  }),
  antiEntropy: onOff({
    default: true,
    meaning: "Whether nodes compare Merkle trees in the background to repair replicas.",
    source: "SOSP '07, §4.7",
  }),
  anyNodeCoordinatesReads: onOff({
    default: true,
    meaning:
      "Whether a node coordinates reads for keys that it does not store, instead of forwarding them.",
    source: "SOSP '07, §6.4; §4.5 describes forwarding them",
  }),
  partitioningStrategy: choice<RingStrategy>({
    default: "equal-shares",
    words: ["random-tokens", "random-tokens-equal-ranges", "equal-shares"],
    meaning:
      "How the ring is partitioned into key ranges and how the ranges are assigned to nodes.",
    source: "SOSP '07, §6.2: strategies 1, 2 and 3",
  }),
  numTokens: count({
    default: 8,
    min: 1,
    max: 1_536,
    meaning: "Number of virtual nodes per machine.",
    source: "assumption; SOSP '07, §6.2 compares several",
  }),
  maxVectorClockEntries: count({
    default: 10,
    min: 2,
    meaning: "Number of entries at which a vector clock drops its oldest entry.",
    source: "SOSP '07, §4.4 (say 10)",
  }),
  peerTimeout: duration({
    default: ms(50),
    min: ms(1),
    meaning:
      "Timeout after which a node considers a peer failed and contacts the next one, if there is one.",
    source: "assumption: far longer than a round trip with a slow disk",
  }),
  coordinatorTimeout: duration({
    default: ms(500),
    min: ms(1),
    meaning: "How long a coordinator tries to reach R or W replicas before the request fails.",
    source: "assumption",
  }),
  connectionTimeout: duration({
    default: seconds(1),
    min: ms(1),
    meaning:
      "How long a node or load balancer retransmits a message before it closes the connection.",
    source: "assumption: the client's timeout, after which a request is of no use",
  }),
  peerProbeInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often a node checks whether a failed peer has recovered.",
    source: "assumption; SOSP '07, §4.8.3 says 'periodically'",
  }),
  hintDeliveryInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often a node tries to deliver its hinted replicas.",
    source: "assumption; SOSP '07, §4.6 says 'periodically'",
  }),
  gossipInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often a node gossips ring membership to a random peer.",
    source: "SOSP '07, §4.8.1",
  }),
  joiningNodes: count({
    default: 0,
    meaning:
      "Number of nodes, taken from the end of the list, that start outside the ring and join later.",
    source: "chosen by the scenario",
  }),
  joinAfter: duration({
    default: seconds(5),
    meaning: "Time at which the administrator adds the joining nodes to the ring.",
    source: "chosen by the scenario",
  }),
  antiEntropyInterval: duration({
    default: seconds(1),
    min: ms(10),
    meaning: "How often a node compares Merkle trees with a random peer.",
    source: "assumption",
  }),
  ...machineSettings,
} as const;

/** The effective settings and the enabled injected bugs. */
export type Config = Values<typeof settings> & { readonly bugs: readonly Bug[] };

/** Returns the defaults with `changes` applied. Throws a RangeError if a given R or W exceeds N. */
export function configure(changes: Partial<Config> = {}): Config {
  const config = { ...defaults(settings), bugs: [], ...changes };
  for (const name of ["readQuorumSize", "writeQuorumSize"] as const)
    config[name] = changes[name] ?? Math.min(config[name], config.replicationFactor);
  const { replicationFactor, readQuorumSize, writeQuorumSize } = config;
  if (readQuorumSize <= replicationFactor && writeQuorumSize <= replicationFactor) return config;
  throw new RangeError(
    `expected readQuorumSize (R) and writeQuorumSize (W) to be at most replicationFactor (N = ${replicationFactor}), got ${readQuorumSize} and ${writeQuorumSize}`,
  );
}
