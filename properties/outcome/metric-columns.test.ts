import { like, testRule } from "../metrics/rule-table.test-helper.ts";
import type { Measure } from "../results/measure.ts";
import { check, cp, createRun, lag, type Sketch, side } from "./cases.test-helper.ts";
import { describeMeasure, listMetricColumns } from "./metric-columns.ts";

const open = (value: number, unit: string) => ({ value, unit, lower: value, upper: null });

testRule<[string, Measure]>("a metric's cell shows what clients saw", describeMeasure, [
  ["minorityOutage", { value: 249, unit: "ms" }, { text: "None seen" }],
  [
    "minorityOutage",
    { value: 250, unit: "ms", lower: 250, upper: 900 },
    { tone: "degraded", text: "250 ms to 900 ms" },
  ],
  ["longestOutage", open(900, "ms"), like({ text: "Unfinished after 900 ms" })],
  ["writeLatencyP99", { value: 5, unit: "ms" }, { text: "5 ms" }],
  ["writeLatencyP99", open(5, "ms"), { text: "5 ms if served" }],
  ["writeLatencyDuringFaultsP99", open(5, "ms"), { text: "5 ms if served" }],
  ["retries", { value: 0, unit: "count" }, { text: "0" }],
  ["lost", { value: 0, unit: "count" }, { text: "None" }],
  ["lost", open(0, "count"), { text: "None seen" }],
  ["lost", { value: 2, unit: "count" }, { tone: "bad", text: "2" }],
  ["throttled", { value: 2, unit: "count" }, { tone: "degraded", text: "2" }],
]);

testRule(
  "a name selects a column, a check or equivalent metrics",
  (metrics: string[], labels: Record<string, string>, cases: Sketch[]) => {
    const run = createRun(cases, { lead: { labels } });
    return listMetricColumns(run, metrics).map(
      ({ heading, describe }) =>
        `${heading}: ${run.cases.map((each) => describe(each)?.text ?? "-").join(", ")}`,
    );
  },
  [
    [["lost"], {}, [{}], ["Lost writes: None"]],
    [["lost"], { lost: "gone" }, [{}], ["Gone: None"]],
    [["longestOutage"], {}, [{}], ["Write outage: None seen"]],
    [["longestOutage"], { longestOutage: "downtime" }, [cp], ["Downtime: None seen"]],
    [
      ["longestOutage"],
      {},
      [{ sides: [side("half", "a")] }, {}],
      ["Write outage: -, None seen", "Write outage in zone a: None seen, -"],
    ],
    [
      ["minorityOutage"],
      {},
      [{ sides: [side("half", "a")] }],
      ["Write outage in zone a: None seen"],
    ],
    [["minorityOutage"], {}, [{}], ["Write outage, minority side: -"]],
    [["indexLagMax"], {}, [{ lags: [lag("index", 2e6)] }], ["Index lag max: 2 s"]],
    [
      ["x"],
      {},
      (["holds", "broken", "unknown"] as const).map((verdict) => ({
        checks: [check("y"), check("x", { verdict, label: "ordered" })],
      })),
      ["Ordered: yes, no, unknown"],
    ],
    [
      ["carts", "bags"],
      { bags: "carts" },
      [{ metrics: { carts: 2 } }, { metrics: { bags: 3 } }],
      ["Carts: 2, 3"],
    ],
    // An absent count of errors is 0 if the same system reports it elsewhere.
    [
      ["throttled", "retries"],
      {},
      [{ metrics: { throttled: 2, retries: 3 } }, {}, { result: { system: "other" } }],
      ["Attempts throttled: 2, None, -", "Retries: 3, -, -"],
    ],
    [
      ["throttledShare", "staleReads"],
      {},
      [
        {
          metrics: {
            throttledShare: { value: 0.2, unit: "share" },
            staleReads: { value: 0.3, unit: "share" },
          },
        },
        { metrics: { requests: 1 } },
        {},
      ],
      ["Attempts throttled: 20 %, None, -", "Stale reads: 30 %, -, -"],
    ],
  ],
);
