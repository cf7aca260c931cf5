import { CommanderError } from "commander";
import { didYouMean } from "../sim/parts/nearest.ts";
import { listedScenarios } from "./catalog/scenario-index.ts";
import { ownMistake } from "./catalog/user-scenario/mistake.ts";
import { isFile } from "./catalog/user-scenario/path.ts";
import { command, examples } from "./command.ts";
import { commands } from "./commands.ts";
import { type ExitCode, exitCode } from "./exit-code.ts";
import type { Io } from "./io.ts";
import { OwnCrash } from "./own-crash.ts";
import { printable, withoutPasswords } from "./terminal/printable.ts";
import { isSystemError, systemReason, UsageError } from "./usage-error.ts";
import { formatVersion, readVersion } from "./version.ts";

/**
 * Runs one command line, without the program's own name in it. Never throws: what goes wrong is a
 * sentence on standard error and an exit code.
 */
export async function main(words: readonly string[], io: Io): Promise<ExitCode> {
  try {
    return await dispatch(words, io);
  } catch (error) {
    if (error instanceof CommanderError) return exitCode.holds; // Help or version was asked for.
    if (error instanceof UsageError) {
      io.err.write(`quorate: ${withoutPasswords(error.message)}\n`);
      return exitCode.usage;
    }
    const cause = error instanceof OwnCrash ? error.cause : error;
    const mistake =
      ownMistake(cause, io.directory) ?? (isSystemError(cause) ? refusal(cause) : undefined);
    if (mistake !== undefined) {
      io.err.write(`quorate: ${withoutPasswords(printable(mistake))}\n`);
      return exitCode.usage;
    }
    io.err.write(withoutPasswords(crashNote(error, words)));
    return exitCode.crash;
  }
}

async function dispatch(words: readonly string[], io: Io): Promise<ExitCode> {
  let code: ExitCode = exitCode.holds;
  const program = command(
    io,
    "quorate",
    "Simulates the inside of Amazon DynamoDB, and of databases it is compared with: failovers, hot partitions, stale reads, index lag.",
  )
    .usage("<command> [options]")
    .version(versionFor(words), "-V, --version", "show the version")
    .helpCommand("help [command]", "show the help of a command")
    .addHelpText(
      "after",
      "\n`quorate SCENARIO` is short for `quorate run SCENARIO`; `quorate list` shows all scenarios.",
    )
    .addHelpText(
      "after",
      examples({
        type: "npx quorate leader-crash --seed 7 --quiet",
        get: ["verdict: holds — …"],
      }),
    );
  const asked = await withCommand(words, io);
  const chosen = asked[0] === "help" ? asked[1] : asked[0];
  for (const { name, summary, load } of commands) {
    // Only what was asked for is loaded: the others are a line of the help.
    const added =
      name === chosen
        ? (await load())(io, (given) => {
            code = given;
          })
        : command(io, name, summary);
    program.addCommand(added);
  }
  await program.parseAsync(asked, { from: "user" });
  return code;
}

/** Git is asked for the commit: only where somebody wants to know. */
const versionFor = (words: readonly string[]): string =>
  words.some((word) => word === "-V" || word === "--version") ? formatVersion(readVersion()) : "";

const names = [...commands.map(({ name }) => name), "help"];

/** The words with a command in front: the name of a scenario alone means to run it. */
async function withCommand(words: readonly string[], io: Io): Promise<readonly string[]> {
  const [first, second] = words;
  if (first === undefined) return ["--help"];
  if (first === "help" && second !== undefined && !names.includes(second)) {
    throw new UsageError(`unknown command "${second}"${didYouMean(second, names)}`);
  }
  if (first.startsWith("-") || names.includes(first)) return words;
  if (isFile(first)) return ["run", ...words];
  const scenarios = (await listedScenarios(io)).map((each) => each.name);
  if (scenarios.includes(first)) return ["run", ...words];
  throw new UsageError(
    `unknown command or scenario "${first}"${didYouMean(first, [...names, ...scenarios])}`,
  );
}

/** The machine's doing, not ours: "the disk is full (write)". */
const refusal = (error: NodeJS.ErrnoException): string =>
  `the machine does not let it go on: ${systemReason(error)} (${[error.syscall, error.path].filter(Boolean).join(" ")})`;

/** What to show, and to send us, when the mistake is ours. */
function crashNote(error: unknown, words: readonly string[]): string {
  const cause = error instanceof OwnCrash ? error.cause : error;
  const replay = error instanceof OwnCrash ? error.replay : ["quorate", ...words].join(" ");
  const stack = cause instanceof Error ? (cause.stack ?? cause.message) : String(cause);
  const lines = stack.split("\n").map((line) => printable(line));
  return [
    "quorate: this is a bug of quorate, not of what you typed; please report it with these lines",
    ...lines,
    `replay   ${printable(replay)}`,
    "",
  ].join("\n");
}
