/**
 * Orders a read's replicas by their recent response times (DynamicEndpointSnitch). A replica's
 * score is its median in whole milliseconds. The score is 0 for the local replica and for one
 * without samples, so a periodic reset gives a slow replica another chance.
 */

import { exp } from "../../kernel/random/exact-math.ts";
import type { Address } from "../../kernel/role.ts";
import { between, minutes, ms, toSeconds } from "../../kernel/time.ts";
import { sortByProximity } from "./placement.ts";
import type { NodeSetup, NodeState, ReplicaTimings } from "./state.ts";

/** dynamic_snitch_update_interval */
const updateInterval = ms(100);
/** dynamic_snitch_reset_interval */
export const snitchResetInterval = minutes(10);
/** dynamic_snitch_badness_threshold */
const badnessThreshold = 1;
const windowSize = 100;
/** A sample's weight falls by a factor of e^0.75 per second. */
const decayRate = 0.75;

const toWholeMs = (time: number): number => Math.max(0, Math.floor(time / ms(1)));

const createTimings = (score: number): ReplicaTimings => ({
  samples: [],
  pending: new Map(),
  score,
  isScoreOutdated: false,
});

export function createInitialTimings(
  self: Address,
  roundTrips: NodeSetup["roundTrips"] = {},
): NodeState["timings"] {
  const peers = Object.entries(roundTrips).filter(([node]) => node !== self);
  return new Map(
    peers.map(([node, { median }]) => [node as Address, createTimings(toWholeMs(median))]),
  );
}

/** Keeps the order by proximity, unless one of its positions is far worse than it could be. */
export function sortReplicas(state: NodeState, replicas: readonly Address[]): readonly Address[] {
  // The clock may have stepped back.
  if (Math.abs(state.now - state.scoredAt) >= updateInterval) updateScores(state);
  const byProximity = sortByProximity(state, replicas, 0);
  const getScore = (node: Address): number => state.timings.get(node)?.score ?? 0;
  const byScore = byProximity.toSorted((one, other) => getScore(one) - getScore(other));
  const isBad = (node: Address, position: number): boolean =>
    getScore(node) > (1 + badnessThreshold) * getScore(byScore[position]!);
  return byProximity.some(isBad) ? byScore : byProximity;
}

export function noteReadSent({ timings, now }: NodeState, node: Address, call: number): void {
  if (!timings.has(node)) timings.set(node, createTimings(0));
  timings.get(node)!.pending.set(call, now);
}

export function noteReadEnded(
  { timings, now, setup }: NodeState,
  node: Address,
  call: number,
): void {
  const replica = timings.get(node);
  const sentAt = replica?.pending.get(call);
  if (replica === undefined || sentAt === undefined) return;
  replica.pending.delete(call);
  const milliseconds = toWholeMs(Math.min(now - sentAt, setup.config.readTimeout));
  if (replica.samples.push({ at: now, milliseconds }) > windowSize) replica.samples.shift();
  replica.isScoreOutdated = true;
}

function updateScores(state: NodeState): void {
  const { timings, now, setup } = state;
  state.scoredAt = now;
  for (const [node, replica] of timings) {
    // A read without a response counts with the whole timeout (RequestCallbacks.onExpired).
    for (const [call, sentAt] of replica.pending) {
      if (now - sentAt < setup.config.readTimeout) break;
      noteReadEnded(state, node, call);
    }
    if (replica.isScoreOutdated) replica.score = computeWeightedMedian(replica.samples);
    replica.isScoreOutdated = false;
  }
}

function computeWeightedMedian(samples: ReplicaTimings["samples"]): number {
  const latest = samples.at(-1)!.at;
  const weights = new Map<number, number>();
  let remaining = 0;
  for (const { at, milliseconds } of samples) {
    const weight = exp(-decayRate * Math.abs(toSeconds(between(at, latest))));
    weights.set(milliseconds, (weights.get(milliseconds) ?? 0) + weight);
    remaining += weight / 2;
  }
  const values = [...weights.keys()].sort((one, other) => one - other);
  return values.find((value) => (remaining -= weights.get(value)!) < 0)!;
}
