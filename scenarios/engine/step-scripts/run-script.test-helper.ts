import type { AnyRole } from "../../../sim/kernel/role.ts";
import { type Commands, runCommand } from "./commands.test-helper.ts";
import { createStage, type Stage } from "./manual-kernel.test-helper.ts";
import type { Block, Script } from "./script.test-helper.ts";

/** The role that a script tests, and the commands that the script may use. */
export interface ScriptedRole {
  readonly role: AnyRole;
  readonly commands: Commands;
}

/**
 * Runs a step script and returns it with the actual transcripts. A block without output prints
 * "ok".
 */
export function runScript(script: Script, { role, commands }: ScriptedRole): Script {
  const stage = createStage(role);
  return script.map((part) =>
    part.kind === "remark" ? part : { ...part, transcript: runBlock(stage, commands, part) },
  );
}

function runBlock(
  stage: Stage,
  availableCommands: Commands,
  { commands, from }: Block,
): readonly string[] {
  const printed = stage.lines.length;
  for (const [index, command] of commands.entries()) {
    try {
      runCommand(stage, availableCommands, command);
    } catch (error) {
      throw new Error(`line ${from + index}, "${command}": ${(error as Error).message}`, {
        cause: error,
      });
    }
  }
  const transcript = stage.lines.slice(printed);
  return transcript.length === 0 ? ["ok"] : transcript;
}
