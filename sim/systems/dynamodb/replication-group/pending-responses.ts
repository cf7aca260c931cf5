/** A response is held until the log record that it depends on is committed. */

import { getFullyIndexedLsn, isIndexingSynchronous } from "../index-propagation/propagation.ts";
import type { ReplicaEffects } from "../messages.ts";
import type { ReplicaState } from "./state.ts";

/**
 * Sends the responses whose writes are committed and, in synchronous indexing mode, confirmed by
 * all GSIs.
 */
export function sendCommittedResponses(state: ReplicaState, effects: ReplicaEffects): void {
  const { pending } = state;
  const upTo = isIndexingSynchronous(state) ? getFullyIndexedLsn(state) : state.committed;
  while (pending.length > 0 && pending[0]!.lsn <= upTo) {
    const { to, response } = pending.shift()!;
    if (response.kind === "done") effects.mark("write-acknowledged");
    effects.send(to, response);
  }
}
