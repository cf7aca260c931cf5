/** `--help` shows what a first use needs, and `--help-all` shows everything. */

import type { Command } from "commander";
import { commands, type ListedCommand } from "./commands.ts";

const mainCommands = ["list", "run", "compare", "new", "replay", "fuzz"];

const exitCodes = `Exit codes: 0 success, 1 a check or limit failed, 2 the result is unknown,
254 invalid input, 255 a bug in quorate.`;

/** Words after "--" belong to the user's own command. */
export const hasFlag = (args: readonly string[], ...flags: readonly string[]): boolean =>
  flags.includes(args.find((word) => word === "--" || flags.includes(word)) ?? "");

export function shortenProgramHelp(program: Command): void {
  const others = commands.map(({ name }) => name).filter((name) => !mainCommands.includes(name));
  const text = `Other commands: ${others.join(", ")}. --help-all describes them.`;
  program
    .configureHelp({
      visibleCommands: () =>
        mainCommands.flatMap((name) => program.commands.filter((each) => each.name() === name)),
    })
    .addHelpText("after", () => `\n${program.createHelp().boxWrap(text, 80)}`);
}

export function configureCommandHelp(
  command: Command,
  listed: ListedCommand,
  showsAll: boolean,
): void {
  command.addHelpText("after", exitCodes);
  const shown = listed.mainOptions?.split(" ");
  if (showsAll || shown === undefined) return;
  for (const option of command.options) option.helpGroup("Options:");
  const { writeOut } = command.configureOutput();
  command
    .configureHelp({
      visibleOptions: () => [
        ...shown.flatMap((name) => command.options.filter((each) => each.name() === name)),
        command.createOption("--help-all", "show all options and examples"),
      ],
    })
    .configureOutput({ writeOut: (text) => writeOut!(keepTwoExamples(text)) });
}

const keepTwoExamples = (text: string): string => text.split(/^(?= {2}\$ )/m, 3).join("");
