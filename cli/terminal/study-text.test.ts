import test from "ava";
import { parse } from "csv-parse/sync";
import seedrandom from "seedrandom";
import { toTimeMetric } from "../../properties/metrics/bounds.ts";
import { formatOutageCell } from "../../properties/outcome/availability-cells.ts";
import type { CaseFacts } from "../../properties/results/case-facts.ts";
import type {
  CaseSample,
  MeanEstimate,
  RunSample,
  Study,
  Variation,
} from "../../properties/results/study-result.ts";
import { StudyCollector } from "../../properties/study/collector.ts";
import { toSampleMeasure, unknownCapacityName } from "../../properties/study/findings.ts";
import { renderSummaryBody } from "../../reports/layout/result-summary.ts";
import { formatRunsCsv } from "../../reports/study/runs-csv.ts";
import { summarizeStudy } from "../../reports/study/study-summary.ts";
import { renderLayout } from "./layout.ts";
import { createStudyText, renderStudyOutcome } from "./study-text.ts";
import { createPaint } from "./terminal.ts";

type Fields = Partial<CaseSample>;

const createRuns = (
  count: number,
  create: (seed: number) => Fields | Fields[],
  variant: Partial<RunSample> = {},
): RunSample[] =>
  Array.from({ length: count }, (_, index) => ({
    scenario: "a.yaml",
    values: {},
    seed: index + 1,
    cases: [create(index + 1)]
      .flat()
      .map((each) => ({ case: "a", verdict: "holds", tone: "good", metrics: {}, ...each })),
    ...variant,
  }));

function collect(runs: readonly RunSample[], vary?: Variation): Study {
  const collector = new StudyCollector(vary);
  for (const run of runs) collector.add(run);
  return collector.finish();
}

function render(study: Study, verbose = false): string {
  const paint = createPaint({ isTerminal: false }, { environment: {} });
  const formatReplay = (_: unknown, seed: number) => `run --seed ${seed}`;
  return (
    renderLayout(createStudyText(study, { paint, width: 100, formatReplay, verbose }), paint, 100) +
    renderStudyOutcome(study, paint, true)
  );
}

const renderVerbose = (study: Study): string => render(study, true);

const latency = (value: number): Fields => ({
  metrics: { writeLatencyP99: { value, unit: "ms" } },
});

function outage(seconds: number, isLowerBound = false): Fields {
  const amount = { value: seconds * 1_000, unit: "ms", ...(isLowerBound && { isLowerBound }) };
  const [name, metric] = ["writes unavailable", "longestOutage"];
  return {
    metrics: { [metric]: amount },
    findings: seconds < 1 ? [] : [{ name, metric, topic: "outage", tone: "degraded", amount }],
  };
}

function loss(value: number): Fields {
  const amount = { value, unit: "count" };
  return {
    metrics: { lost: amount },
    findings: value
      ? [{ name: "writes lost", metric: "lost", topic: "loss", tone: "bad", amount }]
      : [],
  };
}

test("the outcome counts the seeds with a finding, in any order of arrival", (t) => {
  const runs = createRuns(10, (seed) => loss([3, 0, 21, 1, 21][seed - 1] ?? 2));
  t.regex(
    render(collect(runs)),
    /--seed 3\noutcome: ✖ Writes lost on 9 of 10 seeds \(at most 21\)\n$/,
  );
  t.deepEqual(collect([...runs.toReversed(), runs[0]!]), collect(runs));
});

test("control cases and baselines do not decide the outcome", (t) => {
  const runs = createRuns(3, () => [loss(0), { case: "b", isControl: true, ...loss(5) }]);
  const baseline = createRuns(3, () => loss(1), { baseline: true });
  t.is(collect([...runs, ...baseline]).outcome.tone, "good");
  t.is(collect([]).outcome.tone, "unknown");
});

test("a tail needs 20 runs, and is the low one for a share of successes", (t) => {
  const create = (seed: number): Fields => ({
    metrics: { ...latency(seed).metrics, requestsServed: { value: seed / 20, unit: "share" } },
  });
  t.notRegex(renderVerbose(collect(createRuns(19, create))), /p9?5/);
  const text = renderVerbose(collect(createRuns(20, create)));
  t.regex(text, /requests served +median +p5 .*\n +a +50 % +10 % +5 % +1\n/);
  t.regex(text, /write p99 +median +p95 .*\n +a +10 ms +19 ms +20 ms +20\n/);
});

test("an unfinished outage makes the statistics above it lower bounds", (t) => {
  const renderWith = (open: number) =>
    renderVerbose(
      collect(
        createRuns(5, (seed) => [outage(seed), { case: "b", ...outage(seed + 1, seed === open) }]),
      ),
    );
  t.regex(renderWith(4), /b +4 s +at least 6 s +5\n.*b +at least 4 s +uncertain/s);
  t.regex(renderWith(1), /b +4 s to 5 s +at least 6 s/);
  t.regex(renderWith(1), /5 of 5 seeds \(worst: at least 6 s\)/);
});

/** The bounds are in seconds. The run has the cell and the facts of a real one. */
function boundedOutage([lower, upper]: readonly number[]): Fields {
  const [until, maxLength] = [lower! * 1e6, upper! * 1e6];
  const period = { from: 0, until, maxLength, isPartial: true } as const;
  const amount = toSampleMeasure(toTimeMetric({ lower: until, upper: maxLength }));
  const { text } = formatOutageCell(period);
  return {
    metrics: { longestOutage: amount },
    findings: [{ ...outage(1).findings![0]!, amount }],
    facts: { outage: period, writes: { losses: [] } } as unknown as CaseFacts,
    cells: [{ key: "longestOutage", heading: "Write outage", text, size: until, isStandard: true }],
  };
}

for (const [title, runs, median, worst] of [
  ["the median run", "1-1 2-9 3-3", "2 s to 3 s", "3 s to 9 s"],
  ["the shortest run", "1-9 2-2 3-3", "2 s to 3 s", "3 s to 9 s"],
  ["one of three equal runs", "2-9 2-2 2-2", "2 s", "2 s to 9 s"],
  ["an unfinished median run", "1-1 2-Infinity 3-3", "2 s to 3 s", "at least 3 s"],
  ["an unfinished longest run", "1-1 2-2 3-Infinity", "2 s", "unfinished after 3 s"],
] as const)
  test(`the outcome, table and page agree on statistics with the bounds of ${title}`, (t) => {
    const bounds = runs.split(" ").map((each) => each.split("-").map(Number));
    const study = collectValues(["a", "b"], (v, seed) =>
      boundedOutage(v === "a" ? bounds[seed - 1]! : [1, 1]),
    );
    const text = render(study).replaceAll(/\s+/g, " ");
    t.true(text.includes(` a ${median} (${worst}) for some keys `), text);
    t.regex(text, new RegExp(`(was|from) ${median} at v=a`));
    t.true(text.includes(`(worst: ${worst})`), text);
    const { markup } = renderSummaryBody(summarizeStudy(study, { verdict: "holds" }));
    const page = markup.replaceAll(/<[^>]*>/g, " ").replaceAll(/\s+/g, " ");
    t.true(page.includes(` ${median} for some keys worst: ${worst} for some keys `), page);
  });

test("a study prints each authored note once, and names the seed of one that varies", (t) => {
  const study = collectValues(["1", "2"], (_, seed) => [
    { note: "The queue is short.", controlNotes: ["Writes wait."] },
    { case: "b", note: `It took ${seed} s.` },
  ]);
  t.deepEqual(
    [...render(study).match(/(?<=note {3}).*/g)!],
    ["a: The queue is short.", "b: It took 1 s. (seed 1)", "Writes wait."],
  );
});

test("a pause that is only latency is no outage", (t) => {
  t.deepEqual(collect(createRuns(3, () => outage(0.004))).leadMetrics, []);
  const runs = createRuns(3, (seed) => outage(seed === 2 ? 2 : 0.004));
  t.regex(render(collect(runs)), / a +none seen \(2 s\)\n/);
});

test("a missing metric is not 0, unless the system omits it while it is 0", (t) => {
  const requests = { value: 9, unit: "count" };
  const rare = { requestsThrottled: requests, ...latency(7).metrics };
  const { points } = collect(
    createRuns(3, (seed) => [
      { system: "a", metrics: { requests, ...(seed === 2 && rare) } },
      { system: "b", case: "b", metrics: { requests } },
    ]),
  );
  t.like(points[0]!.metrics, {
    requestsThrottled: { count: 3, p50: 0 },
    writeLatencyP99: { count: 1, min: 7 },
  });
  t.deepEqual(Object.keys(points[1]!.metrics), ["requests"]);
});

test("differences are paired by seed, and expectations are counted for each value", (t) => {
  const shifts = { x: [0, 0, 0, 0], y: [0, 1, 2, 3], z: [0, 11, 12, 13] };
  const runs = Object.entries(shifts).flatMap(([v, shift]) =>
    createRuns(
      4,
      (seed) => ({
        ...latency(100 * seed + shift[seed - 1]!),
        expectation: shift[seed - 1]! > 11 ? "broken" : "holds",
      }),
      { values: { v } },
    ),
  );
  const text = renderVerbose(collect(runs.slice(1), { v: Object.keys(shifts) }));
  // The margin is 4.303 / √3, because the first value lacks seed 1.
  t.regex(text, /y .* \+2 ms ± 2.48 ms, within noise\n +v=z .* \+12 ms ± 2.48 ms\n/);
  t.regex(
    text,
    /Only v = x, y meets the expectations on the 3 to 4 seeds that ran, and not z \(met on 2 of 4 seeds\)/,
  );
});

const collectValues = (
  values: string[],
  create: (value: string, seed: number) => Fields | Fields[],
) =>
  collect(
    values.flatMap((v) => createRuns(3, (seed) => create(v, seed), { values: { v } })),
    { v: values },
  );

test("the headline states an effect only if the paired runs confirm it", (t) => {
  const describe = (create: (value: number, seed: number) => Fields) =>
    render(collectValues(["1", "2"], (v, seed) => create(Number(v), seed))).split("outcome: ")[1]!;
  t.regex(
    describe((v, seed) => outage(seed + 4 / v)),
    /^▲ Longest write outage fell from 6 s at v=1 to 4 s at 2 \(medians of 3 seeds\)\. Writes/,
  );
  t.regex(
    describe((v, seed) => outage(seed === 3 ? 9 - v : v)),
    /^▲ Writes unavailable.* was 1 s at v=1 and 2 s at 2 .*do not confirm/,
  );
  t.notRegex(
    describe((v) => outage(v, v === 1)),
    /rose/,
  );
  t.regex(
    describe((v) => ({ ...loss(1), metrics: { ...loss(1).metrics, ...latency(v).metrics } })),
    /^✖ Writes lost on 3 of 3 seeds.*p99 rose/,
  );
});

test("a case whose values behave alike takes one row, and each case has its answer", (t) => {
  const study = collectValues(["2", "20", "60"], (v, seed) => [
    { ...latency(seed), expectation: "holds" },
    { case: "b", ...latency(Number(v) + seed), expectation: v === "60" ? "broken" : "holds" },
  ]);
  const text = render(study);
  t.regex(text, /^ {2}a +2, 20, 60 +2 ms \(3 ms\)$/m);
  t.regex(text, /^✖ b .*misses an expectation\s+on\s+3\s+of\s+9\s+runs/ms);
  t.regex(
    text,
    /a: expectations met on the \d+ seeds? that ran with v = 2, 20, 60\.\s+b: only v = 2,\s20\smeets\s.*\sand\snot\s60/s,
  );
  t.regex(text, /b +2 .*\n +b +20 .*\n +b +60 /);
});

test("the worst seed of a missed minimum has the lowest value", (t) => {
  const runs = createRuns(3, (seed) => {
    const amount = { value: seed === 2 ? 0.5 : 0.9, unit: "share" };
    return {
      findings: [
        {
          name: "missed",
          metric: "availability",
          topic: "other",
          tone: "degraded",
          amount,
          isShortfall: true,
        },
      ],
    };
  });
  t.regex(render(collect(runs)), /--seed 2\n.*\(as low as 50\s%\)/);
});

test("without an expectation, the values that avoid the main finding are named", (t) => {
  const unknown: Fields = { findings: [{ name: "unknown", topic: "other", tone: "unknown" }] };
  const study = collectValues(
    ["1", "2", "3", "4"],
    (v, seed) => [loss(seed - 1), outage(2), unknown, loss(0)][Number(v) - 1]!,
  );
  t.regex(
    render(study),
    /"writes lost" is avoided on the \d+ seeds? that ran with v = 2 \(but writes unavailable\), 4\n/,
  );
});

test("varied systems are named once and compared with the first", (t) => {
  const runs = ["x", "y"].flatMap((v, index) =>
    ["1", "2"].flatMap((w) =>
      createRuns(3, () => ({ case: v, ...latency(1 + index) }), { values: { v, w } }),
    ),
  );
  t.regex(
    renderVerbose(collect(runs, { v: ["x", "y"], w: ["1", "2"] })),
    /^ {2}v=y, w=1 .*\+1 ms/m,
  );
});

test("the outcome of a shard names its only value", (t) => {
  for (const lost of [0, 1]) {
    const runs = createRuns(2, () => loss(lost), { values: { v: "y" } });
    t.regex(collect(runs, { v: ["x", "y"] }).outcome.label, /Case: v=y$/);
  }
});

test("the worst case is that of the metric that the study is about", (t) => {
  const create = (served: number, seconds: number): Fields => {
    const { metrics, findings = [] } = outage(seconds);
    const amount = { value: served, unit: "share" };
    return {
      keyMetrics: ["availability"],
      metrics: { ...metrics, availability: amount },
      findings,
    };
  };
  const cases = (seed: number) => [create(0.9, 9), { case: "b", ...create(seed / 10, 2) }];
  t.like(collect(createRuns(3, cases)), { worst: { point: 1, seed: 1 } });
  const varied = collectValues(["1", "2"], (v) => (v === "1" ? create(0.9, 9) : create(0.5, 2)));
  t.regex(render(varied), /outcome: ▲ Served within .* fell .*\(worst: 2 s\)\. Worst case: v=2/);
});

test("an unknown capacity answer does not displace a problem that clients saw", (t) => {
  const unknown = { name: unknownCapacityName, topic: "other", tone: "unknown" } as const;
  const study = collectValues(["1", "2"], (v) => (v === "1" ? { findings: [unknown] } : outage(2)));
  t.regex(render(study), /Worst case: v=2/);
});

test("a latency is that of the served requests, and the data keeps its lower bound", (t) => {
  const measure = toSampleMeasure({ value: 1.8, unit: "ms", lower: 151, upper: null });
  const study = collect(createRuns(2, () => ({ metrics: { writeLatencyP99: measure } })));
  t.regex(render(study), /^ +a +1.80 ms$/m);
  t.like(study.points[0]!.metrics.writeLatencyP99, { p50: 151, lowerBounds: 2 });
});

test("a cost that depends on the values is shown, and a repeated metric is not", (t) => {
  const share = { value: 1, unit: "share" };
  const text = render(
    collectValues(["20", "60"], (v) => ({
      keyMetrics: ["requestsServed", "availability"],
      metrics: {
        requestsServed: share,
        availability: share,
        firstMonthCost: { value: Number(v), unit: "$" },
      },
    })),
  );
  t.regex(text, /first month cost\n +20 .*\$20/);
  t.notRegex(text, /served within/);
});

test("95% intervals cover a known mean in 90% to 99% of 200 trials", (t) => {
  const random = seedrandom("coverage");
  for (const count of [3, 20, 40]) {
    const trials = Array.from({ length: 200 }, () => {
      const usual = Array.from({ length: count + 1 }, () => 100 + 50 * (random() + random()));
      return collect([
        ...createRuns(count, (seed) => latency(usual[seed]! + 5 * (random() + random()))),
        ...createRuns(count, (seed) => latency(usual[seed]!), { baseline: true }),
      ]).points[0]!.metrics.writeLatencyP99!;
    });
    for (const [field, mean] of [
      ["interval", 155],
      ["addedByFaults", 5],
    ] as const) {
      const covers = ({ low, high }: MeanEstimate) => low <= mean && mean <= high;
      const covered = trials.filter((each) => covers(each[field]!)).length;
      t.true(covered >= 180 && covered <= 198, `${field}, ${count} seeds: ${covered}`);
    }
  }
});

test("a large grid and many scenarios keep to 600 words and 100 columns", (t) => {
  const levels = ["1", "2", "3", "4", "5", "6"];
  const vary = { "workload.rate": levels, "faults.0.for": levels };
  const runs = levels.flatMap((one) =>
    levels.flatMap((other) =>
      createRuns(
        20,
        (seed) =>
          ["dynamodb", "cassandra:QUORUM with one distant replica"].map((name) => ({
            case: name,
            expectation: one < "3" ? "holds" : "broken",
            ...outage(seed * Number(one) + Number(other)),
          })),
        { values: { "workload.rate": one, "faults.0.for": other } },
      ),
    ),
  );
  const baselines = runs.map((each): RunSample => ({ baseline: true, ...each }));
  const scenarios = runs.map((each) => ({
    ...each,
    scenario: `s${Object.values(each.values)}`,
    values: {},
  }));
  for (const study of [collect([...runs, ...baselines], vary), collect(scenarios)]) {
    const text = render(study);
    const lines = text.trimEnd().split("\n");
    t.true(
      text.split(/\s+/).length <= 600 &&
        lines.every((line) => line.length <= 100 || line.startsWith("outcome: ")),
      text,
    );
    t.regex(text, /Not shown: \d+ cases/);
  }
});

test("runs.csv has units, empty cells for missing metrics and no formulas", (t) => {
  const runs = createRuns(2, (seed) => ({ case: '=A1,"b"', ...(seed === 1 && outage(2, true)) }), {
    scenario: "@a;+b",
    values: { "-v": "-1" },
  });
  t.deepEqual(parse([...formatRunsCsv(collect(runs, { "-v": ["-1"] }))].join("")), [
    "scenario,'-v,baseline,case,seed,verdict,outcome,lowerBounds,longestOutage (ms)".split(","),
    ["'@a;'+b", "-1", "false", `'=A1,"b"`, "1", "holds", "good", "longestOutage", "2000"],
    ["'@a;'+b", "-1", "false", `'=A1,"b"`, "2", "holds", "good", "", ""],
  ]);
});
