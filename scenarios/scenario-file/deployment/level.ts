/** Gives a system's consistency level the meaning that it has in `compare --systems`. */

import {
  getSystemDriver,
  type SystemUnderTest,
} from "../../../properties/contracts/system-checks.ts";
import {
  type ConsistencyLevel,
  findIgnoringCase,
  listConsistencyLevels,
  parseConsistencyLevel,
  suggestLevel,
} from "../../systems/registry/consistency-level.ts";
import { withWriteLevel } from "../../systems/registry/level-settings.ts";
import type { Entry } from "../entry.ts";
import type { FileSystem } from "./systems.ts";

export function applyLevel(
  { name, listed, level: written }: FileSystem,
  system: SystemUnderTest,
): { readonly system: SystemUnderTest; readonly level?: ConsistencyLevel } {
  if (written === undefined) return { system };
  const { entry, text, parts } = written;
  const { settings: presets = {} } = listed;
  const preset = findIgnoringCase(presets, text);
  if (preset !== undefined && parts === undefined)
    return { system: entry.attempt(() => system.with(presets[preset]!) as SystemUnderTest) };

  const driver = getSystemDriver(system);
  const readPart = (part: Entry, levels: object = {}): string => {
    const [wanted, known] = [part.string(), Object.keys(levels)];
    if (known.length === 0) part.reject(`${name} has no levels for ${part.key}`, "key");
    return (
      findIgnoringCase(levels, wanted) ??
      part.reject(`${name} has no level "${wanted}" for ${part.key}${suggestLevel(wanted, known)}`)
    );
  };
  const level =
    parts === undefined
      ? entry.attempt(() => parseConsistencyLevel(text, driver))
      : {
          ...(parts.reads && { reads: readPart(parts.reads, driver.reads) }),
          ...(parts.writes && { writes: readPart(parts.writes, driver.writes) }),
        };
  if (typeof level === "string") {
    const known = listConsistencyLevels(driver, listed);
    return entry.reject(`${name} has no consistency level "${level}"${suggestLevel(level, known)}`);
  }
  const adjusted = entry.attempt(() => withWriteLevel(system, level.writes));
  return { system: adjusted as SystemUnderTest, level };
}
