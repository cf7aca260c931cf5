/** One text for everything that decides a run, but for the seed: see `configHash` in results. */

import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import { canonicalText } from "../../../sim/kernel/trace/canonical-text.ts";
import { Fingerprint } from "../../../sim/kernel/trace/fingerprint.ts";
import type { Scenario } from "../scenario.ts";
import type { Prepared } from "./prepare.ts";

export function configHash(scenario: Scenario, prepared: readonly Prepared[]): string {
  const print = new Fingerprint();
  print.addText(scenario.name);
  for (const { name, assembled } of prepared) {
    const { system, clientSettings, deployment, network, schedule, phases, clientGroups } =
      assembled;
    const own = clientGroups.find(({ tenant }) => tenant === undefined);
    const load = own === undefined ? undefined : hashed(own.workload);
    const settings = system.settings.map(({ name: setting, value }) => `${setting}=${value}`);
    const { machines } = deployment;
    addWithKeys(
      print,
      canonicalText({ name, settings, clientSettings, machines, network, schedule, phases, load }),
      own === undefined ? [] : keysOf(own.workload),
    );
    for (const { tenant, workload, settings: ofTenant, from, until, clients } of clientGroups) {
      if (tenant === undefined) continue;
      const of = { tenant, load: hashed(workload), settings: ofTenant, from, until };
      const text = canonicalText({ ...of, clients: clients.map(({ address }) => address) });
      addWithKeys(print, text, keysOf(workload));
    }
  }
  return print.hex();
}

/** A load as its hash sees it: of a recorded one, what tells it from another log. */
function hashed(workload: Workload): unknown {
  const { arrivals } = workload;
  if (arrivals.kind === "recorded" && arrivals.log.calls !== undefined) {
    return { times: arrivals.log.times, clients: arrivals.log.clients, calls: arrivals.log.calls };
  }
  return arrivals.kind === "recorded"
    ? { lines: arrivals.log.times.length, scale: arrivals.scale, keys: [] }
    : workload;
}

const keysOf = (workload: Workload): readonly number[] =>
  isRecorded(workload) && workload.arrivals.log.calls === undefined
    ? workload.arrivals.log.keys
    : [];

const place = '"load":{"keys":[';

/** As if the keys of a log stood in the text, which would be too long for some logs. */
function addWithKeys(print: Fingerprint, text: string, keys: readonly number[]): void {
  if (keys.length === 0) return print.addText(text);
  const at = text.indexOf(place) + place.length;
  let length = text.length + keys.length - 1;
  for (const key of keys) length += String(key).length;
  print.add(length);
  const spell = (part: string): void => {
    for (let index = 0; index < part.length; index += 1) print.add(part.charCodeAt(index));
  };
  spell(text.slice(0, at));
  let comma = "";
  for (const key of keys) {
    spell(`${comma}${key}`);
    comma = ",";
  }
  spell(text.slice(at));
}
