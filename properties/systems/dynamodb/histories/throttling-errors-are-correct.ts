import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { type Duration, toSeconds } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Throttle, ThrottlingReason } from "../../../../sim/systems/dynamodb/errors.ts";
import { defineHistoryCheck, type HistoryCheck } from "../../../contracts/property.ts";

/**
 * The exception, throttling reasons and maximum latency expected of a case's throttled requests.
 */
interface ExpectedThrottling {
  readonly exception: Throttle["exception"];
  /** If `read` or `write` is omitted, no request of that kind may be throttled. */
  readonly read?: ThrottlingReason;
  readonly write?: ThrottlingReason;
  /** The max latency of a throttled request. */
  readonly within: Duration;
}

/**
 * Checks that throttled requests fail promptly, with DynamoDB's documented exception and reason.
 */
export const throttlingErrorsAreCorrect = (expected: ExpectedThrottling): HistoryCheck =>
  defineHistoryCheck({
    name: "throttling-errors-are-correct",
    label: "throttling errors are correct",
    aspect: "other",
    violation: "wrong or late throttling errors",
    statement: `Every throttled request fails with ${expected.exception} and the correct reason within ${toSeconds(expected.within) * 1_000} ms.`,
    source: "developer guide, throttling diagnostics and programming errors",

    check({ operations }) {
      const throttled = operations.filter(
        ({ phase, error }) => phase === "load" && error === "throttled",
      );
      const checked = throttled.length;
      if (checked === 0) return { verdict: "unknown", checked, reason: "no request was throttled" };
      for (const operation of throttled) {
        const problem = findThrottlingError(operation, expected);
        if (problem === undefined) continue;
        const { process, request, invoked } = operation;
        const reason = `${process}'s r${request} ${problem}`;
        const at = operation.completed ?? invoked;
        return { verdict: "broken", checked, reason, at, operations: [request] };
      }
      return {
        verdict: "holds",
        checked,
        reason: `${counted(checked, "throttled request")} failed promptly with the expected exception and reason`,
      };
    },
  });

function findThrottlingError(
  operation: Operation,
  expected: ExpectedThrottling,
): string | undefined {
  const { throttle, invoked, completed } = operation;
  const reason = isWrite(operation) ? expected.write : expected.read;
  if (throttle?.exception !== expected.exception || throttle.reason !== reason) {
    const actual = `${throttle?.exception ?? "no exception"} (${throttle?.reason ?? "no reason"})`;
    return `was throttled with ${actual}, expected ${expected.exception} (${reason ?? "no reason"})`;
  }
  const latency = (completed ?? invoked) - invoked;
  if (latency <= expected.within) return undefined;
  return `was throttled after ${latency / 1_000} ms, expected at most ${expected.within / 1_000} ms`;
}
