/** Describes each entry of the fault timeline, with the machines that it affected in the run. */

import { stringify } from "yaml";
import type { LabFault } from "../../../../reports/browser/lab-protocol.ts";
import {
  type Assembled,
  listDerivedFaults,
} from "../../../../scenarios/engine/runner/prepare/assemble.ts";
import { tableActionSchemas } from "../../../../scenarios/scenario-file/schema/table-schema.ts";
import { readTimeline } from "../../../../sim/faults/read-schedule.ts";
import { describeFault, type FaultSpec, getFaultEnd } from "../../../../sim/faults/schedule.ts";
import { listFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import { instantText } from "../../../../sim/parts/text/number-text.ts";

export interface ListedFault extends LabFault {
  readonly text: string;
}

const conditions: Readonly<Record<string, string>> = {
  crash: "crashed",
  kill: "killed",
  pause: "paused",
  wipe: "wiped",
  restart: "restarted",
};

export function describeEffect(spec: FaultSpec): Pick<LabFault, "places" | "condition"> {
  if (spec.kind === "zone-outage") return { places: [spec.zone], condition: "down" };
  if (spec.kind === "cut") {
    const [smallest = []] = [...spec.groups].sort((one, other) => one.length - other.length);
    return { places: smallest, condition: "partitioned" };
  }
  const condition = conditions[spec.kind];
  return condition !== undefined && "machine" in spec
    ? { places: [spec.machine], condition }
    : { places: [], condition: "" };
}

/**
 * @param entries the timeline as the user wrote it. Without it, each fault of the run is an entry.
 */
export function listFaults(
  assembled: Assembled,
  entries: readonly unknown[] | undefined,
): readonly ListedFault[] {
  const { schedule } = assembled;
  if (entries === undefined) return schedule.map((spec) => describeEntry(spec, [spec], assembled));
  const faults = entries.filter((entry) =>
    Object.keys(entry as object).every((key) => !Object.hasOwn(tableActionSchemas, key)),
  );
  const sources = readTimeline(faults).faults.map(({ index }) => faults[index]);
  return entries.map((entry) => {
    const specs = listDerivedFaults(assembled, (index) => sources[index] === entry);
    return describeEntry(entry, specs, assembled);
  });
}

function describeEntry(
  written: unknown,
  specs: readonly FaultSpec[],
  assembled: Assembled,
): ListedFault {
  const entry = JSON.stringify(written);
  const [first] = specs;
  // The entry changes the table, or ends another fault.
  if (first === undefined) {
    const style = { collectionStyle: "flow", flowCollectionPadding: false, lineWidth: 0 } as const;
    const text = stringify(written, style).trim().slice(1, -1);
    return { entry, from: 0, until: 0, places: [], condition: "", text };
  }
  const { loadEnds } = assembled.phases;
  const { condition } = describeEffect(first);
  const places = specs.flatMap((spec) => describeEffect(spec).places);
  const [from, until] = [first.from, Math.min(getFaultEnd(first), loadEnds)];
  if (places.length === 0)
    return { entry, from, until, places, condition, text: specs.map(describeFault).join("; ") };
  const origin = assembled.origins!.get(first)!;
  const title = origin.targets.find((target) => target.places.includes(places[0]!))?.title;
  const names = `${formatPlaces(places, assembled)}${title === undefined ? "" : ` (${title})`}`;
  const format = (time: number) => instantText(time, time % 100_000 === 0 ? 1 : 3);
  const end = until === loadEnds ? "the end" : format(until);
  // The buttons of a role or Region heal the faults that name it.
  const aliases = listFaultTargets(origin.written).filter(
    (name) => !listFaultTargets(first).includes(name),
  );
  const text = `${names} ${condition} from ${format(from)} to ${end}`;
  return { entry, from, until, places: [...places, ...aliases], condition, text };
}

function formatPlaces(places: readonly string[], { deployment, regions = {} }: Assembled): string {
  const zones = new Set(deployment.machines.map(({ zone }) => zone));
  const whole = Object.entries(regions).filter(([, own]) =>
    own.every((zone) => places.includes(zone)),
  );
  const names = places.map((place) => {
    const [region] = whole.find(([, own]) => own.includes(place)) ?? [];
    if (region !== undefined) return `Region ${region}`;
    return zones.has(place) ? `zone ${place}` : place;
  });
  return [...new Set(names)].join(", ");
}
