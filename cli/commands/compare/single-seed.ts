import { dirname, join } from "node:path";
import { shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import { getCheckName } from "../../../properties/results/check-aliases.ts";
import type { ComparedSystem, Comparison } from "../../../properties/results/comparison-result.ts";
import { checkResultLegend } from "../../../reports/comparison/check-names.ts";
import {
  describeEvents,
  describeExpectations,
  describeInapplicableFaults,
  describeSetup,
  listFurtherViolations,
  listViolatedChecks,
} from "../../../reports/comparison/column-text.ts";
import { describeComparedOperation } from "../../../reports/comparison/operation-text.ts";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { createScorecard } from "../../../reports/comparison/scorecard.ts";
import { planComparison } from "../../../scenarios/comparison/compare.ts";
import { decideComparison } from "../../../scenarios/comparison/expectations.ts";
import { groupBy } from "../../../sim/parts/collections/group-by.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { readVersionFields } from "../../process/version.ts";
import { chooseTempFolder, type OutputFile, stageFiles } from "../../run-store/output-folder.ts";
import { chooseRunFolder, commitRunFolder, reportFileNames } from "../../run-store/run-folder.ts";
import { choosePage, writePage } from "../../run-store/single-page.ts";
import { displayPath, linkLatest } from "../../run-store/store.ts";
import { collectInputs, listInputPaths } from "../../run-store/stored-inputs.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { renderScorecardText } from "../../terminal/scorecard-text.ts";
import {
  createPaint,
  type Field,
  getOutputWidth,
  type Paint,
  renderFields,
  renderParagraph,
} from "../../terminal/terminal.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { comparisonToJson } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { runColumns } from "./run-comparison.ts";
import { renderColumnNotes, renderComparisonTable } from "./table.ts";

export async function compareOnce(io: Io, request: CompareRequest): Promise<ExitCode> {
  const { scenario, seed, flags } = request;
  const reportPath = chooseComparisonPage(io, request);
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const comparison = await runColumns(io, request, planComparison);
  const json = comparisonToJson(comparison, replay);
  if (reportPath !== undefined) {
    const file = scenario.file?.content;
    const shown = shortenComparePaths(io, request, [
      comparison,
      replay,
      file && { inputs: { file } },
    ] as const);
    storeComparison(io, reportPath, request, replay, json, renderComparison(...shown));
  }
  io.out.write(
    flags.json
      ? `${printableJson(json, 2)}\n`
      : `${renderText(io, request, comparison)}${reportPath === undefined ? "" : `report: ${printable(displayPath(io, reportPath))}\n`}replay: ${printable(replay)}\n`,
  );
  return exitCode[decideComparison(comparison.systems)];
}

/** Returns the path of the page, which is in the comparison's folder unless `--report` names it. */
export function chooseComparisonPage(io: Io, request: CompareRequest): string | undefined {
  const { flags, scenario, seeds } = request;
  if (!flags.report || flags.page !== undefined) return choosePage(io, flags);
  const names = seeds ? [...reportFileNames, "runs.csv"] : reportFileNames;
  const folder = chooseRunFolder(io, "comparison", `compare-${scenario.name}`, flags.out, names);
  return join(folder, "report.html");
}

export const shortenComparePaths = <Data>(
  io: Io,
  { scenario, input }: CompareRequest,
  data: Data,
) => shortenPaths(data, io.directory, listInputPaths(scenario, { ...input.load, ...input.faults }));

export function storeComparison(
  io: Io,
  reportPath: string,
  { flags, contenders, scenario, seed, seeds, input }: CompareRequest,
  replay: string,
  json: object,
  page: string,
  files: readonly OutputFile[] = [],
): void {
  if (flags.page !== undefined) return writePage(io, reportPath, page);
  const folder = dirname(reportPath);
  const config = {
    tool: "quorate",
    ...readVersionFields(),
    comparison: {
      scenario: scenario.name,
      seed,
      seeds,
      systems: contenders.map(({ name }) => name),
    },
    replay,
    ...input.load,
    ...input.faults,
    inputs: collectInputs(io.directory, scenario, { seed, changes: {}, cases: [] }, undefined),
  };
  const staged = chooseTempFolder(folder);
  stageFiles(io, staged, [
    { name: "report.html", contents: [page] },
    ...files,
    { name: "results.json", contents: [`${JSON.stringify(json, undefined, 2)}\n`] },
    { name: "config.json", contents: [`${JSON.stringify(config, undefined, 2)}\n`] },
  ]);
  commitRunFolder(io, { kind: "comparison", root: folder }, staged, flags.out);
  if (flags.out !== undefined) return;
  linkLatest(io, folder);
  updateStoreIndex(io);
}

/** Without these, an expectation that was not checked would read as the cause of the verdict. */
const verdictTexts = {
  holds: "no check failed unexpectedly.",
  broken: "a check failed, as shown above.",
  unknown: "a check was undecided, as shown above.",
};

function renderText(io: Io, { flags, seedFrom }: CompareRequest, comparison: Comparison): string {
  const { scenario, question, seed, systems, notes = [] } = comparison;
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const render = (texts: readonly string[]) =>
    texts.map((text) => renderParagraph(text, width)).join("");
  const scorecard = createScorecard(comparison);
  // The conclusion has the CP and AP labels, which would crowd out columns here.
  const rows = scorecard.rows.map((row, index) => ({ ...row, name: systems[index]!.name }));
  const departures = [
    ...notes.map((note) => `${capitalize(note)}.`),
    describeInapplicableFaults(systems) ?? [],
  ];
  const findings = systems.flatMap((system) =>
    [
      ...(flags.verbose ? [] : (system.setup?.notes ?? [])),
      ...system.broken.map((check) => `violates one of its own guarantees: ${getCheckName(check)}`),
      ...(system.undecided ?? []).map((check) => `could not confirm ${check}`),
      ...(flags.verbose ? [] : listFurtherViolations(system)),
      ...describeExpectations(system.expectations),
    ].map((text) => ({ name: system.name, text })),
  );
  const lines = [...groupBy(findings, ({ text }) => text)].map(
    ([text, group]) => `${group.map(({ name }) => name).join(", ")}: ${text}`,
  );
  const verdict = decideComparison(systems);
  const unchecked = describeUnchecked(comparison.unchecked);
  const title = `${scenario}, seed ${seed}${seedFrom === "given" ? "" : ` (${seedFrom})`}`;
  return [
    renderParagraph(title, width, paint.bold) + render([question]),
    flags.verbose && renderDetails(comparison, paint, width),
    renderScorecardText({ ...scorecard, rows }, paint, width),
    render([
      [
        ...scorecard.notes,
        ...departures.flat(),
        ...(flags.verbose ? [] : ["Details: --verbose"]),
      ].join(" "),
    ]),
    render(lines),
    `${renderParagraph(scorecard.headline, width, paint.bold)}verdict: ${paint.verdict[verdict](verdict)}${unchecked && ` — ${verdictTexts[verdict]}${printable(unchecked)}`}\n`,
  ]
    .filter(Boolean)
    .join("\n");
}

function renderDetails(comparison: Comparison, paint: Paint, width: number): string {
  const { requests, faults, deadline, systems } = comparison;
  const headerFields: Field[] = [
    [
      "requests",
      requests.differBySystem
        ? `${countOf(requests.count, "request")} on the first system; the others ${comparison.differsByCase ? "have their own workloads" : "ran the same workload, but not identical requests"}`
        : `${countOf(requests.count, "request")}, identical for all systems (hash ${requests.hash})`,
    ],
    ...faults.map(
      ({ about: target, name, label = name, from, until }, index): readonly [string, string] => [
        index === 0 ? "faults" : "",
        `${label} ${target}, ${from / 1e6} to ${until / 1e6} s`,
      ],
    ),
  ];
  const listNotes = (system: ComparedSystem) => [
    ...describeSetup(system),
    ...describeEvents(system, comparison),
    ...listViolations(system),
  ];
  return [
    renderFields(headerFields, width),
    "\n",
    renderComparisonTable(systems, deadline * 1_000, paint, width),
    `\n${renderFields([["results", checkResultLegend]], width)}`,
    `\n${renderColumnNotes(systems, listNotes, paint, width)}`,
  ].join("");
}

function listViolations(system: ComparedSystem): readonly string[] {
  const { operations, bounds } = system.linearizable;
  return [
    ...(operations.length === 0
      ? []
      : [`not linearizable${bounds === undefined ? "" : `, because ${bounds}`}:`]),
    ...operations.map((each) => `- ${describeComparedOperation(each)}`),
    ...listViolatedChecks(system),
  ];
}
