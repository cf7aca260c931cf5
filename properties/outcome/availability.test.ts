import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import type { CaseResult } from "../results/run-result.ts";
import { describeAvailability, describeSlowdown, hasThrottling } from "./availability.ts";
import {
  failing,
  failure,
  fromCase,
  limit,
  requests,
  span,
  takeovers,
  violated,
  zones,
} from "./cases.test-helper.ts";
import { formatProblem } from "./findings.ts";
import { listViolations } from "./violations.ts";

const describe = (result: CaseResult) =>
  describeAvailability(result, result.facts!, listViolations(result));
const outage = span(2, 5);
const unavailable = "writes unavailable for 3 s";
const slowWrites = (before: number, during: number) => ({
  metrics: { writeLatencyBeforeFaultsP99: before, writeLatencyDuringFaultsP99: during },
});

testRule(
  "the entry has the served share and every symptom",
  fromCase((result) => describe(result)?.entry),
  [
    [{ requests: undefined }, undefined],
    [requests({ longestWait: 999_999 }), { tone: "good", text: "100 % served", servedShare: 1 }],
    [requests({ longestWait: 1e6 }), like({ tone: "good", detail: "requests waited up to 1 s" })],
    [
      requests({ longestWait: 3e5, isDelayedByFault: true }),
      like({ tone: "degraded", detail: "requests waited up to 300 ms" }),
    ],
    [
      {
        outage,
        ...requests({
          longestWait: 6e6,
          failures: [failure("throttled", 1), failure("failed", 199)],
          throttledAttempts: 4,
        }),
      },
      {
        tone: "degraded",
        text: "80 % served",
        detail: `${unavailable}, 19.9 % failed, 0.1 % throttled`,
        servedShare: 0.8,
        throttledShare: 0.001,
        writeOutage: 3e6,
      },
    ],
    [{ outage, localOutage: { ...span(1, 8), places: zones("a") } }, like({ writeOutage: 7e6 })],
    [
      { checks: [violated("availability")] },
      like({ tone: "bad", detail: "availability violated" }),
    ],
    [
      { ...requests({ throttledAttempts: 1 }), metrics: { streamReadsThrottled: 1 } },
      like({ detail: "1 attempt throttled and retried, 1 stream read throttled" }),
    ],
    [
      requests({ notSent: 250 }),
      like({ detail: "about 20 % of the workload not sent by stopped clients" }),
    ],
  ],
);

const listProblems = fromCase((result) => describe(result)!.problems.map(formatProblem));

testRule("failures below 1% are a problem only if they are the main one", listProblems, [
  [failing(failure("failed", 2), failure("aborted", 1)), ["0.2 % of requests failed"]],
  [{ outage, ...failing(failure("failed", 9)) }, [unavailable]],
  [{ outage, ...failing(failure("failed", 10)) }, [unavailable, "1 % of requests failed"]],
  [{ outage, ...failing(failure("throttled", 1)) }, [unavailable]],
  [{ outage, ...failing(failure("throttled", 10)) }, [unavailable, "1 % of requests throttled"]],
  [
    { outage, failsCapacity: "now", ...failing(failure("failed", 2), failure("throttled", 1)) },
    ["0.1 % of requests throttled", unavailable],
  ],
  [
    { failsCapacity: "now", ...failing(failure("failed", 20), failure("throttled", 30)) },
    ["3 % of requests throttled", "2 % of requests failed"],
  ],
]);

testRule("a failure names its cause", listProblems, [
  [
    { ...failing(failure("throttled", 20)), throttling: [limit()] },
    ["2 % of requests throttled (at a partition's limit)"],
  ],
  [
    { ...requests({ throttledAttempts: 3 }), throttling: [limit()] },
    ["3 attempts throttled and retried (at a partition's limit)"],
  ],
  [
    failing(failure("rejected", 20, "unsupported"), failure("rejected", 10, "invalid")),
    ["3 % of requests rejected (20 writes that the system does not support)"],
  ],
  [
    failing(failure("failed", 20, "connection-pool-timeout"), failure("failed", 10)),
    ["3 % of requests failed (the client's connections stayed busy)"],
  ],
  [
    requests({
      retriesDenied: 5,
      failures: [failure("failed", 30), failure("aborted", 20), failure("rejected", 10)],
    }),
    [
      "3 % of requests failed",
      "2 % of requests aborted (the retry quota ran out for 5 requests)",
      "1 % of requests rejected",
    ],
  ],
  [
    requests({ ownWriteConflicts: 2 }),
    ["2 writes took effect but then failed a condition when retried"],
  ],
]);

const checks = [violated("availability"), violated("availability", { violation: "no progress" })];

testRule("a long wait or a failed check is a problem if no measurement states it", listProblems, [
  [requests({ longestWait: 4_999_999 }), []],
  [requests({ longestWait: 5e6 }), ["requests waited up to 5 s"]],
  [{ checks }, ["availability violated"]],
  [{ checks: [violated("loss")] }, []],
  [{ checks, outage }, [unavailable]],
  [{ checks, ...failing(failure("failed", 10)) }, ["1 % of requests failed"]],
  [{ checks, ...requests({ throttledAttempts: 2 }) }, ["2 attempts throttled and retried"]],
  [
    { outage, checks: [violated("availability", { name: "recovers-after-healing" })] },
    ["availability violated", unavailable],
  ],
]);

testRule(
  "a slowdown beside an outage needs 90% of its length, and no takeover in it",
  fromCase((result) =>
    describe(result)!.problems.some(({ text }) => text.startsWith("faults raised")),
  ),
  [
    [{ outage, ...slowWrites(2, 2_700) }, true],
    [{ outage, ...slowWrites(2, 2_699) }, false],
    [{ outage, readOutage: span(0, 4), ...slowWrites(2, 2_700) }, false],
    [{ outage, readOutage: span(8, 9), ...slowWrites(2, 2_000) }, false],
    [{ outage, ...slowWrites(2, 3_000), ...takeovers(1e6, 6e6) }, true],
    [{ outage, ...slowWrites(2, 3_000), ...takeovers(1e6, 2e6) }, false],
    [{ outage, ...slowWrites(2, 3_000), ...takeovers(5e6) }, false],
  ],
);

testRule("a slowdown is a tenfold p99 of at least 20 ms", fromCase(describeSlowdown), [
  [slowWrites(1, 20), "faults raised p99 write latency from 1 ms to 20 ms"],
  [slowWrites(1, 19), undefined],
  [slowWrites(3, 30), /from 3 ms to 30 ms/],
  [slowWrites(3, 29), undefined],
  [slowWrites(0, 30), undefined],
  [
    {
      metrics: {
        ...slowWrites(1, 20).metrics,
        strongReadLatencyAfterFaultsP99: 4,
        strongReadLatencyDuringFaultsP99: 900,
      },
    },
    "faults raised p99 read latency from 4 ms to 900 ms",
  ],
]);

const aborted = failing(failure("aborted", 20), failure("failed", 1));

testRule(
  "contention means mostly aborted requests in an available system",
  fromCase((result) => describe(result)!.isContention),
  [
    [aborted, true],
    [{ ...aborted, outage }, false],
    [failing(failure("failed", 1)), false],
  ],
);

testRule(
  "any throttled request or attempt counts as throttling",
  fromCase((result) => hasThrottling(result, result.facts!)),
  [
    [{}, false],
    [{ requests: undefined }, false],
    [failing(failure("throttled", 1)), true],
    [requests({ throttledAttempts: 1 }), true],
  ],
);
