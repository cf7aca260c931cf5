import { dirname, join } from "node:path";
import { describeMovedInputs, shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import type { ComparedSystem, Comparison } from "../../../properties/results/comparison.ts";
import { wasPartitioned } from "../../../reports/comparison/cap-groups.ts";
import {
  describeEvents,
  describeSetup,
  listViolatedChecks,
} from "../../../reports/comparison/column-text.ts";
import { comparisonToJson } from "../../../reports/comparison/json.ts";
import { createComparisonLayout } from "../../../reports/comparison/layout.ts";
import { checkResultLegend, createMetricTable } from "../../../reports/comparison/metric-table.ts";
import { describeComparedOperation } from "../../../reports/comparison/operation-text.ts";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { appendNote } from "../../../reports/layout/html-page.ts";
import type { Field, ResultTable } from "../../../reports/summary/layout.ts";
import { planComparison } from "../../../scenarios/comparison/compare.ts";
import { withFileSeed } from "../../../scenarios/scenario-file/write-seed.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { collectInputs, listInputPaths } from "../../formats/stored-inputs.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { readVersionFields } from "../../process/version.ts";
import { chooseTempFolder, type OutputFile, stageFiles } from "../../run-store/output-folder.ts";
import { chooseRunFolder, commitRunFolder, reportFileNames } from "../../run-store/run-folder.ts";
import { choosePage, writePage } from "../../run-store/single-page.ts";
import { displayPath, linkLatest } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import {
  createPaint,
  getOutputWidth,
  type Paint,
  renderFields,
  renderVerdict,
} from "../../terminal/terminal.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { withListedNames } from "./listed-names.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { runColumns } from "./tasks.ts";

export async function compareOnce(io: Io, request: CompareRequest): Promise<ExitCode> {
  const { scenario, seed, flags } = request;
  const reportPath = chooseComparisonPage(io, request);
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const comparison = await runColumns(io, request, planComparison);
  const json = { ...withListedNames(comparisonToJson(comparison), request), replay };
  if (reportPath !== undefined) {
    const file = scenario.file?.content;
    const shown = shortenComparePaths(io, request, [
      comparison,
      replay,
      file && { inputs: withFileSeed({ file }, seed) },
      json,
    ] as const);
    storeComparison(io, reportPath, request, replay, json, renderComparison(...shown));
  }
  io.out.write(
    flags.json
      ? `${printableJson(json, 2)}\n`
      : renderText(io, request, comparison, reportPath, replay),
  );
  return exitCode[comparison.verdict];
}

/** Returns the path of the page, which is in the comparison's folder unless `--report` names it. */
export function chooseComparisonPage(io: Io, request: CompareRequest): string | undefined {
  const { flags, scenario, seeds } = request;
  if (!flags.report || flags.page !== undefined) return choosePage(io, flags);
  const names = seeds ? [...reportFileNames, "runs.csv"] : reportFileNames;
  const folder = chooseRunFolder(io, "comparison", `compare-${scenario.name}`, flags.out, names);
  return join(folder, "report.html");
}

const listComparePaths = ({ scenario, input }: CompareRequest) =>
  listInputPaths(scenario, { ...input.load, ...input.faults });

export const shortenComparePaths = <Data>(io: Io, request: CompareRequest, data: Data) =>
  shortenPaths(data, io.directory, listComparePaths(request));

export function storeComparison(
  io: Io,
  reportPath: string,
  request: CompareRequest,
  replay: string,
  json: object,
  html: string,
  files: readonly OutputFile[] = [],
): void {
  const { flags, listedNames, scenario, seed, seeds, input } = request;
  const page = appendNote(html, describeMovedInputs(io.directory, listComparePaths(request)));
  if (flags.page !== undefined) return writePage(io, reportPath, page);
  const folder = dirname(reportPath);
  const config = {
    tool: "quorate",
    ...readVersionFields(),
    comparison: {
      scenario: scenario.name,
      seed,
      seeds,
      systems: listedNames,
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

function renderText(
  io: Io,
  { flags, seedFrom }: CompareRequest,
  comparison: Comparison,
  reportPath: string | undefined,
  replay: string,
): string {
  const { scenario, question, seed, systems } = comparison;
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const { verbose } = flags;
  const { layout: shared, omitted } = createComparisonLayout(comparison, { verbose });
  const isGrouped = systems.some(wasPartitioned);
  const layout = {
    ...shared,
    title: `${scenario}, seed ${seed}${seedFrom === "given" ? "" : ` (${seedFrom})`}`,
    question,
    // The headings of the groups are the answer.
    answer: isGrouped ? undefined : shared.answer,
    tables: [
      ...shared.tables,
      ...(verbose ? [...omitted, ...listDetails(comparison, paint, width)] : []),
    ],
    hints: verbose ? [] : [`${isGrouped ? "Outages" : "Metrics"} and setups: --verbose`],
    closing: [
      renderVerdictLine(comparison, paint),
      formatReportLine(io, reportPath),
      `replay: ${printable(replay)}\n`,
    ].join(""),
  };
  return renderLayout(layout, paint, width);
}

export const renderVerdictLine = (
  { verdict, sentence }: Pick<Comparison, "verdict" | "sentence">,
  paint: Paint,
): string => renderVerdict(verdict, printable(sentence), paint);

export const renderColumnNotes = (
  systems: readonly ComparedSystem[],
  listNotes: (system: ComparedSystem) => readonly string[],
  paint: Paint,
  width: number,
): string =>
  systems
    .map((system) => {
      const notes = listNotes(system).map((note) => ["", note] as const);
      return `${paint.bold(printable(system.name))}\n${renderFields(notes, width)}`;
    })
    .join("");

export const formatReportLine = (io: Io, path: string | undefined): string =>
  path === undefined ? "" : `report: ${printable(displayPath(io, path))}\n`;

function listDetails(
  comparison: Comparison,
  paint: Paint,
  width: number,
): readonly (ResultTable | string)[] {
  const { requests, faults, systems } = comparison;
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
    createMetricTable(comparison),
    [["results", checkResultLegend], ...headerFields],
    renderColumnNotes(systems, listNotes, paint, width),
  ];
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
