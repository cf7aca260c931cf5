import type { ComparedSystem, Comparison } from "../../../properties/comparison-result.ts";
import { countOf } from "../../../properties/number-text.ts";
import { operationText } from "../../../reports/comparison/operation-text.ts";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { passedBy } from "../../../reports/comparison/passed-by.ts";
import { compare } from "../../../scenarios/comparison/compare.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { chooseFolder, linkLatest, shown, writeFolder } from "../../run-store/store.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { fields, paintFor, widthOf } from "../../terminal/terminal.ts";
import { readVersion } from "../../version.ts";
import { renewList } from "../stored/keep-list.ts";
import { asDocument } from "./document.ts";
import { guarded, progressText } from "./guarded.ts";
import { type CompareRequest, replayOf } from "./request.ts";
import { comparisonTable } from "./table.ts";

/** Compares on one seed, shows what came out, and writes the page. */
export function compareOnce(io: Io, request: CompareRequest): ExitCode {
  const { scenario, seed, flags } = request;
  const folder = flags.report ? chooseFolder(io, `compare-${scenario.name}`, flags.out) : undefined;
  const replay = replayOf(request, "--seed", String(seed));
  const progress = progressOn(io, true);
  const found = comparedOn(request, seed, replay, progress.show);
  progress.done();
  if (folder !== undefined) keepComparison(io, folder, found, request, replay);
  const place = folder === undefined ? undefined : shown(io, `${folder}/report.html`);
  io.out.write(
    flags.json
      ? `${printableJson(asDocument(found, replay), 2)}\n`
      : asText(io, request, found, place, replay),
  );
  return codeOf(found.systems);
}

/** Whatever they give up, only a check of their own that breaks is a mistake. */
export const codeOf = (systems: readonly Pick<ComparedSystem, "broken">[]): ExitCode =>
  systems.some(({ broken }) => broken.length > 0) ? exitCode.broken : exitCode.holds;

export const comparedOn = (
  { scenario, contenders }: CompareRequest,
  seed: number,
  replay: string,
  show: (text: () => string) => void,
): Comparison =>
  guarded(scenario, replay, () =>
    compare(scenario, contenders, {
      seed,
      onProgress: (name, done) => show(() => `${name}: ${progressText(done)}`),
    }),
  );

function keepComparison(
  io: Io,
  folder: string,
  found: Comparison,
  { flags, contenders }: CompareRequest,
  replay: string,
): void {
  const { number, commit } = readVersion();
  const { scenario, seed } = found;
  const config = {
    tool: "quorate",
    version: number,
    ...(commit === undefined ? {} : { commit }),
    comparison: { scenario, seed, systems: contenders.map(({ name }) => name) },
    replay,
  };
  writeFolder(io, folder, [
    { name: "report.html", contents: [renderComparison(found, replay)] },
    {
      name: "results.json",
      contents: [`${JSON.stringify(asDocument(found, replay), undefined, 2)}\n`],
    },
    { name: "config.json", contents: [`${JSON.stringify(config, undefined, 2)}\n`] },
  ]);
  if (flags.out !== undefined) return;
  linkLatest(folder);
  renewList(io);
}

function asText(
  io: Io,
  { flags, seedFrom }: CompareRequest,
  { scenario, question, seed, requests, faults, systems }: Comparison,
  place: string | undefined,
  replay: string,
): string {
  const width = widthOf(io.out);
  const head: (readonly [string, string])[] = [
    ["scenario", scenario],
    ["question", question],
    ["seed", seedFrom === "given" ? `${seed}` : `${seed} (${seedFrom})`],
    ["requests", `${countOf(requests.count, "request")}, the same for all: ${requests.hash}`],
    ...faults.map(({ about, name, from, until }, index): readonly [string, string] => [
      index === 0 ? "faults" : "",
      `${name} ${about}, ${from / 1e6} to ${until / 1e6} s`,
    ]),
  ];
  const passed = passedBy(systems);
  if (passed !== undefined) head.push(["", passed]);
  const notes = systems.flatMap((system) =>
    notesOn(system).map((note) => [system.name, note] as const),
  );
  return [
    fields(head, width),
    "\n",
    comparisonTable(systems, paintFor(io.out, io, flags.color), width),
    notes.length === 0 ? "" : `\n${fields(notes, width)}`,
    place === undefined ? "" : `\nreport: ${place}\n`,
    `replay: ${printable(replay)}\n`,
  ].join("");
}

function notesOn({ linearizable, unsupported, broken }: ComparedSystem): readonly string[] {
  const { operations } = linearizable;
  return [
    ...(operations.length === 0
      ? []
      : [`not linearizable: ${operations.map(operationText).join("; then ")}`]),
    ...(unsupported.length === 0
      ? []
      : [`does not answer ${unsupported.join(", ")}: its figures are of the other requests`]),
    ...broken.map((check) => `breaks a check of its own: ${check}`),
  ];
}
