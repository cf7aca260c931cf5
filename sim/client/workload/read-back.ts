/** The part of a workload that reads each acknowledged write again. */

import type { Duration } from "../../kernel/time.ts";
import type { Mix, MixKind } from "./mix.ts";
import type { TransactionChoice } from "./transaction-choice.ts";

export interface ReadBack {
  /** The time from the acknowledgment to the read. */
  readonly after: Duration;
  /** A client in another Region reads or, if there are no Regions, one in another zone. Default false. */
  readonly remote?: boolean;
}

export function validateReadBack(readBack: ReadBack): ReadBack {
  if (Number.isInteger(readBack.after) && readBack.after >= 0) return readBack;
  throw new RangeError(
    `expected a duration such as ms(10) for readBack.after, got ${readBack.after}`,
  );
}

interface WriteShape {
  readonly mix: Mix;
  readonly batch?: number;
  readonly transactions?: TransactionChoice;
  readonly readBack?: ReadBack;
}

/** Returns the mean number of items that are read back per arrival, if every write succeeds. */
export function countReadBacks({ mix, batch = 1, transactions, readBack }: WriteShape): number {
  if (readBack === undefined) return 0;
  const items = transactions?.items ?? 1;
  const written: Partial<Record<MixKind, number>> = {
    ...{ get: 0, query: 0, scan: 0, transactGet: 0 },
    ...{ put: batch, delete: batch, transactWrite: items, transaction: items, move: 2 },
  };
  const weights = Object.entries(mix) as [MixKind, number][];
  const sum = (count: (kind: MixKind) => number): number =>
    weights.reduce((total, [kind, weight]) => total + weight * count(kind), 0);
  return sum((kind) => written[kind] ?? 1) / sum(() => 1);
}
