import { mkdirSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { Option } from "commander";
import { describeMovedInputs, shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { formatPlanAnswer, isThrottled } from "../../../properties/capacity/capacity-answer.ts";
import { missesTargets, omitUnknownStream } from "../../../properties/capacity/capacity-verdict.ts";
import { listLimitGaps } from "../../../properties/capacity/limit-checks.ts";
import { describeUnplanned } from "../../../properties/capacity/plan-cases.ts";
import { hasTargets } from "../../../properties/results/capacity-result.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { isDataFile } from "../../catalog/user-scenario/path.ts";
import { getLoadOptions } from "../../options/parameter-flag.ts";
import { rejectVary } from "../../options/vary.ts";
import { findDefaultScenario } from "../../options/workload/file-plan.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import { replaceOutputFile } from "../../run-store/existing-files.ts";
import { appendPageHash } from "../../run-store/output-record.ts";
import { checkFolder, displayPath, withFolderWriteError } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { type CommandFactory, formatExamples } from "../command.ts";
import { createPlanCommand } from "./plan-options.ts";
import {
  formatPlanCommand,
  formatWorstMomentCommand,
  type PlanFlags,
  type PlanRequest,
  readPlanRequest,
  runPlan,
} from "./plan-request.ts";
import { renderAnswerLine, renderCaseSummary, renderPlanSummary } from "./plan-summary.ts";

/** `quorate plan`: simulates days or months of traffic as request counts. */
export const planCommand: CommandFactory = (io, done) =>
  createPlanCommand(io, [
    new Option("--out <file>", "write the page to this file; default store/plan/<instant>.html"),
    new Option("--no-report", "do not write a page").conflicts("out"),
    new Option("--json", "print only one JSON document on standard output"),
    new Option("--quiet", "print only the answer and any warnings"),
    new Option("--no-color", "disable colors, like the NO_COLOR environment variable"),
  ])
    .argument("[scenario]", "a scenario's name or file, whose table and workload to plan")
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate plan --wcu 100 --rate 120/s --writes 1 --quiet",
        output: ["answer: No. …"],
      }),
    )
    .action(async (file: string | undefined, flags: PlanFlags) =>
      done(await planAndPrint(io, file, flags)),
    );

async function planAndPrint(io: Io, file: string | undefined, flags: PlanFlags): Promise<ExitCode> {
  const page = flags.report ? choosePage(io, flags.out) : undefined;
  const name = file ?? findDefaultScenario(flags);
  const scenario = name === undefined ? undefined : await loadScenario(io, name, flags);
  const request = readPlanRequest(io, flags, scenario, file !== undefined);
  const result = runPlan(request);
  const { plan, opposites, warnings, caseSummary } = result;
  const answer = formatPlanAnswer(plan, request.targets, opposites);
  const command = formatPlanCommand(request);
  const worstMomentCommand = formatWorstMomentCommand(request, plan);
  if (page !== undefined) {
    const { createPageOptions } = await import("./plan-page.ts");
    const { renderPlan } = await import("../../../reports/plan/page.ts");
    const { appendNote } = await import("../../../reports/layout/html-page.ts");
    const paths = [request.parameters.scenario, flags.table, flags.workload, flags.prices];
    const content = [plan, createPageOptions(request, result)] as const;
    const html = appendNote(
      renderPlan(...shortenPaths(content, io.directory, paths)),
      describeMovedInputs(io.directory, paths),
    );
    withFolderWriteError(io, dirname(page), () => {
      mkdirSync(dirname(page), { recursive: true });
      replaceOutputFile(io, page, [appendPageHash(html)]);
    });
  }
  const report = page === undefined ? undefined : displayPath(io, page);
  const paint = createPaint(io.out, io, flags.color);
  if (flags.json) {
    const { inputNotes } = request;
    const tableNotes = request.options.table?.notes ?? [];
    const notes = { opposites, warnings, tableNotes, inputNotes };
    const extras = { ...notes, worstMomentCommand, command, report: report ?? null };
    const cases = caseSummary && { worstCase: request.name, cases: listCases(request) };
    io.out.write(`${printableJson({ answer, ...cases, ...plan, ...extras }, 2)}\n`);
  } else {
    const display = { paint, width: getOutputWidth(io.out), quiet: flags.quiet === true };
    if (caseSummary) io.out.write(renderCaseSummary(caseSummary, display));
    io.out.write(renderAnswerLine(answer, paint, warnings));
    io.out.write(renderPlanSummary(request, result, { ...display, report, worstMomentCommand }));
  }
  return chooseExitCode(request);
}

/** A No for a stream consumer misses no limit, so it must not hide another plan's unknown answer. */
function chooseExitCode({ plan: worst, cases, targets }: PlanRequest): ExitCode {
  if (missesTargets(targets, worst.throttledShare, worst)) return exitCode.broken;
  const isUnknown = [worst, ...cases.flatMap((each) => ("plan" in each ? each.plan : []))].some(
    (plan) =>
      formatPlanAnswer(omitUnknownStream(plan), targets).isUnknown ||
      listLimitGaps(plan, targets, !isThrottled(plan, targets.maxThrottled ?? 0)).length > 0,
  );
  return hasTargets(targets) && isUnknown ? exitCode.unknown : exitCode.holds;
}

const listCases = ({ cases, targets }: PlanRequest) =>
  cases.map((each) => ({
    name: each.name,
    answer:
      "plan" in each
        ? formatPlanAnswer(each.plan, targets)
        : { isYes: false, isUnknown: true, sentence: describeUnplanned(each) },
    periods:
      "plan" in each
        ? each.plan.periods.map((period) => ({ ...period, monthlyCost: each.plan.monthlyCost }))
        : [],
  }));

async function loadScenario({ scenarios, directory }: Io, name: string, flags: PlanFlags) {
  if (name.includes(".") && !isDataFile(name)) {
    throw new UsageError(
      `"${name}" is not a scenario file: expected a name that ends in .yaml or .json; other files need --table or --workload`,
    );
  }
  const options = getLoadOptions(flags);
  const scenario = await findScenario({ scenarios, directory }, name, options);
  rejectVary("plan", scenario, flags);
  return scenario;
}

/** The folder is checked first, so that a plan is not computed in vain. */
function choosePage(io: Io, out: string | undefined): string {
  if (out !== undefined && !/\.html?$/i.test(out)) {
    throw new UsageError(`invalid --out "${out}": expected a file name that ends in .html`);
  }
  const timestamp = io.now().toISOString().replaceAll(/[-:]/g, "");
  const page = resolve(io.directory, out ?? join("store", "plan", `${timestamp}.html`));
  checkFolder(io, dirname(page));
  return page;
}
