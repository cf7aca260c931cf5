/**
 * The checker's account of one partition's reads or writes on one node, without global admission
 * control (ATC '22, §4.1.1): its allocation, its burst capacity and the partition limit.
 */

import {
  addToReferenceBucket,
  createReferenceBucket,
  getLevelAt,
  type ReferenceBucket,
  resizeReferenceBucket,
} from "./reference-bucket.ts";

export interface ShareLedger {
  readonly allocated: ReferenceBucket;
  /** Receives only what overflows `allocated`. */
  readonly burst: ReferenceBucket;
  readonly limit: ReferenceBucket;
  readonly burstSeconds: number;
  /** False once a decision was so close that rounding determined which bucket paid. */
  isExact: boolean;
}

/** In capacity units. */
const roundingError = 0.001;

export const createFullBucket = (rate: number, at: number): ReferenceBucket =>
  createReferenceBucket({ rate, capacity: rate, level: rate }, at);

export const createShareLedger = (
  share: number,
  limit: number,
  burstSeconds: number,
  at: number,
): ShareLedger => ({
  allocated: createFullBucket(share, at),
  burst: createReferenceBucket({ rate: 0, capacity: share * burstSeconds, level: 0 }, at),
  limit: createFullBucket(limit, at),
  burstSeconds,
  isExact: true,
});

function addAllocated({ allocated, burst }: ShareLedger, units: number, at: number): void {
  addToReferenceBucket(burst, addToReferenceBucket(allocated, units, at), at);
}

export function changeShare(ledger: ShareLedger, share: number, at: number): void {
  addAllocated(ledger, 0, at);
  resizeReferenceBucket(ledger.allocated, share, share, at);
  resizeReferenceBucket(ledger.burst, 0, share * ledger.burstSeconds, at);
}

/**
 * Returns the bucket that must pay for a request, or undefined if it must be throttled. A full bucket
 * pays for a request of any size. A burst also needs tokens in `node`, and `mayBurst` to be true.
 */
export function findPayer(
  ledger: ShareLedger,
  tokens: number,
  node: ReferenceBucket | undefined,
  mayBurst: boolean,
  at: number,
): "allocated" | "burst" | undefined {
  addAllocated(ledger, 0, at);
  const canPay = (bucket: ReferenceBucket): boolean => {
    if (bucket.capacity === 0) return false;
    const surplus = getLevelAt(bucket, at) - Math.min(tokens, bucket.capacity);
    if (surplus !== 0 && Math.abs(surplus) < roundingError) ledger.isExact = false;
    return surplus >= 0;
  };
  if (!canPay(ledger.limit)) return undefined;
  if (canPay(ledger.allocated)) return "allocated";
  return mayBurst && canPay(ledger.burst) && (node === undefined || canPay(node))
    ? "burst"
    : undefined;
}

/** Charges tokens, or refunds them if `tokens` is negative. */
export function chargeShare(
  ledger: ShareLedger,
  payer: "allocated" | "burst",
  tokens: number,
  node: ReferenceBucket | undefined,
  at: number,
): void {
  if (payer === "allocated") addAllocated(ledger, -tokens, at);
  else addToReferenceBucket(ledger.burst, -tokens, at);
  addToReferenceBucket(ledger.limit, -tokens, at);
  if (node !== undefined) addToReferenceBucket(node, -tokens, at);
}
