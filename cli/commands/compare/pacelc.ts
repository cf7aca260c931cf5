import type { Scorecard } from "../../../properties/outcome/scorecard.ts";
import { formatComparisonSetup } from "../../../properties/outcome/setup-line.ts";
import type { TradeOff, TradeOffs } from "../../../properties/results/comparison.ts";
import { groupRows } from "../../../reports/comparison/cap-groups.ts";
import {
  describeControl,
  describeMissingFeatures,
  describeSetup,
  listSetupWarnings,
} from "../../../reports/comparison/column-text.ts";
import { systemToJson, toValues } from "../../../reports/comparison/json.ts";
import { mergeNotes } from "../../../reports/comparison/layout.ts";
import {
  formatComparisonMetric,
  formatSystemMetric,
} from "../../../reports/comparison/metric-text.ts";
import { explainAbsence } from "../../../reports/comparison/scorecard.ts";
import { summarizeTradeOff } from "../../../reports/comparison/trade-offs.ts";
import {
  type Field,
  type LabeledLine,
  labelFirst,
  listSetupLine,
} from "../../../reports/summary/layout.ts";
import { planTradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { type ExitCode, exitCode } from "../../process/exit-code.ts";
import type { Io } from "../../terminal/io.ts";
import { renderLayout } from "../../terminal/layout.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { createPaint, getOutputWidth } from "../../terminal/terminal.ts";
import { withListedNames } from "./listed-names.ts";
import { type CompareRequest, formatCompareReplay } from "./request.ts";
import { renderColumnNotes, renderVerdictLine } from "./single-seed.ts";
import { runColumns } from "./tasks.ts";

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
      ? `${printableJson(withListedNames(tradeOffsToJson(results, replay), request), 2)}\n`
      : renderText(io, request, results, replay),
  );
  return exitCode[results.verdict];
}

function tradeOffsToJson({ systems, baseline = {}, ...rest }: TradeOffs, replay: string) {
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

const runs = {
  inCut: {
    subject: "In a partition",
    metrics: {
      writeAvailabilityMinority: "Minority writes served",
      readAvailabilityMinority: "Minority reads served",
      writeAvailabilityMajority: "Majority writes served",
      divergentKeys: "Divergent keys",
    },
  },
  otherwise: {
    subject: "Without faults",
    metrics: {
      writeLatencyP50: "Write p50",
      readLatencyP50: "Read p50",
      staleReads: "Stale reads",
    },
  },
};

const runNames = ["inCut", "otherwise"] as const;

/** Groups the databases by what they gave up in one of the two runs. */
function createTable({ systems, baseline }: TradeOffs, run: keyof typeof runs): Scorecard {
  const { subject, metrics } = runs[run];
  const rows = systems.map(({ name, [run]: system }) => ({
    name: name + (system.control?.decides.includes("linearizable") ? "*" : ""),
    cells: Object.keys(metrics).map((it) => ({ text: formatSystemMetric(system, it) ?? "–" })),
    absence: explainAbsence(system),
  }));
  const getGroup = (index: number) =>
    `Gave up ${summarizeTradeOff(systems[index]!, baseline)[run].replace(", ", " and ")}`;
  const columns = Object.values(metrics);
  return {
    subject,
    columns,
    rows: groupRows(rows, getGroup),
    notes: [],
    hasUnwrappedCells: true,
    requiredColumns: columns.length,
  };
}

function renderText(
  io: Io,
  { flags, seed }: CompareRequest,
  results: TradeOffs,
  replay: string,
): string {
  const { scenario, cut, baseline, systems } = results;
  const columns = systems.map(({ inCut }) => inCut);
  const [width, paint] = [getOutputWidth(io.out), createPaint(io.out, io, flags.color)];
  const details = flags.verbose
    ? [listDetails(results), renderColumnNotes(columns, describeSetup, paint, width)]
    : [];
  const lines: readonly LabeledLine[] = [
    ...listSetupLine(
      formatComparisonSetup({
        systems: columns,
        faults: [cut],
      }),
    ),
    ["note", describeBaseline(baseline)],
    ...mergeNotes(systems, listColumnNotes),
  ];
  const layout = {
    title: `${scenario}, seed ${seed}`,
    question: "What does each database give up in a network partition, and without faults?",
    tables: [...runNames.map((run) => createTable(results, run)), ...details],
    lines,
    hints: flags.verbose ? [] : ["Setups and published PACELC classifications: --verbose"],
    closing: `${renderVerdictLine(results, paint)}replay: ${printable(replay)}\n`,
  };
  return renderLayout(layout, paint, width);
}

function listDetails({
  requests,
  requestsInCut = requests.count,
  systems,
}: TradeOffs): readonly Field[] {
  const classifications = systems.flatMap(({ name, classified }) =>
    classified === undefined ? [] : `${name.replace(/:.*/, "")}: ${classified}`,
  );
  return [
    [
      "requests",
      `${countOf(requests.count, "request")}, identical for all systems (hash ${requests.hash}); the longer run with the partition has ${countOf(requestsInCut, "request")}`,
    ],
    ...labelFirst("published", [...new Set(classifications)]),
  ];
}

function describeBaseline({ writeLatencyP50, readLatencyP50 }: TradeOffs["baseline"] = {}) {
  const latencies = Object.entries({ write: writeLatencyP50, read: readLatencyP50 }).flatMap(
    ([name, latency]) => (latency ? [`${name} p50 ${formatComparisonMetric(latency)}`] : []),
  );
  return latencies.length === 0
    ? "Latency is not classified, because the baseline of one server does not support these requests."
    : `Latency is given up above 1.5 times that of one unreplicated server (${latencies.join(", ")}).`;
}

function listColumnNotes(system: TradeOff) {
  const missing = describeMissingFeatures(system.inCut.missingFeatures);
  // The table's stale reads are not the only way to give up consistency.
  const { linearizable, figures } = system.otherwise;
  const isUnexplained = linearizable.verdict === "broken" && !figures.staleReads?.value;
  return [
    ...listSetupWarnings(system.inCut),
    ...(missing ? [`left out: ${missing}`] : []),
    ...(isUnexplained ? [`without faults: no read was stale, but ${linearizable.reason}`] : []),
    ...runNames.flatMap((run) => {
      const { control } = system[run];
      return control?.decides.includes("linearizable")
        ? `${runs[run].subject.toLowerCase()}: ${describeControl(control)}`
        : [];
    }),
  ];
}
