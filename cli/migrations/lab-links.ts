/** Converts the playground links of earlier releases to scenario files. */

import type { LabLink } from "../../reports/browser/lab-protocol.ts";
import { resolveSettingNames } from "../../scenarios/engine/overrides/setting-names.ts";
import { omitEdits } from "../../scenarios/engine/overrides/variants.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import { asObject, InputError, isObject, tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { writeControlValues } from "../../scenarios/scenario-file/control-values.ts";
import { rewriteScenarioFile } from "../../scenarios/scenario-file/copy.ts";
import { parseScenarioDocument } from "../../scenarios/scenario-file/document.ts";
import { formatExactDuration } from "../../sim/faults/fault-formatting.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import { type Duration, seconds } from "../../sim/kernel/time.ts";
import { listOldDefaults } from "./old-defaults.ts";
import { listOldLevels } from "./old-levels.ts";
import { createInputMigration } from "./region-names.ts";
import { migrateScenarioText } from "./stored-names.ts";

type Changes = Readonly<Record<string, string>>;

/** A link without a version and a seed was typed, and not written by a page. */
const hasOldLevels = ({ v, seed }: LabLink): boolean => v !== "4" && (v ?? seed) !== undefined;

const hasOldDefaults = (link: LabLink): boolean => link.v !== "3" && hasOldLevels(link);

/** Up to 0.3.0, links had no `v`, and every run started in the same way. */
const hasFixedStart = (link: LabLink): boolean =>
  link.start === "fixed" || (link.v === undefined && hasOldDefaults(link));

const fixedStart = {
  "topology.placement": "fixed",
  "topology.timerPhases": "fixed",
  "topology.warmStart": "false",
};

/** Names the parts of a link that need a file to edit. */
export const listLinkChanges = (link: LabLink): readonly string[] => [
  ...["set", "lease", "faults", "cuts", "start"].filter((key) => link[key] !== undefined),
  ...(hasOldDefaults(link) ? ["older defaults"] : []),
];

/**
 * Returns the file with the link's faults, and the values that give its run if they are set.
 *
 * @param text the link's file, or that of the scenario that it names
 * @param given the values of the link's `set`
 */
export async function convertLabLink(
  text: string,
  link: LabLink,
  given: Changes,
  parse: (text: string, changes?: Changes) => Promise<Scenario>,
): Promise<{ readonly text: string; readonly values: Changes }> {
  const migrateRegions = hasOldLevels(link)
    ? createInputMigration(text, given)
    : <Value>(value: Value) => value;
  let converted = migrateRegions(hasOldDefaults(link) ? migrateScenarioText(text) : text);
  let values: Changes = {
    ...migrateRegions(given),
    ...(link.lease !== undefined && { leaderLease: link.lease }),
  };
  if (Object.keys(given).length > 0)
    values = resolveSettingNames(values, await parse(converted, values));
  const write = async (changes: Changes) => {
    converted = writeControlValues(converted, await parse(converted, changes), changes);
  };
  if (hasFixedStart(link)) await write(fixedStart);
  const writeOut = async (list: typeof listOldDefaults) => {
    const scenario = await parse(converted, values);
    const changes = list(scenario, { changes: omitEdits(values, scenario) });
    if (Object.keys(changes).length > 0) await write(changes);
  };
  if (hasOldDefaults(link)) await writeOut(listOldDefaults);
  if (hasOldLevels(link)) await writeOut(listOldLevels);
  if (link.faults !== undefined || link.cuts) {
    const scenario = await parse(converted, values);
    converted = replaceFaults(converted, scenario, link);
    const replaced = scenario.file!.controls?.filter(({ targets }) =>
      targets.some(({ name }) => isFaultPath(name)),
    );
    values = omit(values, (key) => replaced?.some(({ name }) => name === key));
  }
  return { text: converted, values };
}

const isFaultPath = (path: unknown): boolean => /^(cases\.\d+\.)?faults\b/.test(String(path));

const omit = <Value>(
  mapping: Readonly<Record<string, Value>>,
  isOmitted: (key: string, value: Value) => unknown,
) => Object.fromEntries(Object.entries(mapping).filter(([key, value]) => !isOmitted(key, value)));

/** The link's faults replaced those of every case, and so left their controls without a target. */
function replaceFaults(text: string, scenario: Scenario, link: LabLink): string {
  const data = asObject(parseScenarioDocument(text, "").data);
  const entries =
    link.faults === undefined
      ? [data.faults ?? [], parseCuts(link.cuts!, scenario)].flat()
      : tryParseJson(link.faults);
  if (!Array.isArray(entries)) throw new InputError("invalid faults: expected a JSON list");
  if (link.faults !== undefined) readSchedule(entries);
  const controls = omit(asObject(data.controls), (_, control) =>
    [asObject(control).set].flat().some(isFaultPath),
  );
  const file = {
    ...data,
    faults: entries.map((entry) => addUnits(entry, scenario.duration)),
    cases: (data.cases as unknown[] | undefined)?.map((each) =>
      omit(asObject(each), (key) => key === "faults"),
    ),
    controls: Object.keys(controls).length > 0 ? controls : undefined,
  };
  return rewriteScenarioFile(
    text,
    omit(file, (_, value) => value === undefined),
  );
}

/** A link had times in microseconds. A file's faults must end by the end of the workload. */
function addUnits(entry: unknown, duration: Duration): unknown {
  if (!isObject(entry)) return entry;
  const times = ["at", "from", "until"].flatMap((key) => {
    const time = entry[key];
    if (typeof time !== "number") return [];
    return [[key, formatExactDuration(Math.min(time, duration) as Duration).replace(/\s/, "")]];
  });
  return { ...entry, ...Object.fromEntries(times) };
}

/** Links of 0.2.0 isolate zones for 4 s each, in addition to the scenario's faults: "a@4.8,b@10". */
function parseCuts(text: string, { topology }: Scenario) {
  const zones = topology.zones.map(({ name }) => name);
  return text.split(",").map((part) => {
    const [, zone = "", time] = /^(.+)@(\d{1,9}(?:\.\d+)?)$/.exec(part) ?? [];
    if (!zones.includes(zone) || zones.length === 1)
      throw new InputError(
        `invalid cuts "${part}": expected one of several zones (${zones.join(", ")}) and a time in seconds, such as ${zones[0]}@4.8`,
      );
    const at = Math.round(Number(time) * 1e6);
    return { at, partition: [zone, zones.filter((each) => each !== zone)], until: at + seconds(4) };
  });
}
