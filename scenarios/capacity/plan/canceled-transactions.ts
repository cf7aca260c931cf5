/**
 * Estimates the transactions that are canceled by throttling or by a conflict. Each item is
 * admitted on its own, and one throttled item cancels the transaction. The other items still
 * consume capacity, and the SDKs do not retry a cancellation.
 */

import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import type { Bottleneck } from "./limits.ts";
import type { Contention, TransactionMix } from "./traffic/traffic.ts";

export interface TransactionStep {
  readonly bottleneck: Bottleneck;
  /** The probability that the bottleneck throttles an attempt that reaches it. */
  readonly throttleChance: number;
  /** The fraction of the flow's units that reach the bottleneck. */
  readonly bottleneckShare: number;
  /** The flow's requests per second. */
  readonly rate: number;
  readonly partitions: number;
}

/** Fractions of the units that the transactions requested. */
export interface TransactionOutcome {
  readonly committed: number;
  /** The units that canceled transactions consume on the table. */
  readonly wasted: number;
}

/** The event simulation has a transaction coordinator, with its own tokens, in each zone. */
const coordinators = 3;

/**
 * A transaction that finds the last tokens of a grant consumes about this fraction of its items
 * other than the last. It is fitted to the event simulation.
 */
const lastGrantShare = 0.62;
/** Scales the number of transactions that arrive between two grants. */
const grantArrivalFactor = 0.85;
/** At least this fraction of the admitted units commits. */
const minCommittedShare = 0.02;

export function computeTransactionOutcome(
  { items }: TransactionMix,
  { bottleneck, throttleChance, bottleneckShare, rate, partitions }: TransactionStep,
  { minTokenRequestInterval }: Config,
): TransactionOutcome {
  const admitted = 1 - bottleneckShare * throttleChance;
  const isRead = bottleneck.throughput.direction === "read";
  if (bottleneck.resource.kind === "gsi") {
    // A GSI blocks one partition of the table at a time, and a canceled write does not reach it.
    const wasted = (Math.sqrt(admitted) - admitted) * (1 - 1 / partitions);
    return { committed: admitted, wasted };
  }
  let committed: number;
  if (bottleneck.isPartition) {
    // A read transaction reads each item twice, and only if the first round succeeds.
    const perRound = isRead ? (Math.sqrt(9 - 8 * throttleChance) - 1) / 2 : 1 - throttleChance;
    const chance = isRead ? perRound * perRound : perRound;
    committed = 1;
    for (let remainingItems = items * bottleneckShare; remainingItems > 0; remainingItems -= 1) {
      committed *= 1 - Math.min(1, remainingItems) * (1 - chance);
    }
  } else {
    // A coordinator receives its tokens in periodic grants. The items arrive together, so only one
    // transaction per grant is admitted in part.
    const transactionsPerGrant =
      1 + (grantArrivalFactor * rate * minTokenRequestInterval) / 1e6 / coordinators;
    const partlyAdmitted =
      (lastGrantShare * (1 - 1 / (isRead ? 2 * items : items))) / transactionsPerGrant;
    committed = Math.max(
      minCommittedShare * admitted,
      (admitted - partlyAdmitted) / (1 - partlyAdmitted),
    );
  }
  return { committed, wasted: Math.max(0, admitted - committed) };
}

/** For how many seconds a write transaction makes other transactions on its items fail. */
const conflictTime = { read: 0.006, write: 0.0037 };

/** @param writeRate the write transactions per second that are admitted */
export function computeConflictChance(
  { collisions, hottestShare }: Contention,
  direction: keyof typeof conflictTime,
  writeRate: number,
): number {
  const inProgress = writeRate * conflictTime[direction];
  return (collisions * inProgress) / (1 + hottestShare * inProgress);
}
