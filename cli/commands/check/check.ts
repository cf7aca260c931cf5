import type { Verdict } from "../../../properties/property.ts";
import type { Asked } from "../../../properties/stored/check-text.ts";
import { type ModelName, models } from "../../../properties/stored/chosen-model.ts";
import { type Level, levels } from "../../../properties/stored/judged-transactions.ts";
import { type Format, formats } from "../../../properties/stored/recognised.ts";
import { worst } from "../../../scenarios/engine/runner/judge.ts";
import { nearest } from "../../../sim/parts/nearest.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { type Paint, paintFor, widthOf } from "../../terminal/terminal.ts";
import { UsageError } from "../../usage-error.ts";
import type { CheckedFile } from "./checked-file.ts";
import { checkedLines, countedSentence } from "./checked-lines.ts";
import { checkedPaths, isRefused, type Refused } from "./checked-paths.ts";

interface Flags {
  readonly model?: string;
  readonly format?: string;
  readonly level?: string;
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

/** `quorate check`: judges histories that lie in files, our own and those of other tools. */
export const checkCommand: CommandFile = (io, done) =>
  command(io, "check", "check stored histories, ours or other tools'")
    .argument("<file...>", "histories, or folders of runs")
    .optionsGroup("Options:")
    .option("--model <name>", `what they are about; default what fits: ${models.join(", ")}`)
    .option(
      "--level <name>",
      `transactions: what must hold; default the strongest: ${levels.join(", ")}`,
    )
    .option("--json", "one JSON document on standard output and nothing else")
    .optionsGroup("Advanced options:")
    .option(
      "--format <name>",
      `what they are written in; default what fits: ${Object.keys(formats).join(", ")}`,
    )
    .option("--quiet", "the verdict alone")
    .option("--no-color", "no colours, as with NO_COLOR in the environment")
    .addHelpText(
      "after",
      examples(
        {
          type: "npx quorate run leader-crash --seed 7 --out crash --quiet",
          get: ["verdict: holds — …"],
        },
        {
          type: "npx quorate check crash",
          get: ["✔ holds  crash/history.jsonl, …", "…", "verdict: holds — …"],
        },
      ),
    )
    .action((paths: readonly string[], flags: Flags) => {
      const asked = readAsked(flags);
      const paint = paintFor(io.out, io, flags.color);
      const checked: CheckedFile[] = [];
      const refused: Refused[] = [];
      for (const found of checkedPaths(io, paths, asked)) {
        if (isRefused(found)) {
          refused.push(found);
          io.err.write(`quorate: ${found.error}\n`);
          continue;
        }
        checked.push(...found);
        if (!flags.json && !flags.quiet) showAll(io, found, paint);
      }
      const isAny = checked.length > 0 || refused.length === 0;
      done(isAny ? exitCode[conclude(io, flags, { checked, refused }, paint)] : exitCode.usage);
    });

function readAsked({ model, format, level }: Flags): Asked {
  return {
    model: oneOf<ModelName>("--model", model, models),
    format: oneOf<Format>("--format", format, Object.keys(formats) as Format[]),
    level: oneOf<Level>("--level", level, levels),
  };
}

function oneOf<Name extends string>(
  flag: string,
  given: string | undefined,
  valid: readonly Name[],
): Name | undefined {
  if (given === undefined) return undefined;
  const found = valid.find((name) => name === given);
  if (found !== undefined) return found;
  const near = nearest(given, valid);
  const all = `expected ${valid.slice(0, -1).join(", ")} or ${valid.at(-1)}`;
  const hint = near === undefined ? all : `did you mean ${near}? ${all}`;
  throw new UsageError(`${flag} is "${given}": ${hint}`);
}

function showAll(io: Io, found: readonly CheckedFile[], paint: Paint): void {
  for (const each of found) io.out.write(checkedLines(each, paint, widthOf(io.out)));
}

interface Judged {
  readonly checked: readonly CheckedFile[];
  readonly refused: readonly Refused[];
}

/** Says what all of them came to, and returns it: the worst of all. */
function conclude(io: Io, flags: Flags, { checked, refused }: Judged, paint: Paint): Verdict {
  const verdicts = checked.map(({ outcome }) => outcome.verdict);
  // Nobody knows what a file says that could not be read.
  const verdict = worst([...verdicts, ...refused.map(() => "unknown" as const)]);
  const sentence = countedSentence(checked, refused.length);
  if (flags.json) {
    const files = checked.map(({ outcome, case: of = null, ...rest }) => {
      return { ...rest, case: of, ...outcome };
    });
    const unread = refused.length === 0 ? {} : { refused };
    io.out.write(`${printableJson({ verdict, sentence, files, ...unread }, 2)}\n`);
  } else {
    io.out.write(
      `verdict: ${paint.verdict[verdict](paint.bold(verdict))} — ${printable(sentence)}\n`,
    );
  }
  return verdict;
}
