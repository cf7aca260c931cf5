/**
 * A generic model checker environment. Two clients send requests directly to a system's roles, and
 * the responses must be linearizable. A system can instead define its own environment, with
 * invariants that are checked after each step.
 */

import type { Environment } from "../../../sim/kernel/search/environment.ts";
import type { Request } from "../../../sim/parts/requests/operation.ts";
import { findLinearizabilityViolation } from "./call-linearizability.ts";
import { type Call, createCalls, serializeCalls } from "./calls.ts";
import { createInterner } from "./interner.ts";
import { listNextRequests, updateCalls } from "./two-clients.ts";

export interface ClientMemory {
  readonly calls: readonly Call[];
}

export interface ClientOptions {
  /** The number of operations that are puts. Defaults to half, rounded up. */
  readonly writes?: number | undefined;
  /** The indexes of the roles that accept requests. Defaults to all. */
  readonly entries?: readonly number[];
}

/**
 * Creates an environment in which one client sends puts and the other sends gets, `operations`
 * requests in total. In the result, `askings` lists the requests that the clients can send next.
 * `judge` updates the calls after each step and reports a violation in `wrong`.
 */
export function clientEnvironment(
  operations: number,
  members: number,
  { writes = Math.ceil(operations / 2), entries }: ClientOptions = {},
): Environment<ClientMemory> {
  const intern = createInterner<ClientMemory>(({ calls }) => serializeCalls(calls));
  const violationByMemory = new Map<ClientMemory, string | undefined>();
  const reads = operations - writes;
  // Puts have even request IDs and gets have odd ones, so the client with fewer operations leaves
  // some IDs unused.
  const isUsed = ({ kind, request }: Request): boolean =>
    request < 2 * (kind === "put" ? writes : reads);
  return {
    initial: intern({ calls: createCalls(Math.max(2 * writes - 1, 2 * reads)) }),
    askings: ({ calls }) =>
      listNextRequests(calls, members, (request) => request).filter(
        ({ to, message }) => isUsed(message as Request) && (entries?.includes(to) ?? true),
      ),
    judge(before, { requestIndex, event, effects }) {
      // `requestIndex` is -1 unless a client request caused this step.
      const startedCall =
        requestIndex < 0 || event?.kind !== "message"
          ? undefined
          : (event.message as Request).request;
      const calls = updateCalls(before.calls, startedCall, effects, "record")!;
      if (calls === before.calls) return { memory: before, wrong: undefined };
      const memory = intern({ calls });
      if (!violationByMemory.has(memory))
        violationByMemory.set(memory, findLinearizabilityViolation(calls));
      const violation = violationByMemory.get(memory);
      return { memory, wrong: violation && `linearizable: ${violation}` };
    },
    whyUnchecked: () =>
      [...violationByMemory.keys()].some(hasReadAfterWrite)
        ? undefined
        : "no read followed an acknowledged write; raise --operations or --firings",
  };
}

/** True if a successful get was sent after the first successful put was acknowledged. */
function hasReadAfterWrite({ calls }: ClientMemory): boolean {
  const done = calls.filter(({ state }) => state === "ok");
  const write = done.find(({ kind }) => kind === "put");
  return (
    write !== undefined &&
    done.some(({ kind, asked: startedCall }) => kind === "get" && startedCall >= write.answered)
  );
}
