import type { DisplayedSetting } from "../../../sim/parts/settings/setting.ts";
import { findNearestName, findSynonym } from "../../../sim/parts/text/nearest.ts";
import { getComparisonProfile } from "./databases.ts";

/** Returns the end of an error about an unknown setting. It may also suggest one of the paths. */
export function suggestSetting(
  name: string,
  systems: readonly { readonly name: string }[],
  settings: readonly DisplayedSetting[],
  paths: readonly string[] = [],
): string {
  const names = settings.flatMap((each) => [each.name, ...(each.native ?? [])]);
  const letter = findSynonym(name, ["N", "R", "W"]) ?? "";
  const [hint] = systems.flatMap((each) => getComparisonProfile(each).quorumHints?.[letter] ?? []);
  if (hint && !names.includes(letter)) return `: ${hint}`;
  const nearest = findNearestName(name, [...names, "bug", ...paths]);
  return nearest
    ? `: did you mean ${nearest}?`
    : ": it is not modeled; docs/generated/settings.md lists the settings that are";
}
