import { shortenPaths } from "../../../aws/story/shorten-paths.ts";
import { getCheckName } from "../../../properties/checks/check-aliases.ts";
import { countOf, lengthText } from "../../../properties/outcome/number-text.ts";
import type { ComparedSystem, Comparison } from "../../../properties/results/comparison-result.ts";
import { checkResultLegend } from "../../../reports/comparison/check-names.ts";
import {
  describeEvents,
  describeExpectations,
  describeInapplicableFaults,
  describeSetup,
  listViolatedChecks,
} from "../../../reports/comparison/column-text.ts";
import { describeComparedOperation } from "../../../reports/comparison/operation-text.ts";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { planComparison } from "../../../scenarios/comparison/compare.ts";
import { decideComparison } from "../../../scenarios/comparison/expectations.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { chooseFolder, displayPath, linkLatest, writeFolder } from "../../run-store/store.ts";
import { collectInputs, listInputPaths } from "../../run-store/stored-inputs.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, type Field, getOutputWidth, renderFields } from "../../terminal/terminal.ts";
import { readVersionFields } from "../../version.ts";
import { updateStoreIndex } from "../stored/store-index.ts";
import { comparisonToJson } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { runColumns } from "./run-comparison.ts";
import { renderColumnNotes, renderComparisonTable } from "./table.ts";

export async function compareOnce(io: Io, request: CompareRequest): Promise<ExitCode> {
  const { scenario, seed, flags } = request;
  const folder = flags.report ? chooseFolder(io, `compare-${scenario.name}`, flags.out) : undefined;
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const comparison = await runColumns(io, request, planComparison);
  const json = comparisonToJson(comparison, replay);
  if (folder !== undefined) {
    const file = scenario.file?.content;
    const shown = shortenComparePaths(io, request, [
      comparison,
      replay,
      file && { inputs: { file } },
    ] as const);
    const page = { name: "report.html", contents: [renderComparison(...shown)] };
    storeComparison(io, folder, request, replay, json, [page]);
  }
  const reportPath = folder === undefined ? undefined : displayPath(io, `${folder}/report.html`);
  io.out.write(
    flags.json
      ? `${printableJson(json, 2)}\n`
      : renderText(io, request, comparison, reportPath, replay),
  );
  return exitCode[decideComparison(comparison.systems)];
}

export const shortenComparePaths = <Data>(
  io: Io,
  { scenario, input }: CompareRequest,
  data: Data,
) => shortenPaths(data, io.directory, listInputPaths(scenario, { ...input.load, ...input.faults }));

export function storeComparison(
  io: Io,
  folder: string,
  { flags, contenders, scenario, seed, seeds, input }: CompareRequest,
  replay: string,
  json: object,
  files: Parameters<typeof writeFolder>[2],
): void {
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
  writeFolder(io, folder, [
    ...files,
    { name: "results.json", contents: [`${JSON.stringify(json, undefined, 2)}\n`] },
    { name: "config.json", contents: [`${JSON.stringify(config, undefined, 2)}\n`] },
  ]);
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
  const { scenario, question, seed, requests, faults, deadline, systems, notes = [] } = comparison;
  const width = getOutputWidth(io.out);
  const headerFields: Field[] = [
    ["scenario", scenario],
    ["question", question],
    ["seed", seedFrom === "given" ? `${seed}` : `${seed} (${seedFrom})`],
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
  const inapplicableFaultsNote = describeInapplicableFaults(systems);
  if (inapplicableFaultsNote !== undefined) headerFields.push(["", inapplicableFaultsNote]);
  headerFields.push(...notes.map((note) => ["note", note] as const), [
    "served",
    `means successful within ${lengthText(deadline * 1_000)}, including retries`,
  ]);
  const paint = createPaint(io.out, io, flags.color);
  const listNotes = (system: ComparedSystem) => [
    ...describeSetup(system),
    ...describeEvents(system, comparison),
    ...listViolations(system),
    ...describeExpectations(system.expectations),
  ];
  return [
    renderFields(headerFields, width),
    "\n",
    renderComparisonTable(systems, deadline * 1_000, paint, width),
    `\n${renderFields([["results", checkResultLegend]], width)}`,
    `\n${renderColumnNotes(systems, listNotes, paint, width)}`,
    reportPath === undefined ? "" : `\nreport: ${reportPath}\n`,
    `replay: ${printable(replay)}\n`,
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
    ...system.broken.map((check) => `violates one of its own guarantees: ${getCheckName(check)}`),
  ];
}
