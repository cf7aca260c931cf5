import test from "ava";
import { put } from "../../properties/metrics/attempts.test-helper.ts";
import { testRule } from "../../properties/metrics/rule-table.test-helper.ts";
import { cp, incident, requests, span, stop } from "../../properties/outcome/cases.test-helper.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { renderOverviewPicture } from "./picture.ts";
import {
  animation,
  createRecording,
  demand,
  divided,
  listCaptions,
  listMatches,
  type RecordedCase,
  resource,
  step,
} from "./recordings.test-helper.ts";

const availability = { lead: { picture: "availability" } } as const;
const render = (
  cases: RecordedCase[],
  rest: Partial<RunResult> = availability,
  named: number[] = [],
) => renderOverviewPicture(createRecording(cases, rest), named);

testRule(
  "up to six cases are drawn in their own order, and the lead and named ones are among them",
  (count: number, main: number, named: number[]) =>
    listCaptions(
      render(Array(count).fill({}), { lead: { ...availability.lead, cases: [main] } }, named)
        .charts,
    ).join(""),
  [
    [1, 0, [], ""],
    [3, 2, [0], "ABC"],
    [8, 6, [7], "ABCDGH"],
    [7, 6, [], "ABCDEG"],
  ],
);
// A row has 1,120 pixels, with gaps of 23. A chart that is wider than a phone has a narrow copy.

testRule(
  "charts fill rows of up to three, except that four form a square",
  (count: number) => {
    const { charts } = render(Array(count).fill({}));
    return [
      listMatches(charts, /--columns:(\d)/g),
      listMatches(charts, /class="(?:canvas|narrow)"><svg[^>]*viewBox="0 0 (\S+)/g),
    ].map((each) => each.join(" "));
  },
  [
    [1, ["1", "1120 358"]],
    [3, ["3", "358 358 358"]],
    [4, ["2", Array(4).fill("548.5 358").join(" ")]],
  ],
);
test("each pane has its own case's requests and CAP label, and all share one legend", (t) => {
  const sketches = [cp, { ...cp, checks: [stop] }, {}, {}];
  const { charts } = render(
    sketches.map((sketch, index) => ({ sketch, operations: Array(index + 1).fill(put(0, 1)) })),
  );
  t.deepEqual(listCaptions(charts), ["A (CP)", "B", "C", "D"]);
  t.deepEqual(listMatches(charts, /class="canvas">.*?of (\d) served/gs), ["1", "2", "3", "4"]);
  t.deepEqual(listMatches(charts, />(served)</g), ["served"]);
});

const loaded = { ...demand(resource([{ requested: 5 }])), film: animation() };
const sides = {
  ...divided,
  film: animation(),
  films: {
    outage: animation({
      cuts: [{ ...span(1, 9), groups: [] }],
      steps: [step({ text: "Divided." })],
    }),
  },
};

testRule(
  "the first picture with something to draw decides the charts and the cluster",
  (cases: RecordedCase[], rest: Partial<RunResult>) => {
    const { charts, cluster } = render(cases, rest);
    return [listMatches(charts, /<h[23]>(.*?)</g)[0], ...listCaptions(cluster)].join(" | ");
  },
  [
    [[], {}, ""],
    [[{ operations: [] }], {}, ""],
    [
      [loaded],
      { lead: { picture: "lag" } },
      "Requests and replicas over time | At 2.00 s: app writes.",
    ],
    [[loaded], { lead: { picture: "throttling" } }, /^Capacity requested .* \| The only partition/],
    [
      [
        {
          ...loaded,
          sketch: { ...requests({ throttledAttempts: 1 }), incidents: [incident("throttling")] },
        },
      ],
      {},
      /^Capacity requested/,
    ],
    [[sides], {}, /^Requests on each side .*Divided/],
    [[sides], availability, /app writes/],
  ],
);

test("a run without cases has no picture", (t) => {
  t.deepEqual(render([], {}), { cluster: "", charts: "" });
});
