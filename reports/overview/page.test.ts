import test from "ava";
import { testRule } from "../../properties/metrics/rule-table.test-helper.ts";
import {
  createRun,
  lag,
  losing,
  type Sketch,
  subject,
} from "../../properties/outcome/cases.test-helper.ts";
import type { RunResult } from "../../properties/results/run-result.ts";
import { type OverviewRun, renderOverview, renderSection } from "./page.ts";
import { noPicture } from "./picture.ts";
import { listMatches } from "./recordings.test-helper.ts";

const create = (
  result: Partial<RunResult> = {},
  rest: Partial<OverviewRun> = {},
  sketch: Sketch = {},
): OverviewRun => ({ result: createRun([sketch], result), picture: noPicture, ...rest });
const section = (run: OverviewRun, pattern: RegExp) =>
  listMatches(renderSection(run, "s").markup, pattern);
const opening = /<(?:h2|p|p class="(?:eyebrow|setup|finding)")>(.*?)<\/(?:p|h2)>/g;
const lesson = { ...subject(), explanation: "Why.", cause: "The cause." };

testRule(
  "a section opens with its question, setup and answer",
  (run: OverviewRun) => section(run, opening).join(" | "),
  [
    [create(subject()), "demo | Sync was slower."],
    [
      create({ ...lesson, question: "Is it slow?", setup: { systems: [], text: "Three nodes." } }),
      "demo | Is it slow? | Three nodes. | The sentence. | The cause.",
    ],
    [create({}, {}, losing({ missing: 2 })), /^demo \| .*2 writes lost/],
  ],
);

const file = { name: "demo.yaml", text: "a < b" };
const actions = /<p class="actions">(.*?)<\/p>/g;
const code = /<code>(.*?)<\/code>/g;

testRule("a section offers only the links and commands that it has", section, [
  [create(), actions, [""]],
  [create(lesson), actions, ["No check failed."]],
  [create({}, { file }), actions, ["Save the scenario file"]],
  [create({}, { file, isFileOriginal: true }), actions, ["Save the original scenario file"]],
  [
    create({}, { report: "r.html", playground: "p.html" }),
    /href="(.*?)"/g,
    ["r.html#case-1", "p.html", "r.html"],
  ],
  [create({}, { playground: "p.html" }), /href="([^"]*)">Open the report/g, ["p.html"]],
  [create(), /href="(.*?)"/g, []],
  [create(), code, ["quorate run demo"]],
  [create({}, { file, report: "r.html" }), code, ["a &lt; b"]],
  [create({}, { source: { text: "<" } }), /id="s-source">(.*?)</g, ['{"text":"\\u003c"}']],
  [create(), /(class="try")/g, []],
  [
    create({}, { picture: { cluster: "<i>nodes</i>", charts: "<i>rates</i>" } }),
    /<i>(.*?)</g,
    ["nodes", "rates"],
  ],
]);

testRule(
  "a cell keeps only a detail that qualifies its value",
  (sketch: Sketch) => section(create({}, {}, sketch), /class="under">(.*?)<\/td>/g),
  [
    [{}, []],
    [{ lags: [lag("index", 5e3)] }, ["GSI byDate"]],
    [{ ...losing({ missing: 2 }), notGuaranteed: { durability: "w is 1" } }, ["not guaranteed"]],
  ],
);
const topline = /class="eyebrow topline"><span>(.*?)<\/p>/g;

testRule(
  "the page has the seeds, the worst verdict and a link to each section",
  (runs: Partial<RunResult>[], pattern: RegExp) =>
    listMatches(
      renderOverview(
        runs.map((each) => create(each)),
        "",
      ).split("</head>")[1],
      pattern,
    ).join(" | "),
  [
    [[lesson, lesson], topline, /seed 7Every case behaved/],
    [[{}, { seed: 8, verdict: "broken" }], topline, /seeds 7, 8$/],
    [[{ verdict: "broken" }], /<header.*?class="result (\w+)/gs, "broken"],
    [[{ verdict: "unknown" }], /<header.*?class="result">(.*?)<\/b>/gs, /Verdict: unknown/],
    [[{}, { verdict: "broken" }], /<li>(.*?)<\/li>/g, /^demo \| demo .*broken$/],
    [[{}, {}], /"(#?scenario-\d)"/g, "#scenario-1 | #scenario-2 | scenario-1 | scenario-2"],
  ],
);

test("only a page with the simulator has its worker, styles and notes", (t) => {
  const [plain, interactive] = [undefined, "AAAA"].map((simulator) =>
    renderOverview([create()], "", [], simulator),
  );
  for (const part of [
    /id="simulator">AAAA</,
    /worker-src blob:/,
    /\.try-hint\{/,
    /Before your changes/,
  ]) {
    t.regex(interactive!, part);
    t.notRegex(plain!, part);
  }
});

test("each section has its own group of controls, and the page ends with its command", (t) => {
  const run = create(
    { controls: [{ name: "w", label: "", value: "1", default: "1", values: [] }] },
    { source: {} },
  );
  const page = renderOverview([run, run], "quorate run a b");
  t.deepEqual(listMatches(page, /<input [^>]*? name="(.*?)"/g), ["scenario-1-w", "scenario-2-w"]);
  t.is(listMatches(page, code).at(-1), "quorate run a b");
});
