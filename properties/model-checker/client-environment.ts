/**
 * Two clients of any store, for the model checker: their requests go to its roles as they are, and the
 * answers must fit a legal order. A system whose roles can say more of themselves has an environment of
 * its own, with the invariants that must hold after each step.
 */

import type { Request } from "../../sim/client/operation.ts";
import type { Environment } from "../../sim/kernel/search/environment.ts";
import { type Call, callsText, freshCalls } from "./calls.ts";
import { noLegalOrder } from "./no-legal-order.ts";
import { oneOfEach } from "./one-of-each.ts";
import { callsAfter, nextAskings } from "./two-clients.ts";

interface Asked {
  readonly calls: readonly Call[];
}

export interface ClientOptions {
  /** How many of the operations are puts. Default: half, rounded up. */
  readonly writes?: number | undefined;
  /** Indexes of the roles that accept requests. Default: all. */
  readonly entries?: readonly number[];
}

/** One client puts and the other gets, `operations` times in total. */
export function clientEnvironment(
  operations: number,
  members: number,
  { writes = Math.ceil(operations / 2), entries }: ClientOptions = {},
): Environment<Asked> {
  const one = oneOfEach<Asked>(({ calls }) => callsText(calls));
  const failures = new Map<Asked, string | undefined>();
  const reads = operations - writes;
  // A request ID modulo 2 identifies its client, so the less busy client leaves some IDs unused.
  const isUsed = ({ kind, request }: Request): boolean =>
    request < 2 * (kind === "put" ? writes : reads);
  return {
    initial: one({ calls: freshCalls(Math.max(2 * writes - 1, 2 * reads)) }),
    askings: ({ calls }) =>
      nextAskings(calls, members, (request) => request).filter(
        ({ to, message }) => isUsed(message as Request) && (entries?.includes(to) ?? true),
      ),
    judge(before, { asking, event, effects }) {
      const asked =
        asking < 0 || event?.kind !== "message" ? undefined : (event.message as Request).request;
      const calls = callsAfter(before.calls, asked, effects, "record")!;
      if (calls === before.calls) return { memory: before, wrong: undefined };
      const memory = one({ calls });
      if (!failures.has(memory)) failures.set(memory, noLegalOrder(calls));
      const wrong = failures.get(memory);
      return { memory, wrong: wrong && `linearizable: ${wrong}` };
    },
    whyUnchecked: () =>
      [...failures.keys()].some(hasReadAfterWrite)
        ? undefined
        : "no read followed an acknowledged write; raise --operations or --firings",
  };
}

function hasReadAfterWrite({ calls }: Asked): boolean {
  const done = calls.filter(({ state }) => state === "ok");
  const write = done.find(({ kind }) => kind === "put");
  return (
    write !== undefined && done.some(({ kind, asked }) => kind === "get" && asked >= write.answered)
  );
}
