/** Oracles that run the file again with another command, a flag or one key less. */

import { copyFileSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { listUnserved } from "../../../properties/outcome/unserved-text.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { StudyPoint } from "../../../properties/results/study-result.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { listPreloadedItems } from "../../../sim/client/request-log/initial-table-state.ts";
import { countText, lengthText, shareText } from "../../../sim/parts/text/number-text.ts";
import { createPersistentTestCli } from "../../commands.test-helper.ts";
import { expandPage } from "../../page-text.test-helper.ts";
import { checkAnimations } from "./animation-oracle.test-helper.ts";
import { checkBrokenLimit } from "./broken-limit-oracle.test-helper.ts";
import { checkBurst } from "./burst-oracle.test-helper.ts";
import { checkCaseAnswers, checkCases } from "./case-oracle.test-helper.ts";
import { checkClients } from "./client-oracle.test-helper.ts";
import { checkCopy } from "./copy-oracle.test-helper.ts";
import { checkDefaults } from "./default-oracle.test-helper.ts";
import {
  type FileData,
  formatFile,
  getValue,
  listPaths,
  listRequests,
  listSystems,
  removePath,
} from "./file-data.test-helper.ts";
import type { Complaints, FileRun } from "./file-run.test-helper.ts";
import { checkFlag } from "./flag-oracle.test-helper.ts";
import { checkLargeTable } from "./large-table-oracle.test-helper.ts";
import { checkLateFault } from "./late-fault-oracle.test-helper.ts";
import { checkLimitFlags } from "./limit-oracle.test-helper.ts";
import { checkMatrixCell } from "./matrix-oracle.test-helper.ts";
import { checkCutOff, checkEqualHistories } from "./outage-oracles.test-helper.ts";
import { checkOutcome } from "./outcome-oracle.test-helper.ts";
import { checkOverload } from "./overload-oracle.test-helper.ts";
import { checkCharts } from "./page-oracle.test-helper.ts";
import { checkDeferredResult, checkPropertyPage } from "./property-oracle.test-helper.ts";
import { checkSameVerdict } from "./same-verdict-oracle.test-helper.ts";
import { checkThreads } from "./thread-oracle.test-helper.ts";

const pickBySeed = <Value>(values: readonly Value[], seed: number): Value | undefined =>
  values[(Math.imul(seed, 0x9e3779b1) >>> 8) % values.length];

/** An expectation that the run does not meet still fails with a flag that changes nothing. */
async function* checkExpectation({ file, seed, cases, rerun }: FileRun): Complaints {
  const shared = Object.entries(cases[0]!.measures).filter(([name]) =>
    cases.every(({ measures }) => name in measures),
  );
  const [metric, { value, unit, lower = value, upper = value }] = pickBySeed(shared, seed)!;
  const above = Math.ceil(2 * Math.abs(upper ?? lower)) + 1;
  const bounds = unit.startsWith("share")
    ? { [value > 0.5 ? "max" : "min"]: value > 0.5 ? "25%" : "75%" }
    : { min: /^[mµ]?s$/.test(unit) ? `${above}${unit}` : above };
  const [system, other] = listSystems(file);
  const flags = pickBySeed(
    [
      ["--rate", `${file.workload.rate}`],
      ["--keys", `${file.workload.keys}`],
      ["--length", file.duration ?? file.workload.length],
      other === undefined ? ["--system", system!] : [],
    ],
    seed + 1,
  )!;
  const expect = { metrics: { [metric]: bounds } };
  const { code, out, err } = await rerun("run", { ...file, expect }, "--json", ...flags);
  // Without an upper bound, no minimum is certainly missed.
  if (code !== 1 && !(code === 2 && upper === null))
    return yield `exit code ${code}: ${JSON.stringify(expect)} ${flags.join(" ")} ${err}`;
  if (summarize(JSON.parse(out)) !== summarize({ cases }))
    yield `${flags[0]} changed the run: its value is the file's own`;
}

const summarize = ({ cases }: Pick<RunResult, "cases">) =>
  JSON.stringify(cases.map(({ fingerprint, measures }) => [fingerprint, measures]));

/** Removing a key changes the run or what is printed about it, such as a note. */
async function* checkKeyEffect(run: FileRun): Complaints {
  const { file, seed, rerun } = run;
  const paths = listPaths({ table: file.table, workload: file.workload }).filter(
    (path) => path.length === (path[1] === "indexes" ? 4 : 2) && !mayHaveNoEffect(file, path),
  );
  const path = pickBySeed(paths, seed);
  if (path === undefined || new RegExp(`note: .*\\b${path.at(-1)}\\b`).test(run.err)) return;
  // Reads of random sort keys find no item unless the workload writes some.
  const hasWrites = run.cases.some(({ facts }) => facts.writes.acknowledged > 0);
  if (
    path.at(-1) === "itemBytes" &&
    !hasWrites &&
    (file.workload.items === 0 ||
      typeof file.workload.sortKeys === "string" ||
      run.cases.every(({ facts }) => !facts.requests?.served))
  )
    return;
  const changed = removePath(file, path);
  const { code, out, err } = await rerun("run", changed, "--json");
  // Another key needs this one.
  if (code === 254) return;
  if (code > 2) return yield `crash: without ${path.join(".")}, ${err}`;
  if (summarize(JSON.parse(out)) !== summarize(run.result)) return;
  if (
    path.at(-1) === "items" &&
    listRequests(file).join() === "add-one" &&
    (await incrementsEveryCounter(file, run)) &&
    (await incrementsEveryCounter(changed, run))
  )
    return;
  const printed = await rerun("run", changed);
  const normalize = (text: string) => text.replace(/^report .*\n|:\d+:\d+/gm, "");
  if (normalize(printed.out + printed.err) === normalize(run.out + run.err))
    yield `${path.filter((step) => typeof step === "string").join(".")}: the key changes nothing`;
}

/** An increment treats a missing counter as 0, which is also the value of a preloaded one. */
async function incrementsEveryCounter(file: FileData, { cases }: FileRun): Promise<boolean> {
  const scenario = await parseScenario(formatFile(file));
  const getName = ({ key, sort }: { key: unknown; sort?: unknown }) => `${key}/${sort}`;
  return cases.every(({ attempts }, index) => {
    const increments = attempts.filter(
      ({ kind, outcome }) => kind === "update" && outcome === "ok",
    );
    const names = new Set(increments.map((each) => getName(each.item ?? each)));
    const preloaded = listPreloadedItems(scenario.cases[index]!.workload ?? scenario.workload);
    return preloaded.every((each) => names.has(getName(each)));
  });
}

function mayHaveNoEffect(file: FileData, path: readonly (string | number)[]): boolean {
  const value: unknown = getValue(file, path);
  switch (path.at(-1)) {
    // Without these, a run is many times longer. `checkExpectation` passes them as flags.
    case "rate":
    case "keys":
    case "length":
    // These are only names.
    case "name":
    case "partitionKey":
    // The rest can repeat a default.
    case "onDemand":
    case "retries":
    case "writeLevel":
    case "start":
      return true;
    case "wcu":
    case "rcu":
      if (path.length > 2) return value === (file.table[path.at(-1)!] ?? file.table.wcu);
      return value === file.table[path[1] === "rcu" ? "wcu" : "rcu"];
    case "partitions":
      return value === 1 || value === 4;
    case "requests":
      return (
        file.workload.requests.put === file.workload.requests.get &&
        Object.keys(value!).sort().join() === "get,put"
      );
    case "items":
      return value === (listRequests(file).includes("put-if-absent") ? 0 : 100);
    default:
      return ["all", "standard", "off"].includes(`${value}`);
  }
}

/** A study that restores a changed rate and a removed key has the metrics of the file's own run. */
async function* checkStudy({ file, seed, cases, rerun }: FileRun): Complaints {
  const paths = listPaths(file).filter(
    (path) =>
      /^(table|workload|topology|faults|settings)\.(?!rate)/.test(path.join(".")) &&
      typeof path.at(-1) === "string",
  );
  const path = pickBySeed(paths, seed)!;
  // The last key of a mapping is restored in its place, and the order of zones or requests matters.
  const last = [...path.slice(0, -1), Object.keys(getValue(file, path.slice(0, -1))).at(-1)!];
  const vary = { "workload.rate": [file.workload.rate], [last.join(".")]: [getValue(file, last)] };
  const flags = Object.entries(vary).map(
    ([name, [value]]) => `--vary=${name}=${JSON.stringify(value)}`,
  );
  const runStudy = (base: FileData) => {
    const changed = base === file ? file : { ...base, workload: { ...base.workload, rate: "7/s" } };
    return pickBySeed([true, false], seed + 1)
      ? rerun("run", { ...changed, vary }, "--json")
      : rerun("run", changed, "--json", ...flags);
  };
  const first = await runStudy(removePath(file, last));
  // Another key may need the removed one, and a fault may need the original rate.
  const { code, out, err } = first.code === 254 ? await runStudy(file) : first;
  if (code > 2) return yield `exit code ${code}: ${flags.join(" ")} ${err}`;
  const points: readonly StudyPoint[] = JSON.parse(out).points;
  for (const { name, measures } of cases) {
    const metrics = points.find((point) => point.case === name)?.metrics ?? {};
    for (const [metric, measure] of Object.entries(measures)) {
      const { p50: studied, lowerBounds } = metrics[metric] ?? {};
      const value = (lowerBounds && measure.lower) ?? measure.value;
      if (studied !== value) return yield `${metric}: ${studied} in the study, ${value} in run`;
    }
  }
}

/** Restores the file's rate with a control, and expects its run and its answer. */
async function* checkControl({ file, cases, rerun }: FileRun): Complaints {
  const { rate } = file.workload;
  if (rate === undefined) return;
  const controlled = {
    ...file,
    workload: { ...file.workload, rate: "7/s" },
    controls: { pace: { set: "workload.rate", values: { own: rate }, note: "A note." } },
    answer: "The pace was {pace}.",
  };
  const { code, out, err } = await rerun("run", controlled, "--set", "pace=own", "--json");
  if (code > 2) return yield `exit code ${code}: ${err}`;
  const { verdict, sentence, controls, cases: results }: RunResult = JSON.parse(out);
  if (controls?.[0]?.note !== "A note.") yield "no note: on a control";
  if (results.some(({ fingerprint }, index) => fingerprint !== cases[index]!.fingerprint))
    yield "another fingerprint: with a control";
  if (verdict === "holds" && sentence !== "The pace was own.") yield `wrong answer: ${sentence}`;
}

/** The file's relative path counts as a second scenario. */
async function* checkOverview({ file, cases, code, rerun }: FileRun): Complaints {
  const overview = await rerun("run", file, "file.yaml");
  if (overview.code !== code) return yield `exit code ${overview.code}: ${overview.err}`;
  if (/[≥≤]|^▲/m.test(overview.out)) yield `a symbol needs a legend: ${overview.out}`;
  for (const { facts } of cases) {
    const { requests, outage, minorityOutage, localOutage, sides, writes } = facts;
    const isOnly = outage && !minorityOutage && !localOutage && !sides;
    const [loss] = writes.losses.filter(({ kind }) => kind === "missing" || kind === "rolled-back");
    const figures = [
      loss && writes.losses.length === 1 && countText(loss.count),
      // A file that names its metrics chooses how availability is shown.
      ...(file.metrics || file.answer
        ? []
        : [
            ...listUnserved(requests).map(({ share }) => shareText(share)),
            isOnly && lengthText(outage.until - outage.from),
          ]),
    ];
    const text = overview.out.replaceAll("\u00a0", " ");
    for (const figure of figures)
      if (figure && !text.includes(figure.replaceAll("\u00a0", " ")))
        yield `the overview hides ${figure}: ${overview.out}`;
  }
}

async function* checkReportReplay({ reportPath }: FileRun): Complaints {
  const origin = join(reportPath, "../..");
  if (expandPage(readFileSync(reportPath, "utf8")).includes(origin))
    yield `the page contains the absolute path ${origin}`;
  const { directory, type } = createPersistentTestCli();
  try {
    copyFileSync(reportPath, join(directory, "report.html"));
    const { code, out, err } = await type("replay", "report.html");
    if (code !== 0) yield `exit code ${code}: ${out}${err}`;
  } finally {
    rmSync(directory, { recursive: true });
  }
}

type RerunOracle = (run: FileRun) => Complaints;

const combine = (...oracles: readonly RerunOracle[]): RerunOracle =>
  async function* (run) {
    for (const oracle of oracles) yield* oracle(run);
  };

export const rerunOracles: Readonly<Record<string, RerunOracle>> = {
  compare: checkSameVerdict,
  expectation: checkExpectation,
  "key-effect": combine(checkKeyEffect, checkDefaults),
  study: combine(checkStudy, checkFlag),
  cases: combine(checkCases, checkCaseAnswers),
  clients: checkClients,
  replay: checkReportReplay,
  animations: checkAnimations,
  charts: checkCharts,
  outcome: checkOutcome,
  "equal-histories": checkEqualHistories,
  "cut-off": checkCutOff,
  overview: combine(checkOverview, checkThreads),
  matrix: checkMatrixCell,
  "late-fault": combine(checkLateFault, checkLargeTable),
  control: checkControl,
  copy: checkCopy,
  overload: combine(checkOverload, checkBurst),
  limits: combine(checkLimitFlags, checkBrokenLimit),
  property: combine(checkPropertyPage, checkDeferredResult),
};
