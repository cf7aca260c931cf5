import type { TradeOff, TradeOffs } from "../../../properties/comparison-result.ts";
import { countOf, lengthText } from "../../../properties/number-text.ts";
import { formatComparisonMetric } from "../../../reports/comparison/metric-labels.ts";
import { summarizeTradeOff } from "../../../reports/comparison/trade-offs.ts";
import { measureTradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createProgress } from "../../terminal/progress.ts";
import {
  type Cell,
  createPaint,
  getOutputWidth,
  renderColumns,
  renderFields,
  widestCell,
} from "../../terminal/terminal.ts";
import { systemToJson } from "./comparison-json.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { formatCompareProgress, runComparison } from "./run-comparison.ts";
import { splitSystemName } from "./table.ts";

/**
 * `--pacelc`: shows what each system gives up during a network partition (availability or
 * consistency) and in normal operation (latency or consistency). For each system, `inCut` holds the
 * results with the network partition (`cut`), `otherwise` holds the results without it, and
 * `classified` is its published PACELC classification.
 */
export function comparePacelc(io: Io, request: CompareRequest): ExitCode {
  const { scenario, contenders, seed, flags } = request;
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const progress = createProgress(io, true);
  const results = runComparison(scenario, replay, () =>
    measureTradeOffs(scenario, contenders, {
      seed,
      onProgress: (name, done) => progress.show(() => `${name}: ${formatCompareProgress(done)}`),
    }),
  );
  progress.done();
  io.out.write(
    flags.json
      ? `${printableJson(tradeOffsToJson(results, replay), 2)}\n`
      : renderText(io, request, results, replay),
  );
  return exitCode.holds;
}

function tradeOffsToJson({ systems, ...rest }: TradeOffs, replay: string): object {
  const entries = systems.map((system) => {
    const { name, inCut, otherwise, classified } = system;
    const sacrifices = summarizeTradeOff(system, systems);
    const entry = {
      givesUpInCut: sacrifices.inCut,
      givesUpOtherwise: sacrifices.otherwise,
      classified: classified ?? null,
      inCut: systemToJson(inCut),
      otherwise: systemToJson(otherwise),
    };
    return [name, entry] as const;
  });
  return { ...rest, systems: Object.fromEntries(entries), replay };
}

/** Splits a list such as "latency, consistency" into one item per line. */
const splitIntoLines = (names: string): readonly string[] => names.split(/(?<=,) /);

type Column = readonly [head: string, text: (system: TradeOff) => Cell["text"]];

function renderText(
  io: Io,
  { flags }: CompareRequest,
  { scenario, requests, cut, systems }: TradeOffs,
  replay: string,
): string {
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const formatMetricCell = (of: TradeOff["inCut"], name: string): string => {
    const measure = of.figures[name];
    return measure === undefined ? "–" : formatComparisonMetric(measure);
  };
  const columns: readonly Column[] = [
    ["", ({ name }) => splitSystemName(name)],
    [
      "in a partition gives up",
      (system) => splitIntoLines(summarizeTradeOff(system, systems).inCut),
    ],
    ["minority writes", ({ inCut }) => formatMetricCell(inCut, "writeAvailabilityMinority")],
    ["minority reads", ({ inCut }) => formatMetricCell(inCut, "readAvailabilityMinority")],
    ["divergent keys", ({ inCut }) => formatMetricCell(inCut, "divergentKeys")],
    ["normally gives up", (system) => splitIntoLines(summarizeTradeOff(system, systems).otherwise)],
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
          `${cut.about} for ${lengthText(cut.until - cut.from)}; "normally" is the same run without the network partition`,
        ],
      ],
      width,
    ),
    "\n",
    renderColumns([headings, ...rows], widths),
    classifications.length === 0
      ? ""
      : `\npublished PACELC classifications\n${renderFields([...new Map(classifications)], width)}`,
    `replay: ${printable(replay)}\n`,
  ].join("");
}
