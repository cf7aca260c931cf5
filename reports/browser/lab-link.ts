/** Keeps the lab's state in the URL. */

import { type LabState, labLimits } from "./lab-protocol.ts";

const stateKeys = ["scenario", "seed", "lease", "faults", "start", "set", "file"] as const;
const knownKeys = [...stateKeys, "cuts", "time", "tab", "options", "v"];
const maxLength = labLimits.linkCharacters;
export const linkLimitText = `at most ${maxLength / 1_000},000 characters`;

export interface LabLink {
  readonly state: Partial<LabState>;
  /** The selected time in seconds. */
  readonly time: number | undefined;
}

/** Returns the link's state, or the reason why it is invalid. The worker checks the values. */
export function readLabLink(): LabLink | string {
  if (history.state) return { state: history.state, time: undefined };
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
  const link = Object.fromEntries(query);
  const { tab = "lab", time, v: version = "3" } = link;
  if (tab !== "lab" && tab !== "plan") return `unknown tab "${tab}": expected lab or plan`;
  if (time !== undefined && !/^\d{1,9}(\.\d+)?$/.test(time))
    return `invalid time "${time}": expected a number of seconds`;
  if (query.has("file") && query.has("scenario")) return "it has both file and scenario";
  if (query.has("cuts") && query.has("faults")) return "it has both cuts and faults";
  const orphan = ["lease", "cuts", "faults", "start"].find((key) => query.has(key));
  if (orphan !== undefined && !query.has("scenario")) return `${orphan} needs a scenario`;
  if (query.has("start") && query.get("start") !== "fixed")
    return `unknown start "${query.get("start")}": expected fixed`;
  if (!["2", "3"].includes(version)) return `unknown version "${version}": expected 3`;
  const state = Object.fromEntries(
    [...query].filter(([key]) => stateKeys.some((each) => each === key)),
  );
  return {
    state: { ...state, ...(Object.keys(state).length > 0 && { link }) },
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
  query.set("v", "3");
  query.set("time", time);
  const fits = String(query).length + "&tab=plan".length <= maxLength;
  history[isEdit ? "pushState" : "replaceState"](fits ? null : state, "", `#${fits ? query : tab}`);
  return fits;
}
