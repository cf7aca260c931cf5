/** Finds keys that have no effect, so that the file never appears to say more than the run does. */

import { joinWithAnd } from "../../../sim/faults/fault-formatting.ts";
import { hasName } from "../../../sim/parts/settings/setting.ts";
import type { ConfiguredSystem } from "./deployment/configure-system.ts";
import type { FileTopology } from "./deployment/topology.ts";
import type { Entry } from "./entry.ts";
import type { FileNote } from "./notes.ts";
import type { FileWorkload } from "./workload.ts";

const ringSettings = ["autoBootstrap", "decommission", "joinAfter", "leaveAfter", "leaveInterval"];

const memberKeys = {
  priority: ["mongodb"],
  arbiter: ["mongodb"],
  nofailover: ["mongodb", "relational"],
  voter: ["mongodb", "relational"],
};

/**
 * Returns a note for each key that some of the systems do not follow.
 *
 * @throws InputError for a key that no system follows
 */
export function reportUnusedKeys(
  systems: readonly ConfiguredSystem[],
  { topology, zones, hasDataCenters, leader }: FileTopology,
  { fields: { reads } }: FileWorkload,
): readonly FileNote[] {
  if (systems.every(({ level }) => level?.reads !== undefined))
    reads?.fail("reads has no effect, because every system has its own read level", "key");
  const notes: FileNote[] = [];
  const addNote = (
    position: string,
    concerned: readonly ConfiguredSystem[],
    describe: FileNote["describe"],
  ) => notes.push(...concerned.map(({ file }) => ({ position, system: file.heading, describe })));
  // Only DynamoDB has a deployment. It chooses its own leaders and, across Regions, its nodes.
  const fullTables = systems.filter(({ file }) => file.deployment !== undefined);
  if (
    fullTables.some(({ system }) => !system.settings.some(({ name }) => name === "firstLeader"))
  ) {
    const message = "leader has no effect on dynamodb, which spreads its leaders over all zones";
    if (leader !== undefined) addNote(leader.describe("", "key"), fullTables, () => message);
  }
  const memberEntries = zones.flatMap(({ voter, members }) => [
    voter,
    ...members.flatMap(({ priority, arbiter, nofailover }) => [priority, arbiter, nofailover]),
  ]);
  for (const [key, names] of Object.entries(memberKeys)) {
    const entry = memberEntries.find((each) => each?.key === key && each.value !== false);
    const others = systems.filter(({ file }) => !names.includes(file.listed.name));
    if (entry)
      addNote(
        entry.describe("", "key"),
        others,
        (all) => `${key} has no effect on ${joinWithAnd(all)}`,
      );
  }
  for (const each of topology.membership ? [] : systems) {
    if (each.assignments.some(({ setting }) => setting === "joiningNodes")) continue;
    for (const { entry, name } of each.assignments.filter((it) =>
      ringSettings.includes(it.setting),
    ))
      addNote(
        entry.describe("", "key"),
        [each],
        () =>
          `${name} has no effect, because no node joins or leaves: add an entry such as {at: 10s, join: storage-a-2} to faults`,
      );
  }
  const nodeCount = zones.find(({ nodes, machines }) => nodes !== undefined && machines > 0)?.nodes;
  if (hasDataCenters && nodeCount !== undefined) {
    const message = "dynamodb has its own number of nodes, in three zones of each Region";
    addNote(nodeCount.describe(""), fullTables, () => message);
  }
  const checked = hasDataCenters ? systems.filter((each) => !fullTables.includes(each)) : systems;
  for (const { name, machines, nodes: entry, voter } of zones) {
    if (voter?.value) continue;
    const differing = checked.filter(({ nodes }) => nodes.get(name) !== machines);
    if (entry === undefined || differing.length === 0) continue;
    const counts = differing.map(({ file, nodes }) => `${file.name} uses ${nodes.get(name)}`);
    const message = `${name} has ${machines} nodes, but ${[...new Set(counts)].join(" and ")}`;
    if (differing.length === systems.length) entry.fail(`${message}: list one zone for each node`);
    addNote(entry.describe(""), differing, () => message);
  }
  return [...notes, ...systems.flatMap((each) => reportUnusedSettings(each, systems))];
}

function reportUnusedSettings(
  { file, system, assignments }: ConfiguredSystem,
  all: readonly ConfiguredSystem[],
): readonly FileNote[] {
  return assignments.flatMap(({ entry, name, setting, isImplied }) => {
    const reason = system.settings.find((each) => hasName(each, setting))?.unused;
    if (reason === undefined || isImplied) return [];
    const describe = (names: readonly string[]) =>
      `${name} has no effect on ${joinWithAnd(names)}: ${reason}`;
    if (!all.some((each) => usesKey(each, entry))) entry.fail(describe([file.heading]), "key");
    return { position: entry.describe("", "key"), system: file.heading, describe };
  });
}

/** Each system reads a shared key through its own `Entry`, so keys are compared by position. */
const usesKey = ({ system, assignments }: ConfiguredSystem, key: Entry): boolean =>
  assignments.some(
    ({ entry, setting }) =>
      entry.describe("", "key") === key.describe("", "key") &&
      system.settings.find((each) => hasName(each, setting))?.unused === undefined,
  );
