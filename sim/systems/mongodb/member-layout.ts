/** Applies the settings `priorities`, `arbiters` and `firstLeader` to the machines of a replica set. */

import type { Address } from "../../kernel/role.ts";
import { counted } from "../../parts/text/counted.ts";
import { didYouMean } from "../../parts/text/nearest.ts";
import { parseNonNegative } from "../../parts/text/number-syntax.ts";

interface Layout {
  readonly priorities: string;
  readonly arbiters: string;
  readonly firstLeader: string;
  readonly leaderOffset?: number | undefined;
}

interface Machine {
  readonly zone: string;
  readonly name: Address;
}

/** The limits of a replica set configuration (manual, MongoDB limits and thresholds). */
const [maxVoters, maxPriority] = [7, 1_000];

/** Parses a list such as "a,storage-b-1", or "none". Returns undefined if it is malformed. */
export function parseNames(text: string): readonly string[] | undefined {
  const names = text === "none" ? [] : text.split(",").map((name) => name.trim());
  return names.every((name) => /^[^\s:]+$/.test(name)) ? names : undefined;
}

/** Parses a list such as "a:2,storage-b-1:0.5", or "none". Returns undefined if it is malformed. */
export function parsePriorities(text: string): ReadonlyMap<string, number> | undefined {
  const priorities = new Map<string, number>();
  for (const item of text === "none" ? [] : text.split(",")) {
    const [, name = "", text = ""] = /^\s*([^\s:]+):\s*(\S+)\s*$/.exec(item) ?? [];
    const priority = parseNonNegative(text);
    if (priority === undefined || priorities.has(name) || priority > maxPriority) return undefined;
    priorities.set(name, priority);
  }
  return priorities;
}

/** The names that select a machine, most specific first. "storage-a" means "storage-a-1". */
const listAliases = ({ name, zone }: Machine): readonly string[] => [
  name,
  name.replace(/-1$/, ""),
  zone,
];

/** Throws a RangeError if a layout setting is malformed or names no storage machine. */
export function checkLayoutNames(machines: readonly Machine[], layout: Layout): void {
  const known = new Set(machines.flatMap(listAliases));
  const suggestions = [...new Set(machines.flatMap(({ zone, name }) => [zone, name]))];
  const namesBySetting = {
    priorities: parsePriorities(layout.priorities)?.keys(),
    arbiters: parseNames(layout.arbiters),
    firstLeader: layout.firstLeader === "auto" ? [] : [layout.firstLeader],
  };
  for (const [setting, names] of Object.entries(namesBySetting)) {
    if (names === undefined)
      throw new RangeError(`invalid value "${layout[setting as keyof Layout]}" for ${setting}`);
    for (const name of names) {
      if (known.has(name)) continue;
      throw new RangeError(
        `setting ${setting}: unknown zone or storage machine "${name}"${didYouMean(name, suggestions)}`,
      );
    }
  }
}

/**
 * Returns the members and the first primary. Unless `firstLeader` selects a member, the first
 * primary is the electable member at `primaryIndex`.
 */
export function createMembers(machines: readonly Machine[], layout: Layout, primaryIndex: number) {
  if (machines.length > maxVoters) {
    throw new RangeError(
      `a MongoDB replica set can have at most ${counted(maxVoters, "voting member")}, but the topology has ${counted(machines.length, "storage machine")}: use fewer machines, or set shards`,
    );
  }
  const priorities = parsePriorities(layout.priorities)!;
  const arbiters = parseNames(layout.arbiters)!;
  const members = machines.map((machine) => {
    const aliases = listAliases(machine);
    const isArbiter = aliases.some((alias) => arbiters.includes(alias));
    const configured = aliases.find((alias) => priorities.has(alias));
    const priority = configured === undefined ? 1 : priorities.get(configured)!;
    return { address: machine.name, isArbiter, priority: isArbiter ? 0 : priority };
  });
  const { leaderOffset } = layout;
  // In a set that has long been running, the primary is a member with the highest priority.
  const min = leaderOffset === undefined ? 0 : Math.max(...members.map(({ priority }) => priority));
  const electable = members.filter(({ priority }) => priority > 0 && priority >= min);
  const requested = members.filter((_, index) =>
    listAliases(machines[index]!).includes(layout.firstLeader),
  );
  const first =
    requested.length > 0
      ? requested.find(({ priority }) => priority > 0)
      : electable[(primaryIndex + (leaderOffset ?? 0)) % electable.length];
  if (first === undefined) {
    throw new RangeError(
      "the replica set has no valid first primary: it must be a data-bearing member with a priority above 0",
    );
  }
  return { members, first: first.address };
}
