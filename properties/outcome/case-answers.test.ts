import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { PropertyResult } from "../results/run-result.ts";
import { listCaseAnswers } from "./case-answers.ts";
import {
  check,
  fromRun,
  linearizable,
  losing,
  requests,
  span,
  subject,
} from "./cases.test-helper.ts";
import { describeOwnAnswer } from "./run-summary.ts";

const answers = fromRun((run) =>
  listCaseAnswers(run)
    .map(({ name, tone, text }) => `${tone} ${name}: ${text}`)
    .join(" | "),
);

const createLimit = (verdict: PropertyResult["verdict"], measured = "80 ms") => ({
  checks: [
    check("p99", {
      ...{ kind: "figure", verdict, expectation: verdict },
      limit: { subject: "write p99", range: "at most 50 ms", measured },
    }),
  ],
  result: { verdict },
});
const down = { outage: span(2, 5) };
const named = (...metrics: string[]) => ({ lead: { metrics } });

testRule("an answer has lost data, a limit, named figures, and then the worst finding", answers, [
  [[linearizable], {}, "good A: Available and consistent."],
  [
    [{ ...down, ...losing({ missing: 2 }), ...createLimit("broken") }],
    {},
    "bad A: 2 writes lost; write p99: 80 ms, but must be at most 50 ms.",
  ],
  [[createLimit("broken")], {}, "bad A: Write p99: 80 ms, but must be at most 50 ms."],
  [
    [{ ...down, ...createLimit("broken", "3 s") }],
    {},
    'bad A: "p99" fails; writes unavailable for 3 s.',
  ],
  [[createLimit("unknown")], {}, 'unknown A: "p99" is unknown.'],
  [
    [{ ...down, ...createLimit("holds", "20 ms") }],
    {},
    "degraded A: Write p99: 20 ms; writes unavailable for 3 s; meets the expectations.",
  ],
  [
    [{ ...down, metrics: { failovers: 3 } }],
    named("failovers"),
    "degraded A: Failovers: 3; writes unavailable for 3 s.",
  ],
  [
    [{ ...down, metrics: { streamRecordsDiscarded: 30 } }],
    {},
    "degraded A: 30 stream records discarded; writes unavailable for 3 s.",
  ],
  [
    [{ ...linearizable, throughput: 91 }],
    {},
    "good A: Served 91 requests/s; available and consistent.",
  ],
]);

const waiting = (seconds: number, outage = span(2, 5)) => ({
  outage,
  ...requests({ longestWait: seconds * 1e6 }),
});

testRule("answers that read alike add the figure in which they differ most", answers, [
  [
    [waiting(120), waiting(3.1)],
    {},
    "degraded A: Writes unavailable for 3 s; longest wait: 120 s. | degraded B: Writes unavailable for 3 s; longest wait: 3.10 s.",
  ],
  [[waiting(3.4), waiting(3.1)], {}, "degraded every case: Writes unavailable for 3 s."],
  [
    [waiting(120, span(2, 12)), waiting(3.1)],
    {},
    "degraded A: Writes unavailable for 10 s. | degraded B: Writes unavailable for 3 s.",
  ],
]);

testRule("an author's answer replaces the others, but cannot hide lost data", answers, [
  [[down], { explanation: "Briefly." }, ""],
  [[losing({ missing: 2 })], { explanation: "Briefly." }, "bad A: 2 writes lost."],
  [[down, down], { ...subject(), explanation: "Briefly." }, ""],
]);

testRule("an author's answer gains the outcome's figure", fromRun(describeOwnAnswer), [
  [[down], { explanation: "For 3 s. Why.", cause: "Why." }, "For 3 s. Why."],
  [
    [down],
    { explanation: "Within 30 s. Why.", cause: "Why." },
    "Within 30 s. Writes unavailable for 3 s. Why.",
  ],
]);
