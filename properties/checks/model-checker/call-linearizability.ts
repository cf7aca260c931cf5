import type { Operation } from "../../../sim/client/history.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import type { RequestId } from "../../../sim/parts/requests/operation.ts";
import { linearizable } from "../histories/linearizable.ts";
import type { Call } from "./calls.ts";
import { modelCheckKey, reader, writer } from "./two-clients.ts";

/**
 * Describes a linearizability violation among the calls, or returns undefined. It uses the same
 * checker as simulation runs.
 */
export function findLinearizabilityViolation(calls: readonly Call[]): string | undefined {
  const operations = calls.flatMap((call, index) =>
    call.state === "waiting" ? [] : [toOperation(call, index)],
  );
  const { verdict, operations: involved = [] } = linearizable.check({ operations });
  if (verdict !== "broken") return undefined;
  const involvedCalls = involved.map((request) => calls[request]!);
  const sentences = involved.map((request, at) =>
    describeCall(calls[request]!, request, involvedCalls[at - 1]),
  );
  return `the clients' history is not linearizable: ${sentences.join("")}`;
}

/**
 * Converts a call into a history operation. Only the order of events matters, so time is counted in
 * responses: `returnedAt` is the position of the call's response, and `invokedAt` is the number of
 * responses that had arrived when it was sent. The request is placed half a step after that
 * response.
 */
function toOperation(
  { kind, state, asked: invokedAt, answered: returnedAt, result }: Call,
  index: number,
): Operation {
  const isPut = kind === "put";
  return {
    request: index as RequestId,
    client: isPut ? 0 : 1,
    process: isPut ? writer : reader,
    kind,
    key: modelCheckKey,
    consistency: isPut ? undefined : "strong",
    argument: isPut ? index : undefined,
    condition: undefined,
    attempt: 0,
    retryOf: undefined,
    phase: "load",
    invoked: (invokedAt + 0.5) as SimTime,
    completed: returnedAt === 0 ? undefined : (returnedAt as SimTime),
    outcome: state === "ok" || state === "fail" ? state : "info",
    result,
    version: 0,
    units: 0,
    error: undefined,
  };
}

function describeCall(call: Call, request: number, before: Call | undefined): string {
  const { kind, state, result } = call;
  const summary =
    kind === "get"
      ? `get r${request} returned ${result ?? "nothing"}`
      : `put r${request} of value ${request} ${state === "ok" ? "succeeded" : "may have succeeded"}`;
  if (before === undefined) return summary;
  const isLater = before.answered > 0 && before.answered <= call.asked;
  return `${isLater ? ", and then " : ", and concurrently "}${summary}`;
}
