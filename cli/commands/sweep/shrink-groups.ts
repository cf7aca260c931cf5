import { join } from "node:path";
import { untilInterrupted } from "../../process/interruption.ts";
import { canReplace } from "../../run-store/existing-files.ts";
import { writeOutput } from "../../run-store/output-folder.ts";
import type { Io } from "../../terminal/io.ts";
import { formatScenarioFile, scenarioFileName } from "../shrink/scenario-file.ts";
import type { FailureGroup, ShrunkGroup } from "./failure-groups.ts";
import { toOwner } from "./sweep-folder.ts";
import type { SweepRequest } from "./sweep-request.ts";
import type { SweepWorkers } from "./sweep-workers.ts";

/** At most this many kinds of failure are shrunk. */
const maxGroups = 5;

/**
 * Shrinks the shortest example of each kind of failure, and writes it into the sweep's folder. A
 * failure that is a consequence of another (`follows`) is skipped. An interruption abandons the
 * failures that are not yet shrunk.
 */
export async function shrinkGroups(
  io: Io,
  folder: string,
  { flags, plan }: SweepRequest,
  groups: readonly FailureGroup[],
  workers: SweepWorkers,
  interruption: AbortSignal,
): Promise<readonly ShrunkGroup[]> {
  if (flags.shrink === false) return [];
  const shrunk: ShrunkGroup[] = [];
  for (const group of groups
    .filter(({ kind, follows }) => kind === "broken" && follows === undefined)
    .slice(0, maxGroups)) {
    if (interruption.aborted) break;
    const { seed, at, faults, variant } = group.shortest;
    io.showProgress?.(`shrinking ${group.property} of seed ${seed}`);
    const failure = { ...group, seed, at, ...(faults && { faults }) };
    const shrinking = workers.shrink({ scenario: group.scenario, variant, failure });
    const file = await untilInterrupted(shrinking, interruption);
    if (file === undefined) continue;
    const name = chooseName(io, folder, scenarioFileName(file));
    writeOutput(io, toOwner(folder, plan), [{ name, contents: [formatScenarioFile(file)] }]);
    shrunk.push({ group, path: join(folder, name), file });
  }
  io.showProgress?.();
  return shrunk;
}

/** The name is known only after the search, so a user's file of that name cannot be rejected earlier. */
function chooseName(io: Io, folder: string, name: string): string {
  let candidate = name;
  for (let count = 2; !canReplace(io, join(folder, candidate)); count += 1)
    candidate = name.replace(/\.json$/, `-${count}.json`);
  return candidate;
}
