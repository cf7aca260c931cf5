import { dirname, join } from "node:path";
import { shortenPaths } from "../../../aws/failure-text/shorten-paths.ts";
import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import { listAssumptionNotes } from "../../../properties/outcome/assumed-values.ts";
import { getColumnResult } from "../../../properties/outcome/column-result.ts";
import { capitalize } from "../../../properties/outcome/findings.ts";
import { formatComparisonSetup } from "../../../properties/outcome/setup-line.ts";
import type { ComparedSystem, Comparison } from "../../../properties/results/comparison-result.ts";
import { wasPartitioned } from "../../../reports/comparison/cap-groups.ts";
import { checkResultLegend } from "../../../reports/comparison/check-names.ts";
import {
  describeEvents,
  describeInapplicableFaults,
  describeSetup,
  listFurtherViolations,
  listSetupWarnings,
  listViolatedChecks,
} from "../../../reports/comparison/column-text.ts";
import { describeComparedOperation } from "../../../reports/comparison/operation-text.ts";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { createScorecard } from "../../../reports/comparison/scorecard.ts";
import { describeStandIns } from "../../../reports/text/fault-descriptions.ts";
import { planComparison } from "../../../scenarios/comparison/compare.ts";
import { decideComparison } from "../../../scenarios/comparison/expectations.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import { readVersionFields } from "../../process/version.ts";
import { chooseTempFolder, type OutputFile, stageFiles } from "../../run-store/output-folder.ts";
import { chooseRunFolder, commitRunFolder, reportFileNames } from "../../run-store/run-folder.ts";
import { choosePage, writePage } from "../../run-store/single-page.ts";
import { displayPath, linkLatest } from "../../run-store/store.ts";
import { collectInputs, listInputPaths } from "../../run-store/stored-inputs.ts";
import { renderExpectationRows } from "../../terminal/expectation-rows.ts";
import type { Io } from "../../terminal/io.ts";
import {
  type LabeledLine,
  listSetupLine,
  type ResultTable,
  renderLayout,
} from "../../terminal/layout.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { isMarkedRow } from "../../terminal/scorecard-text.ts";
import { createPaint, type Field, getOutputWidth, type Paint } from "../../terminal/terminal.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { createBriefTable } from "./brief-table.ts";
import { comparisonToJson } from "./comparison-json.ts";
import { listCheckNotes, listExpectationRows, renderVerdictLine } from "./expectation-text.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { runColumns } from "./run-comparison.ts";
import { mergeNotes, renderColumnNotes, renderComparisonTable } from "./table.ts";

export async function compareOnce(io: Io, request: CompareRequest): Promise<ExitCode> {
  const { scenario, seed, flags } = request;
  const reportPath = chooseComparisonPage(io, request);
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const comparison = await runColumns(io, request, planComparison);
  const verdict = decideComparison(comparison.systems);
  const json = { ...comparisonToJson(comparison, replay), verdict };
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
      : renderText(io, request, comparison, reportPath, replay),
  );
  return exitCode[verdict];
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

function renderText(
  io: Io,
  { flags, seedFrom }: CompareRequest,
  comparison: Comparison,
  reportPath: string | undefined,
  replay: string,
): string {
  const { scenario, question, seed, systems, notes = [] } = comparison;
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const { verbose } = flags;
  const scorecard = createScorecard(comparison);
  const { table, omitted, listNotes } = createBriefTable(scorecard, comparison);
  const isGrouped = systems.some(wasPartitioned);
  const sharedNotes = [
    ...(verbose ? scorecard.notes : scorecard.warnings),
    ...[...notes, describeInapplicableFaults(systems) ?? []]
      .flat()
      .map((it) => `${capitalize(it)}.`),
    ...listAssumptionNotes(systems.map(({ name, sample }) => ({ ...sample?.facts, label: name }))),
  ];
  const verdict = decideComparison(systems);
  if (systems.filter(wasPartitioned).some(servesAfterHealing))
    sharedNotes.push('"Not served" means failed, or still waiting when the partition ended.');
  if (verdict === "holds" && table.rows.some(isMarkedRow))
    sharedNotes.push("The results with ✖ violate no guarantee at these settings.");
  const rows = verdict === "holds" ? [] : listExpectationRows(systems);
  const layout = {
    title: `${scenario}, seed ${seed}${seedFrom === "given" ? "" : ` (${seedFrom})`}`,
    question,
    // The headings of the groups are the answer.
    answer: isGrouped ? undefined : scorecard.headline,
    tables: [
      renderExpectationRows(rows, paint, width),
      ...(verbose
        ? [
            { ...table, requiredColumns: table.columns.length },
            ...omitted,
            ...listDetails(comparison, paint, width),
          ]
        : [table]),
    ],
    lines: [
      ...listSetupLine(formatComparisonSetup(comparison)),
      ...mergeNotes(systems, (system) => listCheckNotes(system, rows.length > 0 && !verbose)),
      ...mergeNotes(systems, (system) => [
        ...describeStandIns(system.setup?.faults),
        ...listNotes(system),
        ...(verbose ? [] : [...listFurtherViolations(system), ...listSetupWarnings(system)]),
      ]),
      ...sharedNotes.map((text): LabeledLine => ["note", text]),
    ],
    hints: verbose ? [] : [`${isGrouped ? "Outages" : "Metrics"} and setups: --verbose`],
    closing: [
      renderVerdictLine(systems, comparison.unchecked, paint),
      formatReportLine(io, reportPath),
      `replay: ${printable(replay)}\n`,
    ].join(""),
  };
  return renderLayout(layout, paint, width);
}

const servesAfterHealing = (system: ComparedSystem): boolean =>
  getCaseFacts(getColumnResult(system)).sides!.some(({ servedAfterHeal }) => servedAfterHeal);

export const formatReportLine = (io: Io, path: string | undefined): string =>
  path === undefined ? "" : `report: ${printable(displayPath(io, path))}\n`;

function listDetails(comparison: Comparison, paint: Paint, width: number): readonly ResultTable[] {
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
    renderComparisonTable(systems, deadline * 1_000, paint, width),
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
