import { didYouMean } from "../../../sim/parts/nearest.ts";
import { listedScenarios } from "../../catalog/scenario-index.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { UsageError } from "../../usage-error.ts";

interface Command {
  readonly name: string;
  load(): Promise<CommandFile>;
}

/** What can stand on a command line. */
interface Words {
  readonly commands: readonly string[];
  readonly scenarios: readonly string[];
  /** Long options by command. */
  readonly options: Readonly<Record<string, readonly string[]>>;
  /** Of options that take words from a list. */
  readonly lists: readonly WordList[];
}

interface WordList {
  readonly command: string;
  readonly option: string;
  readonly words: readonly string[];
}

const shells: Readonly<Record<string, (words: Words) => string>> = { bash, zsh, fish };

/** `quorate completion`: a script that lets the tab key complete commands, options and scenarios. */
export const completionOf =
  (commands: readonly Command[]): CommandFile =>
  (io, done) =>
    command(io, "completion", "print a script that completes command lines with the tab key")
      .argument("<shell>", "bash, zsh or fish")
      .addHelpText(
        "after",
        examples({
          type: "npx quorate completion bash",
          get: ["# bash: quorate completion bash >> ~/.bashrc", "…"],
        }),
      )
      .action(async (shell: string) => {
        const script = Object.hasOwn(shells, shell) ? shells[shell] : undefined;
        if (script === undefined) {
          throw new UsageError(
            `no completion for "${shell}"${didYouMean(shell, Object.keys(shells))}`,
          );
        }
        io.out.write(script(await wordsOf(io, commands)));
        done(exitCode.holds);
      });

async function wordsOf(io: Io, commands: readonly Command[]): Promise<Words> {
  const made = await Promise.all(
    commands.map(async ({ name, load }) => ({
      name,
      options: (await load())(io, () => {}).options,
    })),
  );
  return {
    commands: commands.map(({ name }) => name),
    scenarios: (await listedScenarios(io)).map(({ name }) => name),
    options: Object.fromEntries(
      made.map(({ name, options }) => [
        name,
        [...options.flatMap(({ long }) => long ?? []), "--help"],
      ]),
    ),
    lists: made.flatMap(({ name, options }) =>
      options.flatMap(({ long, argChoices: words }) =>
        long == null || words === undefined ? [] : [{ command: name, option: long, words }],
      ),
    ),
  };
}

/** The first word is a command or a scenario; later ones are options, scenarios or files. */
function bash({ commands: names, scenarios, options, lists }: Words): string {
  const cases = Object.entries(options).map(
    ([name, long]) => `    ${name}) words="${long.join(" ")}" ;;`,
  );
  const listed = lists.map(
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
${listed.join("\n")}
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

/** zsh runs bash's function. */
function zsh(words: Words): string {
  const [, ...script] = bash(words).split("\n");
  return [
    "# zsh: quorate completion zsh >> ~/.zshrc",
    "autoload -Uz compinit bashcompinit && compinit && bashcompinit",
    ...script,
  ].join("\n");
}

function fish({ commands: names, scenarios, options, lists }: Words): string {
  const first = [...names, "help", ...scenarios].join(" ");
  return [
    "# fish: quorate completion fish > ~/.config/fish/completions/quorate.fish",
    `complete -c quorate -f -n __fish_use_subcommand -a "${first}"`,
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
