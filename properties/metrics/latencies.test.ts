import {
  fromAttempts,
  healed,
  noLeader,
  put,
  retry,
  throttled,
  timedOut,
} from "./attempts.test-helper.ts";
import { computeLatencyMetrics } from "./latencies.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

const measure = fromAttempts((all) => computeLatencyMetrics("write", all));

testRule(
  "latency covers a request from its first attempt, and failures only widen its bounds",
  measure,
  [
    [[], {}],
    [
      Array.from({ length: 100 }, (_, index) => put(5, 105 - index)),
      {
        writeLatencyP50: 50,
        writeLatencyP95: 95,
        writeLatencyP99: 99,
        writeLatencyMax: 100,
        writeLatencyWithFailuresP50: 50,
        writeLatencyWithFailuresP99: 99,
        writeLatencyWithFailuresMax: 100,
        writeAttemptLatencyP50: 50,
        writeAttemptLatencyP99: 99,
        writeAttemptLatencyMax: 100,
      },
    ],
    [
      [put(0, 2), put(1, 2, noLeader), put(7, 10, retry(1))],
      like({ writeLatencyMax: 9, writeAttemptLatencyP50: 2, writeAttemptLatencyMax: 3 }),
    ],
    [
      [put(0, 2), put(0, 9, timedOut)],
      like({
        writeLatencyP50: 2,
        writeLatencyMax: [2, 9, null],
        writeLatencyWithFailuresMax: 9,
        writeAttemptLatencyMax: 2,
      }),
    ],
    [[put(0, 2), put(0, 1, noLeader)], like({ writeLatencyP50: 2, writeLatencyMax: [2, 2, null] })],
    [
      [put(0, 2), put(0, 9, throttled)],
      like({ writeLatencyMax: 2, writeLatencyWithFailuresMax: 9 }),
    ],
    [
      [put(0, 5), put(0, 3, healed)],
      like({ writeLatencyWithFailuresP50: [3, 3, 5], writeLatencyWithFailuresMax: [5, 5, null] }),
    ],
    [
      [put(0, 2), put(0, 0, timedOut, { completed: undefined })],
      like({ writeLatencyMax: [2, 2, null], writeLatencyWithFailuresMax: 2 }),
    ],
  ],
);

testRule("attempt latency leaves out retries even if the first request needed one", measure, [
  [
    [put(0, 1, noLeader), put(5, 7, retry(0))],
    like({ writeLatencyMax: 7, writeAttemptLatencyMax: 2 }),
  ],
]);
