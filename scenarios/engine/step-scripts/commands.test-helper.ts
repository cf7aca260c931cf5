/** The step-script commands that every protocol supports, and the code that executes a line. */

import { tick, timer } from "./clock.test-helper.ts";
import { crash, disk, fetch, restart, wipe } from "./machines.test-helper.ts";
import type { Stage } from "./manual-kernel.test-helper.ts";
import { settle } from "./settle.test-helper.ts";
import { copy, deliver, drop, release } from "./traffic.test-helper.ts";

interface Command {
  readonly example: string;
  /** Maximum number of arguments. Defaults to unlimited. */
  readonly most?: number;
  readonly run: (stage: Stage, words: readonly string[]) => void;
}

export type Commands = Readonly<Record<string, Command>>;

/**
 * Commands that control the network, disks, machines and time. Each system adds its own for setup
 * and client requests.
 */
export const sharedCommands = {
  deliver: { example: "deliver a b 1", run: deliver },
  drop: { example: "drop a b", run: drop },
  copy: { example: "copy a b", run: copy },
  release: { example: "release", most: 0, run: release },
  settle: { example: "settle b c", run: settle },

  disk: { example: "disk a b", run: disk },
  fetch: { example: "fetch a", most: 1, run: fetch },
  crash: { example: "crash a keep=1 torn", run: crash },
  wipe: { example: "wipe a", most: 1, run: wipe },
  restart: { example: "restart a", most: 1, run: restart },

  tick: { example: "tick 250ms", most: 1, run: tick },
  timer: { example: "timer b detect at 1200ms", most: 4, run: timer },
} satisfies Commands;

/** Executes one line. Prefixing a command with `silent` suppresses its output. */
export function runCommand(stage: Stage, commands: Commands, line: string): void {
  const words = line.split(/\s+/).filter((word) => word !== "");
  if (words[0] !== "silent") return dispatch(stage, commands, words);
  const printed = stage.lines.length;
  dispatch(stage, commands, words.slice(1));
  stage.lines.length = printed;
}

function dispatch(
  stage: Stage,
  commands: Commands,
  [name = "", ...words]: readonly string[],
): void {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) {
    const known = Object.keys(commands).join(", ");
    throw new RangeError(`unknown command "${name}": expected silent or one of ${known}`);
  }
  const { example, most: maxArguments = Number.POSITIVE_INFINITY } = command;
  if (words.length > maxArguments)
    throw new RangeError(`too many arguments: expected a line such as "${example}"`);
  command.run(stage, words);
}
