/**
 * A read of `readBack` tests one write. Its metrics therefore count only a miss of that write's
 * items, and only of a write that was acknowledged no later. Checks count every missed write.
 */

import type { Operation } from "../../../sim/client/history.ts";
import { indexByRequest } from "../history-index.ts";

/** The returned function finds the write that a read of `readBack` tests, and none for other reads. */
export function indexReadBackWrites(operations: readonly Operation[]) {
  let byRequest: ReadonlyMap<number, Operation> | undefined;
  return ({ readsBack }: Operation): Operation | undefined => {
    if (readsBack === undefined) return undefined;
    byRequest ??= indexByRequest(operations);
    return byRequest.get(readsBack);
  };
}
