import type { Config } from "../../../../sim/systems/dynamo/settings.ts";
import type { Version, Versions } from "../../../../sim/systems/dynamo/versions.ts";
import { descendsFrom } from "./vector-clock.ts";

export const isSameVersion = (one: Version, other: Version): boolean =>
  one.count === other.count && one.node === other.node;

/** Whether a machine that has `later` may discard `earlier`, a different version. */
export function replaces(
  later: Version,
  earlier: Version,
  { conflictResolution }: Config,
): boolean {
  if (isSameVersion(later, earlier)) return false;
  if (conflictResolution === "client") return descendsFrom(later, earlier);
  // Last writer wins: compare the timestamps, and break ties by node name and counter.
  if (later.at !== earlier.at) return later.at > earlier.at;
  return later.node === earlier.node ? later.count > earlier.count : later.node > earlier.node;
}

/** Whether the list has this version or one that replaces it. */
export const accountsFor = (versions: Versions, version: Version, config: Config): boolean =>
  versions.includes(version) ||
  versions.some((each) => isSameVersion(each, version) || replaces(each, version, config));

/** Finds a version of `offered` that is not in `retained` although no other version replaces it. */
export const findDropped = (
  offered: Versions,
  retained: Versions,
  config: Config,
): Version | undefined =>
  offered.find(
    (version) =>
      !accountsFor(retained, version, config) &&
      !offered.some((each) => replaces(each, version, config)),
  );
