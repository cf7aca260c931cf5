/**
 * Hashes everything that determines a run, except the seed. The hash is stored in the run's result.
 */

import { isRecorded, type Workload } from "../../../../sim/client/workload/workload.ts";
import { canonicalText } from "../../../../sim/kernel/trace/canonical-text.ts";
import { Fingerprint } from "../../../../sim/kernel/trace/fingerprint.ts";
import type { Scenario } from "../../scenario.ts";
import type { PreparedCase } from "./prepare.ts";

export function computeConfigHash(scenario: Scenario, prepared: readonly PreparedCase[]): string {
  const fingerprint = new Fingerprint();
  fingerprint.addText(scenario.name);
  for (const { name, assembled } of prepared) {
    const { system, deployment, network, schedule, phases, clientGroups } = assembled;
    const topologyGroup = clientGroups.find(({ tenant }) => tenant === undefined);
    const load = topologyGroup === undefined ? undefined : toHashInput(topologyGroup.workload);
    const settings = system.settings.map(({ name: setting, value }) => `${setting}=${value}`);
    const { clientSettings } = assembled;
    const { machines } = deployment;
    addWithKeys(
      fingerprint,
      canonicalText({ name, settings, clientSettings, machines, network, schedule, phases, load }),
      topologyGroup === undefined ? [] : listLogKeys(topologyGroup.workload),
    );
    // A disabled fault is not in the schedule, but it numbers the random streams of later faults.
    for (const [index, { position = index }] of assembled.faults.entries())
      if (position !== index) fingerprint.add(position);
    for (const { kind, spec } of assembled.steps ?? [])
      if (kind === "membership" || kind === "switch-region")
        fingerprint.addText(canonicalText(spec));
    for (const { tenant, workload, settings, from, until, clients: locations } of clientGroups) {
      if (tenant === undefined) continue;
      const clients = locations.map(({ address }) => address);
      const text = canonicalText({
        tenant,
        load: toHashInput(workload),
        settings,
        from,
        until,
        clients,
      });
      addWithKeys(fingerprint, text, listLogKeys(workload));
    }
  }
  return fingerprint.hex();
}

/**
 * Returns the part of a workload that is hashed. For a recorded workload, this is what
 * distinguishes it from other logs.
 */
function toHashInput(workload: Workload): unknown {
  const { arrivals } = workload;
  if (arrivals.kind === "recorded" && arrivals.log.calls !== undefined) {
    return { times: arrivals.log.times, clients: arrivals.log.clients, calls: arrivals.log.calls };
  }
  return arrivals.kind === "recorded"
    ? { lines: arrivals.log.times.length, scale: arrivals.scale, keys: [] }
    : workload;
}

const listLogKeys = (workload: Workload): readonly number[] =>
  isRecorded(workload) && workload.arrivals.log.calls === undefined
    ? workload.arrivals.log.keys
    : [];

/** Where a request log's keys belong in the canonical text, which has an empty list there. */
const keysMarker = '"load":{"keys":[';

/**
 * Hashes the text as if it contained the log's keys, without building that string, which can be too
 * long.
 */
function addWithKeys(fingerprint: Fingerprint, text: string, keys: readonly number[]): void {
  if (keys.length === 0) return fingerprint.addText(text);
  const insertAt = text.indexOf(keysMarker) + keysMarker.length;
  // `addText` hashes the length first. The keys are separated by commas.
  let length = text.length + keys.length - 1;
  for (const key of keys) length += String(key).length;
  fingerprint.add(length);
  const addCharacters = (part: string): void => {
    for (let index = 0; index < part.length; index += 1) fingerprint.add(part.charCodeAt(index));
  };
  addCharacters(text.slice(0, insertAt));
  let comma = "";
  for (const key of keys) {
    addCharacters(`${comma}${key}`);
    comma = ",";
  }
  addCharacters(text.slice(insertAt));
}
