import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { exitCode } from "../../process/exit-code.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";

interface Command {
  readonly name: string;
  load(): Promise<CommandFactory>;
}

interface Completions {
  readonly commands: readonly string[];
  readonly scenarios: readonly string[];
  /** Long options by command. */
  readonly options: Readonly<Record<string, readonly string[]>>;
  /** The allowed values of options that have a fixed set of choices. */
  readonly lists: readonly WordList[];
}

interface WordList {
  readonly command: string;
  readonly option: string;
  readonly words: readonly string[];
}

const shells: Readonly<Record<string, (words: Completions) => string>> = { bash, zsh, fish };

/** `quorate completion`: prints a shell script that completes commands, options and scenarios. */
export const createCompletionCommand =
  (commands: readonly Command[]): CommandFactory =>
  (io, done) =>
    createCommand(io, "completion", "print a shell script for tab completion")
      .argument("<shell>", "bash, zsh or fish")
      .addHelpText(
        "after",
        formatExamples({
          command: "npx quorate completion bash",
          output: ["# bash: quorate completion bash >> ~/.bashrc", "…"],
        }),
      )
      .action(async (shell: string) => {
        const script = Object.hasOwn(shells, shell) ? shells[shell] : undefined;
        if (script === undefined) {
          throw new UsageError(
            `unsupported shell "${shell}"${didYouMean(shell, Object.keys(shells))}`,
          );
        }
        io.out.write(script(await collectCompletions(io, commands)));
        done(exitCode.holds);
      });

async function collectCompletions(io: Io, commands: readonly Command[]): Promise<Completions> {
  const loaded = await Promise.all(
    commands.map(async ({ name, load }) => ({
      name,
      options: (await load())(io, () => {}).options,
    })),
  );
  return {
    commands: commands.map(({ name }) => name),
    scenarios: (await readScenarioIndex(io)).map(({ name }) => name),
    options: Object.fromEntries(
      loaded.map(({ name, options }) => [
        name,
        [...options.flatMap(({ long }) => long ?? []), "--help", "--help-all"],
      ]),
    ),
    lists: loaded.flatMap(({ name, options }) =>
      options.flatMap(({ long, argChoices: words }) =>
        long == null || words === undefined ? [] : [{ command: name, option: long, words }],
      ),
    ),
  };
}

/**
 * Generates the bash script. It completes the first word as a command or a scenario, and later
 * words as options, scenarios or files.
 */
function bash({ commands: names, scenarios, options, lists }: Completions): string {
  const cases = Object.entries(options).map(
    ([name, long]) => `    ${name}) words="${long.join(" ")}" ;;`,
  );
  const choiceCases = lists.map(
    ({ command: name, option, words }) =>
      `    "${name} ${option}") COMPREPLY=($(compgen -P "\${current%"$last"}" -W "${words.join(" ")}" -- "$last")); return ;;`,
  );
  return `# bash: quorate completion bash >> ~/.bashrc
_quorate() {
  local current="\${COMP_WORDS[COMP_CWORD]}" words
  local last="\${current##*,}"
  local scenarios="${scenarios.join(" ")}"
  if [ "$COMP_CWORD" -eq 1 ]; then
    COMPREPLY=($(compgen -W "${[...names, "help"].join(" ")} $scenarios" -- "$current"))
    return
  fi
  case "\${COMP_WORDS[1]} \${COMP_WORDS[COMP_CWORD-1]}" in
${choiceCases.join("\n")}
  esac
  case "\${COMP_WORDS[1]}" in
${cases.join("\n")}
    help) words="${names.join(" ")}" ;;
    *) words="${options.run!.join(" ")}" ;;
  esac
  case "$current" in
    -*) COMPREPLY=($(compgen -W "$words" -- "$current")) ;;
    *) COMPREPLY=($(compgen -f -W "$words $scenarios" -- "$current")) ;;
  esac
}
complete -F _quorate quorate
`;
}

/** zsh reuses the bash function through bashcompinit. */
function zsh(words: Completions): string {
  const [, ...script] = bash(words).split("\n");
  return [
    "# zsh: quorate completion zsh >> ~/.zshrc",
    "autoload -Uz compinit bashcompinit && compinit && bashcompinit",
    ...script,
  ].join("\n");
}

function fish({ commands: names, scenarios, options, lists }: Completions): string {
  const firstWords = [...names, "help", ...scenarios].join(" ");
  return [
    "# fish: quorate completion fish > ~/.config/fish/completions/quorate.fish",
    `complete -c quorate -f -n __fish_use_subcommand -a "${firstWords}"`,
    `complete -c quorate -n "not __fish_use_subcommand" -a "${scenarios.join(" ")}"`,
    ...Object.entries(options).flatMap(([name, long]) =>
      long.map(
        (option) =>
          `complete -c quorate -n "__fish_seen_subcommand_from ${name}" -l ${option.slice(2)}`,
      ),
    ),
    ...lists.map(
      ({ command: name, option, words }) =>
        `complete -c quorate -n "__fish_seen_subcommand_from ${name}" -l ${option.slice(2)} -x -a "${words.join(" ")}"`,
    ),
    "",
  ].join("\n");
}
