import test from "ava";
import { sampleOutage } from "../../reports/test/sample/recording.ts";
import { createShortHistory } from "../../reports/test/sample/short-history.ts";
import { computeCallerLatencies, groupAttemptsByRequest } from "./request-latency.ts";

test("a retried request lasts from its first attempt to its last response", (t) => {
  const [first] = createShortHistory([{ invoked: 100, completed: 1_100, outcome: "info" }]);
  const again = {
    ...first!,
    invoked: 1_500,
    completed: 1_700,
    outcome: "ok",
    retryOf: first!.request,
  };
  const attempts = [first!, { ...again, request: first!.request + 1 }] as Parameters<
    typeof groupAttemptsByRequest
  >[0];
  t.like(groupAttemptsByRequest(attempts), [
    { invoked: 100, completed: 1_700, outcome: "ok", attempts },
  ]);
  t.deepEqual(computeCallerLatencies(attempts).answered, [1_600]);
});

test("the durations of grouped requests equal the caller latencies", (t) => {
  const load = sampleOutage(40).cases[0]!.operations.filter(({ phase }) => phase === "load");
  const took = groupAttemptsByRequest(load)
    .filter(({ outcome }) => outcome === "ok")
    .map(({ invoked, completed }) => completed! - invoked);
  const ascending = (waits: readonly number[]) => [...waits].sort((one, other) => one - other);
  t.true(took.length > 100);
  t.deepEqual(ascending(took), ascending(computeCallerLatencies(load).answered));
});
