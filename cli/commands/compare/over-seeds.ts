import { overSeeds } from "../../../scenarios/comparison/over-seeds.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import type { SeedRange } from "../../options/seed.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { fields, paintFor, widthOf } from "../../terminal/terminal.ts";
import { seedsAsDocument } from "./document.ts";
import { codeOf, comparedOn } from "./once.ts";
import { type CompareRequest, replayOf } from "./request.ts";
import { differencesTable, seedsTable } from "./table.ts";

/** Compares on every seed of a range, and says how sure the figures are. */
export function compareSeeds(
  io: Io,
  request: CompareRequest,
  { first, last }: SeedRange,
): ExitCode {
  const { flags, scenario } = request;
  const collector = overSeeds();
  const progress = progressOn(io, true);
  let code: ExitCode = exitCode.holds;
  for (let seed = first; seed <= last; seed += 1) {
    const replay = replayOf(request, "--seed", String(seed));
    const found = comparedOn(request, seed, replay, (text) =>
      progress.show(() => `seed ${seed} of ${first} to ${last}, ${text()}`),
    );
    collector.add(found);
    if (codeOf(found.systems) !== exitCode.holds) code = exitCode.broken;
  }
  progress.done();
  const found = collector.result();
  const replay = replayOf(request, "--seeds", `${first}..${last}`);
  if (flags.json) {
    io.out.write(`${printableJson(seedsAsDocument(found, replay), 2)}\n`);
    return code;
  }
  const [width, paint] = [widthOf(io.out), paintFor(io.out, io, flags.color)];
  const [one, ...others] = found.systems;
  io.out.write(
    [
      fields(
        [
          ["scenario", scenario.name],
          ["question", scenario.question],
          ["seeds", `${first} to ${last}; in brackets 95 % confidence intervals of the means`],
        ],
        width,
      ),
      "\n",
      seedsTable(found, paint, width),
      others.length === 0 ? "" : `\n${paint.bold(`more than ${one!.name}, seed by seed`)}\n`,
      others.length === 0 ? "" : differencesTable(others, paint, width),
      `replay: ${printable(replay)}\n`,
    ].join(""),
  );
  return code;
}
