import { join, resolve } from "node:path";
import { linearizableInTheLog } from "../../../properties/histories/linearizable-in-the-log.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { isFile } from "../../catalog/user-scenario/path.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { type ExitCode, exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { sdkOption } from "../../options/sdk-flag.ts";
import { chooseSeed } from "../../options/seed.ts";
import { checkChanges, collect } from "../../options/settings.ts";
import { withLoadFlags } from "../../options/workload/load-flags.ts";
import { OwnCrash } from "../../own-crash.ts";
import { quoted } from "../../run-store/replay-command.ts";
import { shown } from "../../run-store/store.ts";
import { printable, printableJson } from "../../terminal/printable.ts";
import { type Paint, paintFor } from "../../terminal/terminal.ts";
import { UsageError } from "../../usage-error.ts";
import { judgeUnit, replayOf } from "../sweep/judge-unit.ts";
import type { Failure, SeedLine } from "../sweep/seed-line.ts";
import { type SharedFlags, sharedOptionsOf } from "../sweep/sweep-request.ts";
import {
  checkScenarioPath,
  fileNameOf,
  type ScenarioFile,
  writeScenarioFile,
} from "./scenario-file.ts";
import { shrinkFailure, shrunkText, usualBudget } from "./shrink-failure.ts";

interface Flags extends SharedFlags {
  readonly seed?: string;
  readonly case?: string;
  readonly property?: string;
  readonly out?: string;
  readonly json?: true;
  readonly quiet?: true;
  readonly color: boolean;
}

/** `quorate shrink`: from a seed that fails a check to the least that still breaks it. */
export const shrinkCommand: CommandFile = (io, done) =>
  withLoadFlags(
    command(io, "shrink", "reduce a failing run to the fewest requests and faults that still fail")
      .argument("<scenario>", "a name from `quorate list`, fuzz:<system>, or a scenario file")
      .option("--seed <n>", "the seed that fails: decimal, 0x… or a commit hash")
      .option("--bug <name>", "inject a bug; the same as --set bug=<name>")
      .addOption(sdkOption())
      .option("--set <name=value>", "change a setting; may be repeated", collect)
      .option("--faults <which>", "random, random:3 or a file, as in the run that failed")
      .option("--weather <x>", "the same as --faults random:<x>")
      .option("--pct <n>", "the depth of random server priorities, as in the run that failed")
      .option(
        "--for <length>",
        "limit the workload to this simulated time, as in the run that failed",
      )
      .option("--main-only", "skip control runs, as in the run that failed")
      .option("--case <name>", "the case that fails; default: the first that can be shrunk")
      .option("--property <name>", "the check that fails; default: the first that can be shrunk")
      .option("--out <file>", "the output file; default: store/shrunk/<scenario>-<seed>-….json")
      .option("--json", "print only the shrunk run, as JSON")
      .option("--quiet", "print only the replay command and the verdict")
      .option("--no-color", "disable colors, like NO_COLOR"),
  )
    .addHelpText(
      "after",
      examples(
        {
          type: "npx quorate shrink leader-crash --seed 1 --bug ack-before-quorum --for 1s --out least.json",
          get: [
            "Shrunk to 1 request and 0 faults in …",
            "…",
            "replay: npx quorate replay least.json",
            "verdict: broken — …",
          ],
        },
        {
          type: "npx quorate replay least.json --quiet",
          get: ["reproduced — acknowledged-is-durable breaks again, by the same events: …"],
        },
      ),
    )
    .action(async (name: string, flags: Flags) => done(await shrinkNamed(io, name, flags)));

async function shrinkNamed(io: Io, name: string, flags: Flags): Promise<ExitCode> {
  const scenario = await findScenario(io, name);
  const options = sharedOptionsOf(io, flags);
  checkChanges(scenarioAsked(scenario, options), options.changes);
  const place = (file: string): string =>
    resolve(io.directory, flags.out ?? join("store", "shrunk", file));
  checkScenarioPath(io, place("x.json"));
  const unit = { scenario: name, seed: chooseSeed(io, flags.seed).seed };
  const line = await judgeUnit({
    ...unit,
    manner: options,
    scenarios: io.scenarios.href,
    directory: io.directory,
  });
  if (line.crash !== undefined && isFile(name)) throw new UsageError(line.crash);
  if (line.crash !== undefined) throw new OwnCrash(line.crash, replayOf(unit, options));
  const failures = failuresAsked(line, flags);
  const paint = paintFor(io.out, io, flags.color);
  if (failures.length === 0) return nothing(io, line, flags, paint);
  const file = firstShrunk(failures, (failure) =>
    shrinkFailure(scenario, options, { ...failure, seed: unit.seed }, usualBudget),
  );
  if (file === undefined) {
    const names = [...new Set(failures.map(({ property }) => property))];
    const reason = `cannot shrink ${names.join(", ")}: a numeric expectation needs the whole workload, and any other check must still fail with a fixed list of requests.`;
    io.out.write(`verdict: ${paint.verdict.unknown(paint.bold("unknown"))} — ${reason}\n`);
    return exitCode.unknown;
  }
  const path = place(fileNameOf(file));
  writeScenarioFile(io, path, file);
  io.out.write(flags.json ? `${printableJson(file, 2)}\n` : inWords(io, file, path, flags, paint));
  return exitCode.broken;
}

/** The selected failures, nearest to the cause first. A failure that only the log shows comes last. */
const failuresAsked = (
  { broken }: SeedLine,
  { case: inCase, property }: Flags,
): readonly Failure[] =>
  broken
    .filter((failure) => inCase === undefined || failure.case.endsWith(inCase))
    .filter((failure) => property === undefined || failure.property === property)
    .sort((one, other) => isHidden(one) - isHidden(other));

const isHidden = ({ property }: Failure): number => Number(property === linearizableInTheLog.name);

/**
 * What compares several cases, say, does not break in a run of one case that is written down: the next
 * check that broke on the same seed may.
 */
function firstShrunk(
  failures: readonly Failure[],
  shrunk: (failure: Failure) => ScenarioFile | undefined,
): ScenarioFile | undefined {
  for (const failure of failures) {
    const file = shrunk(failure);
    if (file !== undefined) return file;
  }
  return undefined;
}

function nothing(io: Io, { broken, verdict }: SeedLine, flags: Flags, paint: Paint): ExitCode {
  if (broken.length > 0) {
    const there = broken.map((failure) => `${failure.property} (${failure.case})`).join(", ");
    const asked = flags.property ?? flags.case;
    throw new UsageError(
      `no failure on this seed matches "${asked}"; the failing checks are ${there}`,
    );
  }
  const word = paint.verdict[verdict](paint.bold(verdict));
  io.out.write(`verdict: ${word} — no check fails on this seed: there is nothing to shrink.\n`);
  return exitCode[verdict];
}

function inWords(io: Io, file: ScenarioFile, path: string, flags: Flags, paint: Paint): string {
  const replay = `replay: npx quorate replay ${printable(quoted(shown(io, path)))}\n`;
  const reason = `${file.breaks.property} fails: ${file.breaks.reason}.`;
  const last = `verdict: ${paint.verdict.broken(paint.bold("broken"))} — ${printable(reason)}\n`;
  return `${flags.quiet ? "" : shrunkText(file)}${replay}${last}`;
}
