import type { TradeOff, TradeOffs } from "../../../properties/comparison-result.ts";
import { countOf, lengthText } from "../../../properties/number-text.ts";
import { figureText } from "../../../reports/comparison/figure-names.ts";
import { givenUp } from "../../../reports/comparison/trade-offs.ts";
import { tradeOffs } from "../../../scenarios/comparison/trade-offs.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { type Cell, drawn, fields, paintFor, widest, widthOf } from "../../terminal/terminal.ts";
import { entryOf } from "./document.ts";
import { guarded, progressText } from "./guarded.ts";
import { type CompareRequest, replayOf } from "./request.ts";
import { inLines } from "./table.ts";

/** `--pacelc`: what each gives up in a partition, and what else. */
export function comparePacelc(io: Io, request: CompareRequest): ExitCode {
  const { scenario, contenders, seed, flags } = request;
  const replay = replayOf(request, "--seed", String(seed));
  const progress = progressOn(io, true);
  const found = guarded(scenario, replay, () =>
    tradeOffs(scenario, contenders, {
      seed,
      onProgress: (name, done) => progress.show(() => `${name}: ${progressText(done)}`),
    }),
  );
  progress.done();
  io.out.write(
    flags.json
      ? `${printableJson(asDocument(found, replay), 2)}\n`
      : asText(io, request, found, replay),
  );
  return exitCode.holds;
}

function asDocument({ systems, ...rest }: TradeOffs, replay: string): object {
  const entries = systems.map((system) => {
    const { name, inCut, otherwise, classified } = system;
    const up = givenUp(system, systems);
    const entry = {
      givesUpInCut: up.inCut,
      givesUpOtherwise: up.otherwise,
      classified: classified ?? null,
      inCut: entryOf(inCut),
      otherwise: entryOf(otherwise),
    };
    return [name, entry] as const;
  });
  return { ...rest, systems: Object.fromEntries(entries), replay };
}

/** "latency, consistency" */
const oneALine = (names: string): readonly string[] => names.split(/(?<=,) /);

type Column = readonly [head: string, text: (system: TradeOff) => Cell["text"]];

function asText(
  io: Io,
  { flags }: CompareRequest,
  { scenario, requests, cut, systems }: TradeOffs,
  replay: string,
): string {
  const [width, paint] = [widthOf(io.out), paintFor(io.out, io, flags.color)];
  const figure = (of: TradeOff["inCut"], name: string): string => {
    const measure = of.figures[name];
    return measure === undefined ? "–" : figureText(measure);
  };
  const columns: readonly Column[] = [
    ["", ({ name }) => inLines(name)],
    ["in the cut gives up", (system) => oneALine(givenUp(system, systems).inCut)],
    ["minority writes", ({ inCut }) => figure(inCut, "writeAvailabilityMinority")],
    ["minority reads", ({ inCut }) => figure(inCut, "readAvailabilityMinority")],
    ["keys diverged", ({ inCut }) => figure(inCut, "divergentKeys")],
    ["else gives up", (system) => oneALine(givenUp(system, systems).otherwise)],
    ["write p50", ({ otherwise }) => figure(otherwise, "writeLatencyP50")],
    ["read p50", ({ otherwise }) => figure(otherwise, "readLatencyP50")],
    ["stale reads", ({ otherwise }) => figure(otherwise, "staleReads")],
  ];
  const heads = columns.map(([text]): Cell => ({ text, paint: paint.dim }));
  const rows = systems.map((system) => columns.map(([, text]): Cell => ({ text: text(system) })));
  const widths = columns.map(
    ([head], column) =>
      Math.max(widest(rows, column), ...head.split(" ").map((word) => word.length)) + 2,
  );
  const classes = systems.flatMap(({ name, classified }) =>
    classified === undefined ? [] : [[name.replace(/:.*/, ""), classified] as const],
  );
  return [
    fields(
      [
        ["scenario", scenario],
        ["requests", `${countOf(requests.count, "request")}, the same for all: ${requests.hash}`],
        [
          "cut",
          `${cut.about} for ${lengthText(cut.until - cut.from)}; "else" is the same without it`,
        ],
      ],
      width,
    ),
    "\n",
    drawn([heads, ...rows], widths),
    classes.length === 0 ? "" : `\npublished classes\n${fields([...new Map(classes)], width)}`,
    `replay: ${printable(replay)}\n`,
  ].join("");
}
