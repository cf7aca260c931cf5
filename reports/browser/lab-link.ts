/** Keeps the lab's state in the URL. */

import { maxFragmentLength, parseAddress, readFragment, updateAddress } from "./address.ts";
import type { LabLink, LabState } from "./lab-protocol.ts";

/** The worker writes all of these into the file. */
const scenarioKeys = ["file", "scenario", "seed", "set", "lease", "faults", "cuts", "start"];
const knownKeys = [...scenarioKeys, "time", "tab", "options", "table", "traffic", "v"];
export const linkLimitText = `at most ${maxFragmentLength / 1_000},000 characters`;

interface ParsedLink {
  /** Absent if the link only selects a tab or a time. */
  readonly link: LabLink | undefined;
  /** The selected time in seconds. */
  readonly time: number | undefined;
}

/** Returns the link's parameters, or the reason why it is invalid. The worker checks the values. */
export function readLabLink(): ParsedLink | string {
  try {
    decodeURIComponent(readFragment());
  } catch {
    return "it has an incomplete % escape, so it may have been cut off";
  }
  const { anchor, values: query } = parseAddress();
  for (const key of [...(anchor ? [anchor] : []), ...query.keys()]) {
    if (!knownKeys.includes(key))
      return `unknown parameter "${key.slice(0, 60)}": expected one of ${knownKeys.join(", ")}`;
    if (query.getAll(key).length > 1) return `it has ${key} twice`;
  }
  const link = Object.fromEntries(query);
  const { tab = "lab", time, v: version = "4" } = link;
  if (tab !== "lab" && tab !== "plan") return `unknown tab "${tab}": expected lab or plan`;
  if (time !== undefined && !/^\d{1,9}(\.\d+)?$/.test(time))
    return `invalid time "${time}": expected a number of seconds`;
  if (query.has("file") && query.has("scenario")) return "it has both file and scenario";
  if (query.has("cuts") && query.has("faults")) return "it has both cuts and faults";
  const orphan = ["lease", "cuts", "faults", "start"].find((key) => query.has(key));
  if (orphan !== undefined && !query.has("scenario")) return `${orphan} needs a scenario`;
  if (query.has("start") && query.get("start") !== "fixed")
    return `unknown start "${query.get("start")}": expected fixed`;
  if (!["2", "3", "4"].includes(version)) return `unknown version "${version}": expected 4`;
  return {
    link: scenarioKeys.some((key) => query.has(key)) ? link : undefined,
    time: time === undefined ? undefined : Number(time),
  };
}

export function isInAddress(state: LabState): boolean {
  const { values } = parseAddress();
  return scenarioKeys.every((key) => (values.get(key) ?? undefined) === (state as LabLink)[key]);
}

/**
 * Returns false if the state is too long for a link. Only the history entry then has the state.
 * @param isEdit adds a history entry if the state is new, so that the Back button undoes the edit
 */
export function writeLabLink(state: LabState, time: string, isEdit = false): boolean {
  const cleared = Object.fromEntries(scenarioKeys.map((key) => [key, undefined]));
  const addsEntry = isEdit && !isInAddress(state);
  return updateAddress({ ...cleared, ...state, v: 4, time }, { addsEntry });
}
