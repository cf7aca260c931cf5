/** Keeps the lab's state in the URL. */

import { earlierTopology, type LabEdit, type LabState, labLimits } from "./lab-protocol.ts";

const stateKeys = ["scenario", "seed", "lease", "cuts", "faults", "set", "file"] as const;
const knownKeys = [...stateKeys, "time", "tab", "options", "v"];
const maxLength = labLimits.linkCharacters;
export const linkLimitText = `at most ${maxLength / 1_000},000 characters`;

export interface LabLink {
  readonly state: Partial<LabState>;
  readonly edits: readonly LabEdit[];
  /** The selected time in seconds. */
  readonly time: number | undefined;
}

/** Returns the link's state, or the reason why it is invalid. The worker checks the values. */
export function readLabLink(): LabLink | string {
  if (history.state) return { state: history.state, edits: [], time: undefined };
  const fragment = location.hash.slice(1);
  if (fragment.length > maxLength) return `it is too long: expected ${linkLimitText}`;
  try {
    decodeURIComponent(fragment);
  } catch {
    return "it has an incomplete % escape, so it may have been cut off";
  }
  const query = new URLSearchParams(fragment);
  for (const key of query.keys()) {
    if (!knownKeys.includes(key))
      return `unknown parameter "${key.slice(0, 60)}": expected one of ${knownKeys.join(", ")}`;
    if (query.getAll(key).length > 1) return `it has ${key} twice`;
  }
  // The options belong to the plan tab.
  const { tab = "lab", time, options: _, v: version, ...state } = Object.fromEntries(query);
  if (tab !== "lab" && tab !== "plan") return `unknown tab "${tab}": expected lab or plan`;
  if (time !== undefined && !/^\d{1,9}(\.\d+)?$/.test(time))
    return `invalid time "${time}": expected a number of seconds`;
  if (query.has("file") && query.has("scenario")) return "it has both file and scenario";
  if (query.has("cuts") && query.has("faults")) return "it has both cuts and faults";
  const orphan = ["lease", "cuts", "faults"].find((key) => query.has(key));
  if (orphan !== undefined && !query.has("scenario")) return `${orphan} needs a scenario`;
  if (version !== undefined && version !== "2") return `unknown version "${version}": expected 2`;
  const isEarlier = version === undefined && query.has("seed");
  const changes = Object.entries(earlierTopology).map(
    ([key, value]) => [["topology", key], value] as const,
  );
  return {
    state: { ...state, ...(query.has("scenario") && { isEarlier }) },
    edits: isEarlier && query.has("file") ? [{ kind: "keys", changes }] : [],
    time: time === undefined ? undefined : Number(time),
  };
}

/**
 * Returns false if the state is too long for a link. Only the history entry then has the state.
 * @param isEdit adds a history entry, so that the Back button undoes the edit
 */
export function writeLabLink(state: LabState, time: string, isEdit = false): boolean {
  const tab = new URLSearchParams(location.hash.slice(1)).get("tab") === "plan" ? "tab=plan" : "";
  const query = new URLSearchParams(tab);
  for (const key of stateKeys) if (state[key] !== undefined) query.set(key, state[key]);
  if (!state.isEarlier) query.set("v", "2");
  query.set("time", time);
  const fits = String(query).length + "&tab=plan".length <= maxLength;
  history[isEdit ? "pushState" : "replaceState"](fits ? null : state, "", `#${fits ? query : tab}`);
  return fits;
}
