import { testRule } from "../metrics/rule-table.test-helper.ts";
import {
  burst,
  capacity,
  failing,
  failure,
  fromRun,
  limit,
  linearizable,
  losing,
  predicted,
  span,
  stale,
  subject,
  violated,
  writes,
} from "./cases.test-helper.ts";
import { describeOutcome, formatHeadline } from "./outcome.ts";

const headline = fromRun((run) => {
  const outcome = describeOutcome(run);
  return `${outcome.tone}: ${formatHeadline(outcome)}`;
});
const lossy = losing({ missing: 2 });
const down = { outage: span(2, 5), ...writes({ checked: 0 }) };
const broken = { verdict: "broken" } as const;
const missed = { result: broken };

testRule("the main case does not hide another case's problem", headline, [
  [[], {}, "unknown: Result unknown"],
  [[linearizable, linearizable], {}, "good: Available and consistent"],
  [[linearizable, down], {}, "good: Available and consistent (case: A)"],
  [[down, down], {}, "degraded: Writes unavailable for 3 s (case: A)"],
  [[lossy, lossy], {}, "bad: 2 writes lost (case: A)"],
  [
    [lossy, linearizable],
    { lead: { cases: [1] } },
    'bad: Available and consistent in the case "B". In the case "A": 2 writes lost',
  ],
  [[{ bursts: [burst] }, lossy], {}, /burst capacity in the case "A"/],
  [
    [linearizable, { checks: [violated("loss", predicted)] }],
    {},
    "good: Available and consistent (case: A)",
  ],
  [
    [missed, lossy, down],
    broken,
    'degraded: A check failed in the case "A". In the case "C": writes unavailable for 3 s',
  ],
  [[missed, lossy, failing(failure("failed", 20))], broken, /"C": 2 % of requests failed$/],
  [[missed, lossy], broken, /"B": 2 writes lost$/],
  [[{ ...missed, ...lossy }, down], broken, "bad: 2 writes lost (case: A)"],
  [
    [{ result: { verdict: "unknown" } }, lossy],
    { verdict: "unknown" },
    "unknown: Result unknown (case: A)",
  ],
]);

testRule(
  "a scenario's answer gets the worst tone of its cases, and one serious problem that it omits",
  headline,
  [
    [[{}, lossy], subject(), 'bad: Sync was slower. In the case "B": 2 writes lost'],
    [[{}, down], subject(), "good: Sync was slower"],
    [
      [{}, { ...lossy, checks: [violated("other", predicted)] }],
      subject(),
      "good: Sync was slower",
    ],
    [[down, lossy], subject({ cases: [1] }), "bad: Sync was slower"],
    [[{ ...down, ...lossy }], subject({ covers: ["loss"] }), "bad: Sync was slower"],
    [[losing({ missing: 2, unread: 1 }), lossy], subject(), "bad: Sync was slower; 2 writes lost"],
    [
      [losing({ unread: 1 })],
      subject(),
      "degraded: Sync was slower; 1 write missed by the final reads",
    ],
    [[{ checks: [violated("other")] }], subject(), "bad: Sync was slower; other violated"],
    [[{ ...down, checks: [violated("other", predicted)] }], subject(), "degraded: Sync was slower"],
    [
      [{}],
      { ...subject(), verdict: "unknown" },
      "unknown: Sync was slower; the run did not fail as predicted",
    ],
    [
      [missed],
      { ...subject(), ...broken },
      "degraded: Sync was slower; a metric is outside the range that the scenario predicts",
    ],
    [
      [{ ...missed, ...lossy }, lossy],
      { ...subject(), ...broken },
      /^bad: Sync was slower. In the case "A": 2 writes lost, a metric/,
    ],
  ],
);

testRule(
  "a capacity answer leaves out permitted stale reads and the limit that it names itself",
  headline,
  [
    [[stale(0.1)], { ...capacity(true), ...subject() }, "good: Served all 1,000 requests"],
    [[{ checks: [violated("staleness")] }], capacity(true), "bad: Staleness violated"],
    [
      [{}],
      capacity(false, { isUnknown: true }),
      "unknown: Whether this load can be sustained is unknown",
    ],
    [
      [{ ...failing(failure("throttled", 20)), throttling: [limit()] }],
      capacity(false),
      "degraded: 2 % of requests throttled",
    ],
    [
      [{}, lossy],
      { ...capacity(true), lead: { cases: [1] } },
      "good: Served all 1,000 requests (case: A)",
    ],
    [[lossy], capacity(true, { caseName: "A" }), "bad: 2 writes lost"],
    [[{ ...missed, ...lossy }], { ...capacity(true), ...broken }, "bad: 2 writes lost"],
  ],
);

testRule("a run that fails without a failed case was not deterministic", headline, [
  [[{}, {}], broken, "bad: Not deterministic"],
]);
