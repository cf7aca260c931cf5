/** Finds keys that have no effect, so that the file never appears to say more than the run does. */

import type { ConfiguredSystem } from "./configure-system.ts";
import type { FileTopology } from "./topology.ts";
import type { FileWorkload } from "./workload.ts";

/**
 * Returns a note for each key that some of the systems do not follow.
 *
 * @throws InputError for a key that no system follows
 */
export function reportUnusedKeys(
  systems: readonly ConfiguredSystem[],
  { zones }: FileTopology,
  { reads }: FileWorkload,
): readonly string[] {
  if (systems.every(({ level }) => level?.reads !== undefined))
    reads?.fail("reads has no effect, because every system has its own read level", "key");
  const notes: string[] = [];
  for (const { name, machines, nodes: entry } of zones) {
    const differing = systems.filter(({ nodes }) => nodes.get(name) !== machines);
    if (entry === undefined || differing.length === 0) continue;
    const counts = differing.map(({ file, nodes }) => `${file.name} uses ${nodes.get(name)}`);
    const message = `${name} has ${machines} nodes, but ${[...new Set(counts)].join(" and ")}`;
    if (differing.length === systems.length) entry.fail(`${message}: list one zone for each node`);
    notes.push(entry.describe(message));
  }
  for (const { file, system, assignments } of systems) {
    for (const { entry, name, setting, isImplied } of assignments) {
      const reason = system.settings.find((each) => each.name === setting)?.unused;
      if (reason !== undefined && !isImplied)
        notes.push(entry.describe(`${name} has no effect on ${file.heading}: ${reason}`, "key"));
    }
  }
  return notes;
}
