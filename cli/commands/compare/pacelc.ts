import { describeUnchecked } from "../../../properties/outcome/unchecked-expectations.ts";
import { getCheckName } from "../../../properties/results/check-aliases.ts";
import type { TradeOff, TradeOffs } from "../../../properties/results/comparison-result.ts";
import {
  describeControl,
  describeExpectations,
  describeSetup,
} from "../../../reports/comparison/column-text.ts";
import {
  formatComparisonMetric,
  formatSystemMetric,
} from "../../../reports/comparison/metric-text.ts";
import { summarizeTradeOff } from "../../../reports/comparison/trade-offs.ts";
import { decideComparison } from "../../../scenarios/comparison/expectations.ts";
import { planTradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import { countOf, lengthText } from "../../../sim/parts/text/number-text.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import type { Io } from "../../terminal/io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import {
  type Cell,
  createPaint,
  getOutputWidth,
  renderColumns,
  renderFields,
  widestCell,
} from "../../terminal/terminal.ts";
import { systemToJson, toValues } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { runColumns } from "./run-comparison.ts";
import { renderColumnNotes, splitSystemName } from "./table.ts";

/**
 * `--pacelc`: shows what each system gives up during a network partition (availability or
 * consistency) and in normal operation (latency or consistency). For each system, `inCut` holds the
 * results with the network partition (`cut`), `otherwise` holds the results without it, and
 * `classified` is its published PACELC classification.
 */
export async function comparePacelc(io: Io, request: CompareRequest): Promise<ExitCode> {
  const { seed, flags } = request;
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const results = await runColumns(io, request, planTradeOffs);
  io.out.write(
    flags.json
      ? `${printableJson(tradeOffsToJson(results, replay), 2)}\n`
      : renderText(io, request, results, replay),
  );
  return exitCode[
    decideComparison(results.systems.flatMap(({ inCut, otherwise }) => [inCut, otherwise]))
  ];
}

function tradeOffsToJson({ systems, baseline = {}, ...rest }: TradeOffs, replay: string): object {
  const entries = systems.map((system) => {
    const { name, inCut, otherwise, classified } = system;
    const sacrifices = summarizeTradeOff(system, baseline);
    const entry = {
      givesUpInCut: sacrifices.inCut,
      givesUpOtherwise: sacrifices.otherwise,
      classified: classified ?? null,
      inCut: systemToJson(inCut),
      otherwise: systemToJson(otherwise),
    };
    return [name, entry] as const;
  });
  return { ...rest, baseline: toValues(baseline), systems: Object.fromEntries(entries), replay };
}

/** Splits a list such as "latency, consistency" into one item per line. */
const splitIntoLines = (names: string): readonly string[] => names.split(/(?<=,) /);

type Column = readonly [head: string, text: (system: TradeOff) => Cell["text"]];

function renderText(
  io: Io,
  { flags }: CompareRequest,
  {
    scenario,
    requests,
    requestsInCut = requests.count,
    cut,
    baseline,
    systems,
    unchecked,
  }: TradeOffs,
  replay: string,
): string {
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const formatMetricCell = (summary: TradeOff["inCut"], name: string): string =>
    formatSystemMetric(summary, name) ?? "–";
  const formatSacrifices = (system: TradeOff, run: "inCut" | "otherwise") => {
    const footnoteMark = system[run].control?.decides.includes("linearizable") ? "*" : "";
    return splitIntoLines(`${summarizeTradeOff(system, baseline)[run]}${footnoteMark}`);
  };
  const columns: readonly Column[] = [
    ["", ({ name }) => splitSystemName(name)],
    ["in a partition gives up", (system) => formatSacrifices(system, "inCut")],
    ["minority writes", ({ inCut }) => formatMetricCell(inCut, "writeAvailabilityMinority")],
    ["minority reads", ({ inCut }) => formatMetricCell(inCut, "readAvailabilityMinority")],
    ["majority writes", ({ inCut }) => formatMetricCell(inCut, "writeAvailabilityMajority")],
    ["divergent keys", ({ inCut }) => formatMetricCell(inCut, "divergentKeys")],
    ["normally gives up", (system) => formatSacrifices(system, "otherwise")],
    ["write p50", ({ otherwise }) => formatMetricCell(otherwise, "writeLatencyP50")],
    ["read p50", ({ otherwise }) => formatMetricCell(otherwise, "readLatencyP50")],
    ["stale reads", ({ otherwise }) => formatMetricCell(otherwise, "staleReads")],
  ];
  const headings = columns.map(([text]): Cell => ({ text, paint: paint.dim }));
  const rows = systems.map((system) => columns.map(([, text]): Cell => ({ text: text(system) })));
  const widths = columns.map(
    ([head], column) =>
      Math.max(widestCell(rows, column), ...head.split(" ").map((word) => word.length)) + 2,
  );
  const classifications = systems.flatMap(({ name, classified }) =>
    classified === undefined ? [] : [[name.replace(/:.*/, ""), classified] as const],
  );
  return [
    renderFields(
      [
        ["scenario", scenario],
        [
          "requests",
          `${countOf(requests.count, "request")}, identical for all systems (hash ${requests.hash})`,
        ],
        [
          "partition",
          `${cut.about} for ${lengthText(cut.until - cut.from)}, in a longer run with ${countOf(requestsInCut, "request")}; "normally" is the run without faults`,
        ],
        ...describeBaseline(baseline),
      ],
      width,
    ),
    "\n",
    renderColumns([headings, ...rows], widths),
    `\n${renderColumnNotes(systems, listColumnNotes, paint, width)}`,
    classifications.length === 0
      ? ""
      : `\npublished PACELC classifications\n${renderFields([...new Map(classifications)], width)}`,
    unchecked ? `${printable(describeUnchecked(unchecked).trim())}\n` : "",
    `replay: ${printable(replay)}\n`,
  ].join("");
}

function describeBaseline({ writeLatencyP50, readLatencyP50 }: TradeOffs["baseline"] = {}) {
  const latencies = Object.entries({ write: writeLatencyP50, read: readLatencyP50 }).flatMap(
    ([name, latency]) => (latency ? [`${name} p50 ${formatComparisonMetric(latency)}`] : []),
  );
  const text =
    latencies.length === 0
      ? "is not classified, because the baseline of one server does not support these requests"
      : `is given up above 1.5 times that of one unreplicated server (${latencies.join(", ")})`;
  return [["latency", text] as const];
}

function listColumnNotes({ inCut, otherwise }: TradeOff) {
  return [
    ...describeSetup(inCut),
    ...Object.entries({ "in a partition": inCut, normally: otherwise }).flatMap(
      ([run, { control, expectations, broken }]) =>
        [
          ...(control?.decides.includes("linearizable") ? [describeControl(control)] : []),
          ...broken.map((check) => `violates one of its own guarantees: ${getCheckName(check)}`),
          ...describeExpectations(expectations),
        ].map((text) => `${run}: ${text}`),
    ),
  ];
}
