import {
  billRows,
  describeBillCapacity,
  describeBillPrices,
  listBillHeads,
} from "../../../properties/capacity/bill-text.ts";
import { valueText } from "../../../properties/metrics/measure-text.ts";
import { findMetricRecord, getMetricLabel } from "../../../properties/metrics/metric-labels.ts";
import { describeOutcome, opensWithCapacity } from "../../../properties/outcome/outcome.ts";
import type { Bills, CaseBill } from "../../../properties/results/bills.ts";
import { hasTargets } from "../../../properties/results/capacity-result.ts";
import { applyDisplayNames } from "../../../properties/results/display-names.ts";
import { getCaseLabel } from "../../../properties/results/lead.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { noPicture, renderOverviewPicture } from "../../../reports/overview/picture.ts";
import { listInjectedBugs } from "../../../reports/panels/announcements.ts";
import type { Field } from "../../../reports/summary/layout.ts";
import { createRunLayout } from "../../../reports/summary/run-layout.ts";
import { hasWorkers } from "../../../scenarios/capacity/load.ts";
import { probePlacements } from "../../../scenarios/engine/placement.ts";
import { listAnswerCases } from "../../../scenarios/engine/runner/evaluate/answer.ts";
import { listUnknownLeadNames } from "../../../scenarios/engine/runner/evaluate/lead.ts";
import {
  bytesText,
  countText,
  lengthText,
  plainText,
} from "../../../sim/parts/text/number-text.ts";
import { isFile } from "../../catalog/user-scenario/path.ts";
import { scratchFile } from "../../files/scratch-file.ts";
import {
  listMetricNames,
  readMetricNames,
  rejectUnknownMetrics,
} from "../../options/metric-names.ts";
import { hasCapacityAnswer, isAboutTable, planCases } from "../../options/workload/file-plan.ts";
import { describeSkippedLines, renderLogSummary } from "../../options/workload/workload-lines.ts";
import { getLogParseStats } from "../../options/workload-input.ts";
import { limitGrowthOfLargeHeap } from "../../process/v8-flags.ts";
import { chooseTempFolder, type StagedFolder } from "../../run-store/output-folder.ts";
import { choosePage } from "../../run-store/single-page.ts";
import { displayPath } from "../../run-store/store.ts";
import { formatControls } from "../../terminal/control-text.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import {
  type Cell,
  createPaint,
  fitColumns,
  getOutputWidth,
  indented,
  type Paint,
  renderColumns,
  renderFields,
  renderParagraph,
  table,
} from "../../terminal/terminal.ts";
import { addBaseline } from "./baseline.ts";
import { renderCaseDetails } from "./case-details.ts";
import type { RunControl } from "./case-tasks.ts";
import { listInputs, renderQuestion, renderRunHeader } from "./header.ts";
import { renderOutcomeLine, renderVerdictLine } from "./outcome-lines.ts";
import { toPlanOptions } from "./plan-options.ts";
import { billRun, describeUnscannedBytes } from "./run-bill.ts";
import type { RunRequest } from "./run-request.ts";
import { runSeedInParallel, type SeedRunResult } from "./run-seed.ts";
import { shrinkForReport } from "./shrink-for-report.ts";
import { warnAboutSize } from "./size-warning.ts";
import { chooseFolderFor, commitRun, stageRun, storeReport } from "./store-run.ts";

const largeFolderBytes = 50 * 2 ** 20;

const isBilled = ({ flags }: RunRequest): boolean =>
  flags.bill === true || flags.prices !== undefined;

/** A run that is one of several. The caller announces it and commits its files. */
export interface OverviewPart extends RunControl {
  readonly staged: StagedFolder | undefined;
}

/** The result is plain data, because it may come from a worker thread. */
export async function runOnce(io: Io, request: RunRequest, part?: OverviewPart) {
  const { scenario, flags } = request;
  // Targets need a plan, so a workload that has none is rejected early. Only the run gives workers a rate.
  const clients = [scenario, ...scenario.cases].flatMap((each) => [each, ...(each.tenants ?? [])]);
  if (flags.advise || (hasTargets(request.targets) && !hasWorkers(clients)))
    planCases(toPlanOptions(request), scenario);
  const hasFolder = flags.report && flags.page === undefined;
  const folder = part?.staged?.folder ?? (hasFolder ? chooseFolderFor(io, request) : undefined);
  const page = part === undefined ? choosePage(io, flags) : undefined;
  const paint = createPaint(io.out, io, flags.color);
  const printsDetails = !flags.json && !flags.quiet;
  const width = getOutputWidth(io.out);
  if (part === undefined) announceRun(io, request);

  const started = io.now().getTime();
  const { output, isDeterministic } = await runRequest(io, request, part);
  const milliseconds = io.now().getTime() - started;
  if (part === undefined)
    rejectUnknownMetrics(flags.metrics, listMetricNames([output.recording.result]));
  // A demonstration may name the metrics of cases and checks that a flag has removed.
  if (!request.scenario.isDemonstration) {
    for (const text of listUnknownLeadNames(output.recording.result, scenario.answer))
      io.err.write(`quorate: warning: ${printable(text)}\n`);
  }
  const bills = isBilled(request) ? billRun(request, output.recording.cases) : undefined;
  const billed = { ...output.recording.result, ...(bills && { bill: bills }) };
  const result = flags.baseline ? await addBaseline(io, request, billed, part) : billed;
  const advised = flags.advise ? await adviseAfterRun(request, paint, width) : undefined;
  const withNames = (text: string) => applyDisplayNames(text, output.recording.cases);
  const costs = [bills && renderBills(bills, paint, width), advised?.text].flatMap(
    (text) => text || [],
  );
  if (printsDetails) io.out.write(withNames(renderDetails(request, result, costs, paint, width)));
  else if (!flags.json)
    io.out.write(
      [...describeBugs(request, result).map((text) => `${printable(text)}\n`), ...costs].join(""),
    );
  const minimalRun = (folder ?? page) && shrinkForReport(io, request, billed);
  const recording = { ...output.recording, result, ...(minimalRun && { leastRun: minimalRun }) };
  if (page !== undefined) storeReport(io, page, request, { ...output, recording });
  if (folder !== undefined) {
    part?.interruption?.throwIfAborted();
    const staged = part?.staged ?? chooseTempFolder(folder);
    const bytes = stageRun(io, staged, request, { ...output, recording });
    if (part === undefined) commitRun(io, staged, request);
    if (bytes > largeFolderBytes && !flags.reportOnly) {
      const note = `This run wrote ${bytesText(bytes)}. --report-only skips the history and trace files.\n`;
      (printsDetails ? io.out : io.err).write(note);
    }
  }
  const reportPath = page ?? (folder && `${folder}/report.html`);
  const summary = { result, reportPath, milliseconds, isDeterministic };
  const json = toRunJson(
    io,
    request,
    { ...result, ...(advised && { advice: advised.advice }) },
    folder,
  );
  io.out.write(
    flags.json
      ? `${printableJson(json, 2)}\n`
      : withNames(renderSummary(io, request, summary, paint)),
  );
  const picture =
    part && flags.report
      ? renderOverviewPicture(output.recording, listAnswerCases(scenario.answer, result.cases))
      : noPicture;
  return { result, json, picture };
}

/** Prints what the user should know before the run starts. */
export function announceRun(io: Io, request: RunRequest): void {
  const { flags } = request;
  if (!flags.json && !flags.quiet) io.out.write(renderHeader(io, request));
  else if (!flags.json) {
    if (request.seedFrom === "drawn") io.out.write(`seed ${request.parameters.seed}\n`);
    io.out.write(renderLogSummary(request.input, getOutputWidth(io.out)));
  }
  const warning = warnAboutSize(request);
  if (warning !== undefined) io.err.write(warning);
  probePlacements(request.scenario, request.parameters.maxEvents);
}

function renderHeader(io: Io, request: RunRequest): string {
  const render = request.flags.verbose ? renderRunHeader : renderQuestion;
  return render(request, createPaint(io.out, io, request.flags.color), getOutputWidth(io.out));
}

async function adviseAfterRun(request: RunRequest, paint: Paint, width: number) {
  const { computeAdvice } = await import("../advise/advice.ts");
  const { renderAdvice } = await import("../advise/advice-summary.ts");
  const { scenario, parameters, targets, flags } = request;
  const options = { maxThrottled: targets?.maxThrottled, skipsLatency: !flags.json };
  const { advice } = computeAdvice({ ...toPlanOptions(request), ...options }, parameters, {
    priceFile: flags.prices,
    scenario,
  });
  return { advice, text: renderAdvice(advice, paint, width) };
}

/** The command does not show a bug that a file turns on. */
function describeBugs({ parameters }: RunRequest, result: RunResult): readonly string[] {
  if (!isFile(parameters.scenario) || parameters.changes.bug) return [];
  return listInjectedBugs(result).map(
    ({ name, affectedCases }) =>
      `deliberate bug${affectedCases && ` in ${affectedCases}`}: ${name}`,
  );
}

function renderDetails(
  request: RunRequest,
  result: RunResult,
  costs: readonly string[],
  paint: Paint,
  width: number,
): string {
  const { verbose } = request.flags;
  // The on-demand price is a key metric of the user's table only if that table is on-demand.
  const showsPrice = isAboutTable(request.scenario)
    ? result.figures?.includes("onDemandCostPerMillion") === true
    : (request.parameters.load ?? request.input) !== undefined;
  const layout = createRunLayout<string>(result, {
    showsPrice,
    isVerbose: verbose,
    omitsTopology: request.scenario.isDemonstration,
    // The header of --verbose has the inputs.
    tables: [verbose ? [] : listInputs(request), ...costs.map(trimBlankLines)],
    notes: describeBugs(request, result),
  });
  const text = renderLayout(layout, paint, width);
  if (verbose) return `${renderCaseDetails(result, paint, width)}\n${trimBlankLines(text)}`;
  // An answer follows its question directly.
  return result.question ? trimBlankLines(text) : text;
}

const trimBlankLines = (text: string): string => text.replace(/^\n+|(?<=\n)\n+$/g, "");

function runRequest(io: Io, request: RunRequest, control?: RunControl): Promise<SeedRunResult> {
  const { parameters: runOptions, flags } = request;
  return runSeedInParallel(
    io,
    request,
    {
      seed: runOptions.seed,
      // The bill of the user's table counts the recorded writes that were not read back.
      record:
        flags.report ||
        flags.checkDeterminism === true ||
        (isBilled(request) && hasCapacityAnswer(request.scenario)),
      scratch: scratchFile(),
      onProgress: limitGrowthOfLargeHeap,
    },
    control,
  );
}

function toRunJson(
  io: Io,
  { input }: RunRequest,
  result: RunResult,
  folder: string | undefined,
): object {
  return {
    ...result,
    outcome: describeOutcome(result),
    store: folder === undefined ? null : displayPath(io, folder),
    ...(input === undefined
      ? {}
      : { workload: getLogParseStats(input) ?? { preset: input.source.from } }),
  };
}

interface RunSummary {
  readonly result: RunResult;
  readonly reportPath: string | undefined;
  readonly milliseconds: number;
  readonly isDeterministic: boolean;
}

/** Renders the summary, which comes last so that it is visible without scrolling. */
function renderSummary(
  io: Io,
  request: RunRequest,
  { result, reportPath, milliseconds, isDeterministic }: RunSummary,
  paint: Paint,
): string {
  const { flags, input } = request;
  const outcome = renderOutcomeLine(result, paint);
  const hasHint = result.verdict === "holds" && !flags.quiet && !flags.verbose;
  const verdict = renderVerdictLine(result, paint, hasHint ? " Details: --verbose" : "");
  const metrics = [
    ...formatRequestedMetrics(result, readMetricNames(flags.metrics, result)),
    ...describeUnscannedBytes(request),
  ];
  if (flags.quiet) {
    const metricLines = metrics.length === 0 ? "" : renderFields(metrics, getOutputWidth(io.out));
    const replayLine = result.verdict === "holds" ? "" : `replay: ${printable(result.replay)}\n`;
    // The outcome lacks a user's answer without outcome clauses, and the reason for an unknown one.
    const isNeeded = opensWithCapacity(result)
      ? result.capacity!.isUnknown
      : !request.scenario.isDemonstration && !result.subject;
    const text = isNeeded && result.explanation;
    const explanation = text ? renderParagraph(text, getOutputWidth(io.out)) : "";
    return `${explanation}${outcome}${metricLines}${replayLine}${verdict}`;
  }
  const { events, virtualTime, fingerprint, configHash } = result;
  const wallSeconds = milliseconds / 1_000;
  const ratio =
    wallSeconds > 0
      ? `, ${plainText(virtualTime / 1e6 / wallSeconds)} times as fast as real time`
      : "";
  const lines: readonly Field[] = [
    ...metrics,
    ...(flags.verbose
      ? ([
          ["ran", `${countText(events)} events in ${lengthText(virtualTime)} of simulated time`],
          ["took", `${wallSeconds.toFixed(1)} s${ratio}`],
          ["fingerprint", `${fingerprint}, config ${configHash}`],
        ] as const)
      : []),
    ...(isDeterministic
      ? [["determinism", "the events were identical in a second run and in check mode"] as const]
      : []),
    ...describeSkippedLines(input),
  ];
  const fields = lines.length === 0 ? "" : renderFields(lines, getOutputWidth(io.out));
  // A wrapped or shortened path could not be opened.
  const report =
    reportPath === undefined ? "" : `report  ${printable(displayPath(io, reportPath))}\n`;
  const controls = result.controls
    ? renderParagraph(formatControls(result.controls), getOutputWidth(io.out))
    : "";
  return `\n${fields}${controls}${report}${outcome}${verdict}replay: ${printable(result.replay)}\n`;
}

/**
 * Formats the metrics requested with `--metrics`. With several cases, each case that has the metric
 * gets its own line.
 */
export function formatRequestedMetrics(
  result: Pick<RunResult, "cases" | "lead">,
  names: readonly string[] = [],
): readonly (readonly [name: string, value: string])[] {
  const { cases } = result;
  return names.flatMap((name) => {
    const matchingCases = cases.filter((each) => Object.hasOwn(each.measures, name));
    const absence = findMetricRecord(name)?.isZeroIfAbsent ? "none" : "not measured";
    if (matchingCases.length === 0) return [[name, `${absence} in this run`]];
    // The name of such a share does not tell it from the requests served.
    const hasDeadline = /availability/i.test(name);
    return matchingCases.map((each, index): readonly [string, string] => [
      index === 0 ? name : "",
      `${valueText(name, each.measures[name]!)}${hasDeadline ? ` ${getMetricLabel(name, undefined, [each])}` : ""}${cases.length === 1 ? "" : ` (${getCaseLabel(result, each)})`}`,
    ]);
  });
}

/** Renders the cost of each case's workload, for this run and extrapolated to a month. */
function renderBills(bills: Bills, paint: Paint, width: number): string {
  const paragraph = (sentences: readonly string[]): string =>
    indented(table([[{ text: sentences }]], width - 2));
  if (bills.cases.length === 0) {
    return `\n${paint.bold("bill")}\n${paragraph(["The run had no billable usage."])}`;
  }
  const several = bills.cases.length > 1;
  const blocks = bills.cases.map((bill) => {
    const head = several ? `bill for ${bill.case}` : "bill";
    return `\n${paint.bold(head)}\n${indented(renderBillTable(bill, paint, width))}${paragraph(describeBillCapacity(bill))}`;
  });
  return `${blocks.join("")}${several ? "\n" : ""}${paragraph(describeBillPrices(bills, "this run"))}`;
}

function renderBillTable(bill: CaseBill, paint: Paint, width: number): string {
  const cells: readonly (readonly Cell[])[] = [
    listBillHeads("this run").map((text) => ({ text, paint: paint.dim })),
    ...billRows(bill, "this run").map((row) => row.map((text) => ({ text }))),
  ];
  return renderColumns(cells, fitColumns(cells, width));
}
