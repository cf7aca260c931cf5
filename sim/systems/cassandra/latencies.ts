/**
 * Tracks a coordinator's read latencies, whose p99 is the threshold for speculative retry
 * (ColumnFamilyStore.updateSpeculationThreshold). Failed reads count, and samples decay slowly, so
 * a node whose reads have timed out does not speculate for a while.
 */

import { exp } from "../../kernel/random/exact-math.ts";
import type { Address } from "../../kernel/role.ts";
import { type Duration, seconds } from "../../kernel/time.ts";
import type { NodeState } from "./state.ts";

/** The half-life is one minute (DecayingEstimatedHistogramReservoir). */
const meanLifetime = seconds(60) / Math.LN2;

/** The upper bounds of the buckets in µs, which grow by 20% (EstimatedHistogram). */
const bounds = [1];
while (bounds.at(-1)! < Number.MAX_SAFE_INTEGER)
  bounds.push(Math.max(bounds.at(-1)! + 1, Math.round(1.2 * bounds.at(-1)!)));

/** Returns how long a read of these replicas may take before another replica is contacted. */
export function getSlowReadThreshold(state: NodeState, replicas: readonly Address[]): Duration {
  if (!state.readLatencies.isEstimated) return state.slowRead;
  const { roundTrips, config } = state.setup;
  let slowest = 1;
  for (const each of replicas) slowest = Math.max(slowest, roundTrips![each]!.p99);
  return (slowest + Math.max(0, config.nodeCpuTimePerRequest - config.includedBacklog)) as Duration;
}

export function noteLatency(
  state: NodeState,
  latency: number,
  replicas: readonly Address[] = [],
): void {
  const { readLatencies, setup } = state;
  // The healthy reads of the first interval also stand for those before the run.
  const isTypical = readLatencies.isEstimated && latency <= getSlowReadThreshold(state, replicas);
  addSample(state, latency, isTypical ? 1 + meanLifetime / getUpdateInterval(setup.config) : 1);
}

export function addSample(
  { readLatencies: { weights } }: NodeState,
  latency: number,
  weight = 1,
): void {
  let bucket = 0;
  while (bounds[bucket]! < latency) bucket += 1;
  while (weights.length <= bucket) weights.push(0);
  weights[bucket]! += weight;
}

/** Cassandra updates the threshold once per read timeout. The model uses its gossip timer. */
const getUpdateInterval = ({ readTimeout, gossipInterval }: NodeState["setup"]["config"]): number =>
  Math.ceil(readTimeout / gossipInterval) * gossipInterval;

/** Called once per gossip interval. */
export function updateSlowReadThreshold(state: NodeState): void {
  const { readLatencies, setup } = state;
  const { weights } = readLatencies;
  const interval = getUpdateInterval(setup.config);
  if (weights.length === 0 || ++readLatencies.rounds * setup.config.gossipInterval < interval)
    return;
  readLatencies.rounds = 0;
  readLatencies.isEstimated = false;
  let remaining = 0.99 * weights.reduce((sum, each) => sum + each, 0);
  state.slowRead = bounds.at(weights.findIndex((each) => (remaining -= each) <= 0)) as Duration;
  const decay = exp(-interval / meanLifetime);
  for (const bucket of weights.keys()) weights[bucket]! *= decay;
}
