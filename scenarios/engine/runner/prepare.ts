/** The cases of a scenario with the command line's changes: everything is known but what happens. */

import { peakBefore } from "../../../sim/client/request-log/recorded-before.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import type { System } from "../../../sim/kernel/system.ts";
import { type Case, resolveScenario, type Scenario } from "../scenario.ts";
import { type Assembled, assemble } from "./assemble.ts";
import { clientSettingsOf } from "./client-settings.ts";

export interface Preparation {
  readonly seed: number;
  /** Settings as texts: "client.timeout" for the client's, any other name for the system's. */
  readonly changes: Readonly<Record<string, string>>;
  /** In place of the scenario's own load. */
  readonly workload?: Workload;
}

export interface Prepared {
  readonly chosen: Case;
  readonly name: string;
  readonly assembled: Assembled;
}

/** Every case, ready to run. */
export function prepare(
  source: Scenario,
  { seed, changes, workload }: Preparation,
): readonly Prepared[] {
  const scenario = resolveScenario(source, { seed, changes });
  const ofClient: Record<string, string> = {};
  const ofSystem: Record<string, string> = {};
  for (const [name, text] of Object.entries(changes)) {
    if (name.startsWith("client.")) ofClient[name.slice("client.".length)] = text;
    else ofSystem[name] = text;
  }
  return scenario.cases.map((chosen) => {
    const system = changed(chosen.system, { ...peaksOf(chosen.system, workload), ...ofSystem });
    const clientSettings = clientSettingsOf(
      system,
      { client: { ...scenario.client, ...chosen.client } },
      ofClient,
    );
    const name = chosen.name === undefined ? system.name : `${system.name}, ${chosen.name}`;
    const assembled = assemble(scenario, chosen, { seed, system, clientSettings, workload });
    return { chosen, name, assembled };
  });
}

/**
 * The system with changed settings. The same changes give the same object again: V8 then keeps for the next seed the
 * code that it has compiled for this one.
 */
function changed(system: System, changes: Readonly<Record<string, string>>): System {
  const text = JSON.stringify(changes);
  if (text === "{}") return system;
  const known = latest.get(system);
  if (known?.text === text) return known.system;
  const made = system.with(changes);
  latest.set(system, { text, system: made });
  return made;
}

const latest = new WeakMap<System, { readonly text: string; readonly system: System }>();

/** A table whose log is replayed has had that load before; a system without such settings has none. */
function peaksOf({ settings }: System, workload: Workload | undefined): Record<string, string> {
  if (workload === undefined || !isRecorded(workload)) return {};
  const { read, write } = peakBefore(workload);
  const peaks = Object.entries({ peakRead: read, peakWrite: write });
  return Object.fromEntries(
    peaks
      .filter(([name, peak]) => settings.some((each) => each.name === name && peak > +each.value))
      .map(([name, peak]) => [name, `${peak}`]),
  );
}
