/** Runs a step script. */

import type { AnyRole } from "../../../sim/kernel/role.ts";
import { type Commands, runCommand } from "./commands.ts";
import { createStage, type Stage } from "./hand-kernel.ts";
import type { Block, Script } from "./script.ts";

/** Whom a script is about, and what may be said to them. */
export interface ScriptedRole {
  readonly role: AnyRole;
  readonly commands: Commands;
}

/** The same script with the transcripts that its commands give; a silent block prints "ok". */
export function runScript(script: Script, { role, commands }: ScriptedRole): Script {
  const stage = createStage(role);
  return script.map((part) =>
    part.kind === "remark" ? part : { ...part, transcript: transcriptOf(stage, commands, part) },
  );
}

function transcriptOf(stage: Stage, known: Commands, { commands, from }: Block): readonly string[] {
  const printed = stage.lines.length;
  for (const [index, command] of commands.entries()) {
    try {
      runCommand(stage, known, command);
    } catch (error) {
      throw new Error(`line ${from + index}, "${command}": ${(error as Error).message}`, {
        cause: error,
      });
    }
  }
  const transcript = stage.lines.slice(printed);
  return transcript.length === 0 ? ["ok"] : transcript;
}
