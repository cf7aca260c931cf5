/** Applies edits from the playground to a scenario file, keeping its comments and other keys. */

import {
  type Document,
  isMap,
  isScalar,
  isSeq,
  parseDocument,
  stringify,
  type YAMLMap,
} from "yaml";
import type { KeyChange, KeyEdit } from "../../../../reports/browser/lab-protocol.ts";
import { InputError, type JsonObject, tryParseJson } from "../../../../scenarios/inputs/parsing.ts";
import { parseScenarioDocument } from "../../../../scenarios/scenario-file/document.ts";
import { findListedSystem } from "../../../../scenarios/systems/registry/databases.ts";
import { readFaults } from "../../../../sim/faults/read-schedule.ts";
import type { Duration } from "../../../../sim/kernel/time.ts";
import { formatDuration } from "../../../../sim/parts/text/duration-text.ts";

/** @param text a valid scenario file */
export function editScenarioText(text: string, edits: readonly KeyEdit[]): string {
  const json = tryParseJson(text);
  const yaml = json === undefined ? text.replaceAll("\u00a0", " ") : stringify(json);
  const document = parseDocument(yaml, { merge: true });
  for (const edit of edits) applyEdit(document, edit);
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

function applyEdit(document: Document, edit: KeyEdit): void {
  if (edit.kind === "keys") applyChanges(document, edit.changes);
  else if (edit.kind === "levels") setLevels(document, edit.reads, edit.writes);
  else if (edit.kind !== "set") editFaults(document, edit);
  else if (edit.control === "database") setDatabase(document, edit.value);
  else if (edit.control === "picture" && edit.value === "") document.delete("picture");
  else if (["duration", "picture"].includes(edit.control)) document.set(edit.control, edit.value);
  else setNested(document, document.contents as YAMLMap, "workload", edit.control, edit.value);
}

function applyChanges(document: Document, changes: readonly KeyChange[]): void {
  for (const [[key = "", name], newValue] of changes) {
    if (name !== undefined) setNested(document, document.contents as YAMLMap, key, name, newValue);
    else if (newValue === undefined) document.delete(key);
    else document.set(key, newValue);
  }
}

const rejectAlias = (key: string): never => {
  throw new InputError(`${key} is a YAML alias: edit it in the scenario file`);
};

/**
 * An empty value removes the key, and then the mapping if nothing is left in it. An empty `table`
 * stays, because a file without one has other defaults.
 */
function setNested(document: Document, parent: YAMLMap, key: string, name: string, value: unknown) {
  if (!parent.has(key)) parent.set(key, document.createNode({}, { flow: true }));
  const mapping = parent.get(key);
  if (!isMap(mapping)) return rejectAlias(key);
  if (value === "" || value === undefined) mapping.delete(name);
  else if (typeof value === "object") mapping.set(name, document.createNode(value, { flow: true }));
  else mapping.set(name, /^\d+$/.test(String(value)) ? Number(value) : value);
  if (mapping.items.length === 0 && key !== "table") parent.delete(key);
}

/** Returns the first system in its long form, without a consistency level. */
function resetFirstSystem(document: Document): { entry: YAMLMap; hasLevelSettings: boolean } {
  const listed = document.get("systems", true);
  if (isScalar(listed)) document.set("systems", document.createNode([listed]));
  const list = document.get("systems");
  if (!isSeq(list)) return rejectAlias("systems");
  list.flow = false;
  if (isScalar(list.items[0])) list.items[0] = document.createNode({ system: list.items[0] });
  const [entry] = list.items;
  if (!isMap(entry) || !entry.has("system")) return rejectAlias("the first system");
  const [name = ""] = String(entry.get("system")).toLowerCase().split(":");
  entry.set("system", name);
  entry.delete("consistency");
  return { entry, hasLevelSettings: findListedSystem(name)?.settings !== undefined };
}

function setLevels(document: Document, reads: string, writes: string): YAMLMap {
  const { entry, hasLevelSettings } = resetFirstSystem(document);
  const key = hasLevelSettings ? "settings" : "consistency";
  // The file may have the old names of the quorum settings, which the standard ones replace.
  const values = hasLevelSettings
    ? { writes: "", reads: "", writeQuorumSize: writes, readQuorumSize: reads }
    : { writes, reads };
  for (const [name, value] of Object.entries(values)) setNested(document, entry, key, name, value);
  if (!hasLevelSettings && reads !== "") removeSharedReadLevel(document);
  return entry;
}

/** A file is invalid if it sets a read level on both the workload and its only system. */
function removeSharedReadLevel(document: Document): void {
  if (!document.hasIn(["systems", 1]) && document.hasIn(["workload", "reads"]))
    setNested(document, document.contents as YAMLMap, "workload", "reads", "");
}

/** The new database starts with the strongest of its usual levels. */
function setDatabase(document: Document, name: string): void {
  const entry = setLevels(document, "", "");
  entry.set("system", name);
  const level = findListedSystem(name)?.levels?.at(-1);
  if (level === undefined) return;
  entry.set("consistency", level);
  removeSharedReadLevel(document);
}

const formatTime = (at: number): string => formatDuration(at as Duration);

/** Returns the names of the cases whose faults a click changes. The first is the one that the lab shows. */
export function listCasesWithShownFaults(text: string): readonly string[] {
  const { cases = [] } = parseScenarioDocument(text, "").data as { cases?: JsonObject[] };
  const edited = cases[0]?.faults ? cases.slice(0, 1) : cases.filter(({ faults }) => !faults);
  return edited.map(({ name }) => String(name));
}

function editFaults(
  document: Document,
  edit: Exclude<KeyEdit, { kind: "set" | "levels" | "keys" }>,
): void {
  // The lab shows the first case, whose own faults replace those of the file.
  const isInFirstCase = document.hasIn(["cases", 0, "faults"]);
  const path = isInFirstCase ? ["cases", 0, "faults"] : ["faults"];
  if (!document.hasIn(path)) document.setIn(path, document.createNode([]));
  const list = document.getIn(path);
  if (!isSeq(list)) return void rejectAlias("faults");
  list.flow = false;
  if (edit.kind === "add") {
    const entry = { at: formatTime(edit.at), [edit.action]: edit.target };
    return list.add(document.createNode(entry, { flow: true }));
  }
  const entries: readonly unknown[] = list.toJS(document);
  const index = entries.findIndex((entry) => JSON.stringify(entry) === edit.entry);
  if (index === -1) throw new InputError("that fault has changed since the last run");
  const item = list.items[index];
  removeControls(document, `${path.join(".")}.`, index);
  if (edit.kind === "remove" || edit.at <= readFaults(entries[index], "the fault")[0]!.from) {
    list.delete(index);
    if (list.items.length === 0 && !isInFirstCase) document.delete("faults");
  } else if (isMap(item)) {
    item.delete("for");
    item.set("until", formatTime(edit.at));
  } else rejectAlias("that fault");
}

/** A control names a fault by its position and a key, and an edit can change both. */
function removeControls(document: Document, listPath: string, firstIndex: number): void {
  const isAffected = (path: string) =>
    path.startsWith(listPath) && Number.parseInt(path.slice(listPath.length), 10) >= firstIndex;
  const controls: Record<string, { set: string | string[] }> = document.toJS().controls ?? {};
  const names = Object.keys(controls).filter((name) =>
    [controls[name]!.set].flat().some(isAffected),
  );
  for (const name of names) document.deleteIn(["controls", name]);
  if (names.length === Object.keys(controls).length) document.delete("controls");
}
