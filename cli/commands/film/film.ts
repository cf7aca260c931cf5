import { resolve } from "node:path";
import { lengthText } from "../../../properties/number-text.ts";
import { filmPage } from "../../../reports/film/film-page.ts";
import { mostTelling, type ToFilm } from "../../../reports/film/film-section.ts";
import { type RunOutput, runScenario } from "../../../scenarios/engine/run.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { chooseSeed } from "../../options/seed.ts";
import { checkChanges, collect, parseChanges } from "../../options/settings.ts";
import { OwnCrash } from "../../own-crash.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { shown } from "../../run-store/store.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { printable } from "../../terminal/printable.ts";
import { progressOn } from "../../terminal/progress.ts";
import { UsageError } from "../../usage-error.ts";

interface Flags {
  readonly seed?: string;
  readonly set?: readonly string[];
  readonly case?: string;
  readonly out?: string;
}

/** `quorate film`: the steps that matter most in a run, for a class or a meeting. */
export const filmCommand: CommandFile = (io, done) =>
  command(io, "film", "write a film of a run, step by step, to be shown full screen")
    .argument("<scenario>", "a name that `quorate list` shows, or a file of yours")
    .option("--seed <n>", "a number or a commit hash; default $QUORATE_SEED, else random")
    .option("--case <name>", "the case to film; default the one with most to tell")
    .option("--set <name=value>", "change a setting; may be repeated", collect)
    .option("--out <file>", "write the page there; default <scenario>-film.html")
    .addHelpText(
      "after",
      examples({
        type: "npx quorate film leader-crash --seed 7",
        get: [
          "How storage-c took over from storage-a",
          "1  a write: …",
          "…",
          "film: leader-crash-film.html",
        ],
      }),
    )
    .action(async (name: string, flags: Flags) => {
      const scenario = await findScenario(io, name);
      const changes = parseChanges(flags.set);
      checkChanges(scenario, changes);
      const { seed } = chooseSeed(io, flags.seed);
      const output = run(io, scenario, { seed, changes });
      const chosen = filmIn(output, scenario, flags.case);
      const file = resolve(io.directory, flags.out ?? `${scenario.name}-film.html`);
      replaceFile(file, [filmPage(output.recording, chosen)]);
      const { title, steps } = chosen.film;
      const lines = [
        title,
        ...steps.map((step, index) => `${index + 1}  ${step.name}: ${step.text}`),
        `film: ${shown(io, file)}`,
      ];
      io.out.write(lines.map((line) => `${printable(line)}\n`).join(""));
      done(exitCode.holds);
    });

function run(
  io: Io,
  scenario: Scenario,
  asked: { readonly seed: number; readonly changes: Readonly<Record<string, string>> },
): RunOutput {
  const progress = progressOn(io, true);
  try {
    return runScenario(scenario, {
      ...asked,
      mode: "fast",
      record: true,
      scratch: scratchFile(),
      onProgress: ({ virtualTime, until }) =>
        progress.show(() => `${lengthText(virtualTime)} of ${lengthText(until)}`),
    });
  } catch (error) {
    throw new OwnCrash(error, `npx quorate film ${scenario.name} --seed ${asked.seed}`);
  } finally {
    progress.done();
  }
}

function filmIn({ recording }: RunOutput, { name }: Scenario, wanted: string | undefined): ToFilm {
  const { cases } = recording;
  const names = cases.map(({ result }) => result.name);
  if (wanted !== undefined && !names.includes(wanted)) {
    throw new UsageError(`no case "${wanted}" in ${name}${didYouMean(wanted, names)}`);
  }
  const film = mostTelling(cases.filter(({ result }) => [undefined, result.name].includes(wanted)));
  if (film !== undefined) return film;
  throw new UsageError(
    `nothing in ${name} makes a film: expected a scenario whose clients ask for items`,
  );
}
