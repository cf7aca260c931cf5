import type { Completed, Invoked } from "../../../sim/client/facts.ts";
import { toItemKey } from "../../../sim/client/item-key.ts";
import type { RequestId } from "../../../sim/client/operation.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import type { Address } from "../../../sim/kernel/role.ts";
import type { Stored } from "../../../sim/kernel/system.ts";
import { at, us } from "../../../sim/kernel/time.ts";

/**
 * Adds preloaded items to the history as completed puts, so that checkers can validate reads of
 * them.
 */
export function recordPreloadedItems(stored: readonly Stored[], { onNote }: Observer): void {
  const begin = at(us(0));
  stored.forEach(({ key, sort, table, value, bytes, attributes }, index) => {
    // Number the puts from -2 downward. Client request IDs are never negative, and -1 is used for a
    // leader's own records.
    const request = (-2 - index) as RequestId;
    const item = toItemKey({ key, sort, table });
    const invoked: Invoked = {
      kind: "invoked",
      request: {
        kind: "put",
        request,
        ...item,
        value,
        condition: undefined,
        bytes,
        ...(attributes && { attributes }),
      },
      client: -1,
      attempt: 0,
      retryOf: undefined,
      phase: "service",
    };
    const completed: Completed = {
      kind: "completed",
      request,
      outcome: "ok",
      result: undefined,
      version: 1,
      units: 0,
      error: undefined,
    };
    onNote?.("before-the-run" as Address, invoked, begin);
    onNote?.("before-the-run" as Address, completed, begin);
  });
}
