/**
 * A generic model checker environment. Two clients send requests directly to a system's roles, and
 * the responses must be linearizable. A system can instead define its own environment, with
 * invariants that are checked after each step.
 */

import type { Request } from "../../sim/client/operation.ts";
import type { Environment } from "../../sim/kernel/search/environment.ts";
import { findLinearizabilityViolation } from "./call-linearizability.ts";
import { type Call, createCalls, serializeCalls } from "./calls.ts";
import { createInterner } from "./interner.ts";
import { listNextRequests, updateCalls } from "./two-clients.ts";

interface ClientMemory {
  readonly calls: readonly Call[];
}

export interface ClientOptions {
  /** The number of operations that are puts. Defaults to half, rounded up. */
  readonly writes?: number | undefined;
  /** The indexes of the roles that accept requests. Defaults to all. */
  readonly entries?: readonly number[];
}

/** One client puts and the other gets, `operations` times in total. */
export function clientEnvironment(
  operations: number,
  members: number,
  { writes = Math.ceil(operations / 2), entries }: ClientOptions = {},
): Environment<ClientMemory> {
  const intern = createInterner<ClientMemory>(({ calls }) => serializeCalls(calls));
  const failures = new Map<ClientMemory, string | undefined>();
  const reads = operations - writes;
  // A request ID modulo 2 identifies its client, so the less busy client leaves some IDs unused.
  const isUsed = ({ kind, request }: Request): boolean =>
    request < 2 * (kind === "put" ? writes : reads);
  return {
    initial: intern({ calls: createCalls(Math.max(2 * writes - 1, 2 * reads)) }),
    askings: ({ calls }) =>
      listNextRequests(calls, members, (request) => request).filter(
        ({ to, message }) => isUsed(message as Request) && (entries?.includes(to) ?? true),
      ),
    judge(before, { asking, event, effects }) {
      const startedCall =
        asking < 0 || event?.kind !== "message" ? undefined : (event.message as Request).request;
      const calls = updateCalls(before.calls, startedCall, effects, "record")!;
      if (calls === before.calls) return { memory: before, wrong: undefined };
      const memory = intern({ calls });
      if (!failures.has(memory)) failures.set(memory, findLinearizabilityViolation(calls));
      const violation = failures.get(memory);
      return { memory, wrong: violation && `linearizable: ${violation}` };
    },
    whyUnchecked: () =>
      [...failures.keys()].some(hasReadAfterWrite)
        ? undefined
        : "no read followed an acknowledged write; raise --operations or --firings",
  };
}

function hasReadAfterWrite({ calls }: ClientMemory): boolean {
  const done = calls.filter(({ state }) => state === "ok");
  const write = done.find(({ kind }) => kind === "put");
  return (
    write !== undefined &&
    done.some(({ kind, asked: startedCall }) => kind === "get" && startedCall >= write.answered)
  );
}
