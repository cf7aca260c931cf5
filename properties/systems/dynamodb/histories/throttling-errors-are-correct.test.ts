import test from "ava";
import type { Operation } from "../../../../sim/client/history.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import type { ThrottlingReason } from "../../../../sim/systems/dynamodb/errors.ts";
import { readSample } from "../../../checks/samples/read-sample.test-helper.ts";
import { throttlingErrorsAreCorrect } from "./throttling-errors-are-correct.ts";

const { history } = readSample(`# two of three are refused
client-1  put k=1         0..5    ok
client-1  put k=2         10..12  fail
client-1  get k -> 1      20..23  fail`);

const exception = "ThrottlingException" as const;
const write = "TableWriteKeyRangeThroughputExceeded" as const;
const read = "TableReadKeyRangeThroughputExceeded" as const;

/** Builds a history whose throttled requests have these reasons. */
const createThrottledHistory = (reasons: readonly ThrottlingReason[]) => {
  let next = 0;
  const operations = history.operations.map((operation): Operation => {
    if (operation.outcome === "ok") return operation;
    const reason = reasons[next]!;
    next += 1;
    return {
      ...operation,
      error: "throttled",
      throttle: { exception, reason, resource: "orders" },
    };
  });
  return { operations };
};

test("holds when throttled requests fail promptly with the expected reasons", (t) => {
  const property = throttlingErrorsAreCorrect({ exception, read, write, within: ms(3) });
  const { verdict, checked } = property.check(createThrottledHistory([write, read]));
  t.is(verdict, "holds");
  t.is(checked, 2);
});

test("is broken by a write that is throttled with a read reason", (t) => {
  const finding = throttlingErrorsAreCorrect({ exception, read, write, within: ms(3) }).check(
    createThrottledHistory([read, read]),
  );
  t.is(finding.verdict, "broken");
  t.regex(finding.reason, /TableReadKeyRange.*expected .* \(TableWriteKeyRange/);
});

test("is broken by a different exception", (t) => {
  const provisioned = "ProvisionedThroughputExceededException";
  const property = throttlingErrorsAreCorrect({
    exception: provisioned,
    read,
    write,
    within: ms(3),
  });
  t.is(property.check(createThrottledHistory([write, read])).verdict, "broken");
});

test("is broken by a slow throttling response", (t) => {
  const finding = throttlingErrorsAreCorrect({ exception, read, write, within: ms(2) }).check(
    createThrottledHistory([write, read]),
  );
  t.is(finding.verdict, "broken");
  t.regex(finding.reason, /after 3 ms, expected at most 2 ms/);
});

test("is unknown if no request was throttled", (t) => {
  t.is(
    throttlingErrorsAreCorrect({ exception, write, within: ms(2) }).check(history).verdict,
    "unknown",
  );
});
