/** Commands of step scripts that any protocol understands, and how a line is carried out. */

import { tick, timer } from "./clock.ts";
import type { Stage } from "./hand-kernel.ts";
import { crash, disk, fetch, restart, wipe } from "./machines.ts";
import { settle } from "./settle.ts";
import { copy, deliver, drop, release } from "./traffic.ts";

export interface Command {
  readonly example: string;
  /** How many words may follow its name; absent: any number. */
  readonly most?: number;
  readonly run: (stage: Stage, words: readonly string[]) => void;
}

export type Commands = Readonly<Record<string, Command>>;

/** What happens around a protocol's roles: a system adds its own, to set them up and to ask them. */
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

/** Carries out one line; `silent` before a command prints nothing of it. */
export function runCommand(stage: Stage, commands: Commands, line: string): void {
  const words = line.split(/\s+/).filter((word) => word !== "");
  if (words[0] !== "silent") return run(stage, commands, words);
  const printed = stage.lines.length;
  run(stage, commands, words.slice(1));
  stage.lines.length = printed;
}

function run(stage: Stage, commands: Commands, [name = "", ...words]: readonly string[]): void {
  const command = Object.hasOwn(commands, name) ? commands[name] : undefined;
  if (command === undefined) {
    const known = Object.keys(commands).join(", ");
    throw new RangeError(`unknown command "${name}": expected silent or one of ${known}`);
  }
  const { example, most = Number.POSITIVE_INFINITY } = command;
  if (words.length > most)
    throw new RangeError(`too many words: expected a line such as "${example}"`);
  command.run(stage, words);
}
