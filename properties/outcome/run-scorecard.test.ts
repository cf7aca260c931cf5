import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import {
  capacity,
  check,
  cp,
  createCase,
  createRun,
  fromRun,
  linearizability,
  linearizable,
  losing,
  predicted,
  requests,
  span,
  stale,
  stop,
  subject,
  violated,
  writes,
} from "./cases.test-helper.ts";
import { createBriefScorecard, createRunScorecard } from "./run-scorecard.ts";

const columns = fromRun((run) => createRunScorecard(run).columns);
const standard = ["Not served", "Write outage", "Lost writes"];
const measured = { metrics: { retries: 2, writeLatencyP99: 5, onDemandCostPerMillion: 3 } };
const lossy = losing({ missing: 2 });
const down = { outage: span(2, 5) };
const choose = (...metrics: string[]) => ({ lead: { metrics } });

testRule(
  "the default columns add the metrics that are unusual, limited or the scenario's own",
  columns,
  [
    [[measured], {}, [...standard, "Retries"]],
    [[measured], choose(), standard],
    [[measured], { figures: ["writeLatencyP99"] }, [...standard, "Write p99"]],
    [[measured], { figures: ["writeLatencyP99"], descriptionHash: "file" }, standard],
    [
      [{ ...measured, checks: [check("x", { metric: "writeLatencyP99" })] }],
      {},
      [...standard, "Write p99", "Retries"],
    ],
    [
      [measured],
      { figures: ["onDemandCostPerMillion"] },
      [...standard, "On-demand cost per million requests"],
    ],
    [
      [measured],
      { figures: ["onDemandCostPerMillion", "retries"], ...capacity(true) },
      [...standard, "Retries"],
    ],
    [
      [
        {
          metrics: {
            requestsThrottled: 1,
            minorityOutage: 900,
            writeConflicts: 1,
            failovers: 1,
            appliedTwice: 1,
          },
        },
      ],
      {},
      [...standard, "Failovers", "Increments applied twice"],
    ],
    [[{ metrics: { staleReads: 1 } }], { figures: ["staleReads"] }, standard],
    [[{}, { ...linearizable, ...measured, checks: [stop] }], {}, standard],
  ],
);

testRule("chosen metrics get further columns only for harm that nothing covers", columns, [
  [[measured], choose("retries"), ["Retries"]],
  [[measured, down], choose("retries"), ["Retries", "Write outage"]],
  [[measured, down], { ...choose("retries"), ...subject() }, ["Retries"]],
  [[down, stale(0.1)], choose("requestsServed"), ["Requests served", "Consistency"]],
  [[{ ...stale(0.1), metrics: { staleReads: 1 } }], choose("staleReads"), ["Stale reads"]],
  [[measured, lossy], { ...choose("retries"), ...subject() }, ["Retries", "Lost writes"]],
  [[{ ...lossy, metrics: { lostUpdates: 2 } }], choose("lostUpdates"), ["Updates lost"]],
  [
    [{ ...losing({ unread: 2 }), metrics: { lostUpdates: 0 } }],
    choose("lostUpdates"),
    ["Updates lost", "Lost writes"],
  ],
  [[{ checks: [violated("consistency")] }], choose("lost"), ["Lost writes", "Consistency"]],
  [[{ checks: [violated("consistency", predicted)] }], choose("lost"), ["Lost writes"]],
  [[{ ...lossy, checks: [violated("consistency")] }], choose("lost"), ["Lost writes"]],
  [
    [losing({ unread: 2 }), lossy],
    { lead: { metrics: ["lost"], labels: { lost: "gone" } } },
    ["Gone"],
  ],
]);

testRule(
  "a brief scorecard keeps the columns that differ or show a problem",
  fromRun((run) => createBriefScorecard(run).columns),
  [
    [[{}], {}, standard],
    [[down, down], {}, ["Write outage"]],
    [[measured, { metrics: { retries: 3 } }], {}, ["Retries"]],
    [[measured, measured], {}, ["Not served"]],
    [
      [requests({ longestWait: 1e3 }), requests({ longestWait: 2e3 })],
      {},
      ["Not served", "Longest wait"],
    ],
    [[linearizable, linearizability("holds", "r is 1")], {}, ["Not served"]],
    [[{}, writes({ checked: 1 })], {}, ["Lost writes"]],
    [[measured], choose("retries"), ["Retries"]],
  ],
);

testRule(
  "a row has its case's label, link and qualifications",
  fromRun((run) => createBriefScorecard(run).rows.at(-1)),
  [
    [
      [{}, cp],
      {},
      like({ name: "B (CP)", detail: "gave up availability", link: "#case-2", isMarked: false }),
    ],
    [[cp], subject(), like({ name: "A (CP)" })],
    [[cp], { ...subject(), ...choose("lost") }, like({ name: "A" })],
    [[{}], { baseline: [createCase({})] }, like({ name: "A, no faults", link: undefined })],
    [[lossy], choose("lost"), like({ isMarked: true, cells: [{ text: "2 writes lost" }] })],
    [[lossy], subject(), like({ isMarked: false })],
    [
      [{}, { checks: [violated("other", predicted)] }],
      {},
      like({ detail: "control run; Other violated" }),
    ],
    [
      [{}, { ...cp, checks: [stop], result: { verdict: "unknown" } }],
      choose("requestsServed"),
      like({
        name: "B",
        detail: "Unknown",
        cells: [undefined],
        absence: "run stopped early, result unknown",
      }),
    ],
  ],
);

testRule(
  "a note locates the sides that the columns name",
  fromRun((run) => createRunScorecard(run).notes),
  [
    [[cp], {}, ["The majority side was zone a."]],
    [[cp], choose("lost"), []],
  ],
);

testRule(
  "a column appears once, even under another heading",
  (labels: Record<string, string>) =>
    createBriefScorecard(createRun([{}], { lead: { labels } }), ["lost"]).columns,
  [
    [{}, ["Lost writes", "Not served", "Write outage"]],
    [{ lost: "gone" }, ["Gone", "Not served", "Write outage"]],
  ],
);
