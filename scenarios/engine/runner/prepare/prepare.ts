/**
 * Applies command-line overrides to the cases of a scenario and assembles them, without running
 * them.
 */

import type { Workload } from "../../../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import type { System } from "../../../../sim/kernel/system.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import { expandProfiles } from "../../overrides/profiles.ts";
import { applyTopologyChanges, readTopologyChanges } from "../../overrides/topology-changes.ts";
import { probeCase } from "../../placement.ts";
import { rejectLargeFile } from "../../run-size.ts";
import { type Case, resolveScenario, type Scenario, withCaseSetup } from "../../scenario.ts";
import { type Assembled, assemble } from "./assemble.ts";
import { getSdkOptions, resolveClientSettings } from "./client-settings.ts";
import type { RoleResolution } from "./fault-roles.ts";
import { derivePeakSettings } from "./previous-peak.ts";
import { describeFaultPeer } from "./shared-faults.ts";

export interface PrepareOptions {
  readonly seed: number;
  /**
   * Setting overrides as strings. Names such as "client.timeout" are client settings, and all
   * others are system settings.
   */
  readonly changes: Readonly<Record<string, string>>;
  /** Replaces the scenario's workload. */
  readonly workload?: Workload;
  readonly roles?: RoleResolution;
  /** Omits the initial items, so the cases must not be run. */
  readonly onlyValidates?: boolean;
  /** Stops the probes of the placement and the fault targets after this many events. */
  readonly probeLimit?: number | undefined;
}

export interface PreparedCase {
  readonly chosen: Case;
  readonly name: string;
  readonly assembled: Assembled;
  /** Assembles the case again without some faults, given by the `index` of their origins. */
  assembleWithout(disabled: readonly number[]): Assembled;
}

/** Returns every case, ready to run. */
export function prepare(
  source: Scenario,
  { seed, changes, workload, roles, onlyValidates, probeLimit }: PrepareOptions,
): readonly PreparedCase[] {
  const resolved = resolveScenario(source, { seed, changes });
  if (roles !== "initial") rejectLargeFile(resolved);
  const { scenario, settings } = applyTopologyChanges(resolved, changes);
  const clientChanges: Record<string, string> = {};
  const systemChanges: Record<string, string> = {};
  for (const [name, text] of Object.entries(settings)) {
    if (name.startsWith("client.")) clientChanges[name.slice("client.".length)] = text;
    else systemChanges[name] = text;
  }
  const { cases, faultPeers = cases } = scenario;
  const configure = (each: Case): System => {
    const own = selectChanges(each.system, [...cases, ...faultPeers], systemChanges);
    return applySettings(each.system, {
      ...derivePeakSettings(scenario, each, workload),
      ...expandProfiles(own, each.system),
    });
  };
  const peers = (scenario.randomFaults && faultPeers.length > 1 ? faultPeers : []).map((each) => {
    const planned = each.modified ? (each.faults ?? scenario.faults) : [];
    return describeFaultPeer(configure(each), withCaseSetup(scenario, each).topology, planned);
  });
  return cases.map((chosen) => {
    const system = configure(chosen);
    const given = { ...scenario, client: { ...scenario.client, ...chosen.client } };
    const texts = { ...clientChanges, ...chosen.clientChanges };
    const clientSettings = resolveClientSettings(system, given, texts);
    const sdk = getSdkOptions(given, texts);
    const options = { seed, system, clientSettings, sdk, workload, roles, peers, onlyValidates };
    const name = formatCaseName({ ...chosen, system });
    const pins = roles === "initial" ? undefined : probeCase(scenario, chosen, probeLimit).changes;
    const placed = pins
      ? {
          ...scenario,
          topology: { ...scenario.topology, ...pins, ...readTopologyChanges(changes) },
        }
      : scenario;
    const assembled = {
      ...assemble(placed, chosen, { probeLimit, ...options }),
      userSettings: [...Object.keys(changes), ...(chosen.column?.userSettings ?? [])],
    };
    function assembleWithout(disabled: readonly number[]): Assembled {
      const all = [...(chosen.faults ?? scenario.faults)];
      for (const { index, written } of assembled.origins!.values()) all[index] = written;
      const faults = all.flatMap(
        (spec, at): FaultSpec => (disabled.includes(at) ? { ...spec, disabled: true } : spec),
      );
      return assemble(placed, chosen, { ...options, faults });
    }
    return { chosen, name, assembled, assembleWithout };
  });
}

export const formatCaseName = ({ system, name }: Case): string =>
  name === undefined ? system.name : `${system.name}, ${name}`;

/** In a scenario with several databases, a setting applies to those that have it. */
function selectChanges(
  system: System,
  cases: readonly Case[],
  changes: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  const has = ({ settings }: System, name: string): boolean =>
    settings.some((each) => hasName(each, name));
  return Object.fromEntries(
    Object.entries(changes).filter(
      ([name]) =>
        name === "bug" || has(system, name) || !cases.some((each) => has(each.system, name)),
    ),
  );
}

/**
 * Applies setting overrides. The same overrides return the same object, so that V8 can reuse its
 * optimized code for the next seed.
 */
function applySettings(system: System, changes: Readonly<Record<string, string>>): System {
  const text = JSON.stringify(changes);
  if (text === "{}") return system;
  const cached = systemCache.get(system);
  if (cached?.text === text) return cached.system;
  const updated = system.with(changes);
  systemCache.set(system, { text, system: updated });
  return updated;
}

const systemCache = new WeakMap<System, { readonly text: string; readonly system: System }>();
