/** Names the keys in which each case of a file differs from its first case, and that case's settings. */

import type { CaseResult } from "../../../../properties/results/run-result.ts";
import type { Scenario } from "../../scenario.ts";
import type { PreparedCase } from "../prepare/prepare.ts";

/** @param cases the source of each result */
export function markChangedKeys(
  { file, isDemonstration }: Scenario,
  cases: readonly PreparedCase[],
  results: readonly CaseResult[],
): void {
  // The names of a demonstration's cases say what they change.
  if (file?.caseKeys === undefined || isDemonstration) return;
  const [first, ...others] = cases.map(({ chosen }) => file.caseKeys![chosen.name ?? ""]);
  if (first === undefined) return;
  const changes = [
    others.flatMap((keys) => listOwnSettings(first, keys ?? first)),
    ...others.map((keys = first) => listChanges("", omitReplaced(first, keys), keys)),
  ];
  for (const [at, own] of changes.entries())
    if (own.length > 0) Object.assign(results[at] ?? {}, { changedKeys: [...new Set(own)] });
}

type FileKeys = Readonly<Record<string, unknown>>;

/**
 * Lists the settings that the file gives the first case, and in which another case differs. The
 * lines about the setup and the table describe the first case, but omit its settings.
 */
const listOwnSettings = (first: FileKeys, other: FileKeys): readonly string[] =>
  ["settings", "client"].flatMap((key) => {
    const [own, others] = [first, other].map((keys) =>
      Object.assign({}, keys[key], Object([keys.systems].flat()[0])[key]),
    );
    return listChanges(key, others, { ...others, ...own });
  });

/** A switch to on-demand mode implies that the provisioned capacity is gone. */
const omitReplaced = (first: object, { table }: { table?: unknown }): unknown =>
  Object(table).onDemand
    ? JSON.parse(
        JSON.stringify(first, (key, value) => (/^(index)?[wr]cu$/i.test(key) ? undefined : value)),
      )
    : first;

const isMapping = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** @param owner the tenant, phase, index or consumer that has the key, followed by a dot */
function listChanges(key: string, before: unknown, after: unknown, owner = ""): readonly string[] {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (isMapping(after ?? before) && isMapping(before ?? after)) {
    const [one, other] = [Object(before), Object(after)];
    const isNamed = ["indexes", "consumers", "phases"].includes(key) && other.name;
    const own = isNamed ? `${other.name}.` : owner;
    // A fault of another kind has another key, which says that the first one is gone.
    const isOtherFault = key === "faults" && Object.keys(other).some((it) => !(it in one));
    return Object.keys(isOtherFault ? other : { ...other, ...one }).flatMap((it) =>
      listChanges(it, one[it], other[it], key === "tenants" ? `${it}.` : own),
    );
  }
  if (!Array.isArray(after) || !after.some(isMapping))
    return [`${owner}${key === "systems" ? "system" : key}: ${formatValue(after)}`];
  const earlier = Array.isArray(before) ? before : [];
  // Entries that were added at the end are described by their keys, like those that changed.
  return after.length >= earlier.length
    ? after.flatMap((each, at) => listChanges(key, earlier[at], each, owner))
    : [`fewer ${key}`];
}

/** A page is shared, so it has only the last part of an absolute path. */
function formatValue(value: unknown): string {
  const text = isMapping(value) ? "changed" : [value ?? "default"].flat().join(", ") || "none";
  return text.replace(/^([a-z]:)?(?=[\\/]).*[\\/]/i, "");
}
