/** Finds the settings of a table that depend on a value which its file does not resolve. */

import type { TableSetting } from "../../engine/table-note.ts";
import type { Note } from "./notes.ts";

/** The patterns match a field's path in the API or in Terraform, without case and underscores. */
const fieldSettings: readonly (readonly [RegExp, TableSetting])[] = [
  [/tableclass(?:summary)?$/, "table-class"],
  [/pointintimerecovery(?:specification|enabled)?$/, "pitr"],
  [/^streamspecification(?:\.stream\w+)?$/, "stream"],
  [/^(?:timetolivespecification(?:\.enabled)?|ttl)$/, "ttl"],
  [/(?:projection|projectiontype|nonkeyattributes)$/, "projection"],
  [/billingmode$/, "mode"],
  [/(?:secondaryindex(?:es)?|replicas?|consistency|^properties)$/, "structure"],
];

const capacityField =
  /(?:units|unitspersecond|capacity|throughput|(?:throughput|scaling)settings|targetvalue|policyconfiguration)$/;

export function listDecidedSettings({ field, decides }: Note): readonly TableSetting[] {
  if (decides !== undefined || field === undefined) return decides ?? ["structure"];
  const path = field.replaceAll("_", "").toLowerCase();
  const [, setting] = fieldSettings.find(([pattern]) => pattern.test(path)) ?? [];
  if (setting !== undefined || !capacityField.test(path)) return setting ? [setting] : [];
  const index = path.includes("secondaryindex") ? "index-" : "";
  const limit = path.includes("warm") ? "warm-" : path.includes("ondemand") ? "max-" : "";
  const [direction] = /read|write/.exec(path) ?? [];
  return (["rcu", "wcu"] as const)
    .filter((units) => direction === undefined || direction[0] === units[0])
    .map((units) => `${index}${limit}${units}` as const);
}

/** @param index the name of a GSI, or undefined for the table itself */
export const getCapacitySetting = (kind: "read" | "write", index: unknown): TableSetting =>
  `${index === undefined ? "" : "index-"}${kind === "read" ? "rcu" : "wcu"}`;

/** The fields of a note about a source that is not read and may hold auto scaling for the table. */
export const describeUnreadScaling = (source: string): Pick<Note, "missing" | "decides"> => ({
  missing: `any auto scaling from ${source} (--wcu and --rcu, and for a GSI --index-wcu and --index-rcu)`,
  decides: ["wcu", "rcu", "index-wcu", "index-rcu"],
});

/** Adds `decides` to a note, or removes `missing` if no simulated setting depends on it. */
export function classifyMissing(note: Note): Note {
  const { missing, decides: _, ...rest } = note;
  const decides = listDecidedSettings(note);
  return missing === undefined || decides.length === 0 ? rest : { ...note, decides };
}
