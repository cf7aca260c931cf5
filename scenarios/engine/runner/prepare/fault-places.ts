/**
 * Resolves and validates the names in a fault schedule. A place is a machine or a zone. An alias of
 * a machine, a Region or a group such as "routers" or "routers:us-east-1" stands for fixed places,
 * and is resolved here. A role such as "leader" depends on the time, so `role-finder.ts` resolves it.
 */

import type { MachineGroup } from "../../../../properties/contracts/fault-target-checks.ts";
import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import { toDisplayName } from "../../../../properties/results/display-names.ts";
import { canGenerateKey } from "../../../../sim/client/workload/key-membership.ts";
import { listKnownKeys } from "../../../../sim/client/workload/keys.ts";
import { isRecorded } from "../../../../sim/client/workload/workload.ts";
import { FaultError } from "../../../../sim/faults/fault-error.ts";
import {
  listNumberedFollowers,
  machineRoleNames,
  otherZonesNames,
  parseRoleName,
  zoneRoleNames,
} from "../../../../sim/faults/role-names.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { listFaultTargets, validateFaultTargets } from "../../../../sim/faults/unknown-targets.ts";
import { suggestNearest } from "../../../../sim/parts/text/nearest.ts";
import type { FinderInput, NamedPlaces } from "./role-finder.ts";

export interface PlacesInput extends FinderInput {
  readonly zones: readonly string[];
}

/** Throws an error about a name in a fault. `hint` continues the sentence. */
type Fail = (name: string, hint: string) => never;

export class FaultPlaces {
  private readonly input: PlacesInput;
  private readonly machines: ReadonlySet<string>;
  /** The IDs of the machines and zones, by display name. */
  private readonly ids: ReadonlyMap<string, string>;
  private readonly groups: ReadonlyMap<string, MachineGroup>;

  constructor(input: PlacesInput) {
    this.input = input;
    this.machines = new Set(input.simulation.machines.map(({ name }) => name));
    this.ids = new Map(
      [...this.machines, ...input.zones].map((id) => [toDisplayName(id, input.regions), id]),
    );
    this.groups = new Map(Object.entries(getSystemChecks(input.system).faultTargets?.groups ?? {}));
  }

  /** Whether this is the exact name of a machine or zone. */
  isConcrete(name: string): boolean {
    return this.machines.has(name) || this.input.zones.includes(name);
  }

  /** Returns undefined for a role or an unknown name. */
  find(name: string): NamedPlaces | undefined {
    const single = this.isConcrete(name)
      ? name
      : (this.ids.get(name) ?? this.findAliasedMachine(name));
    if (single !== undefined) return { places: [single] };
    const { regions = {}, simulation } = this.input;
    if (Object.hasOwn(regions, name)) return { places: regions[name]! };
    const [groupName = "", area] = name.split(/:(.*)/s);
    const group =
      this.groups.get(groupName) ??
      [...this.groups.values()].find(
        (it) => it.formerName === name && simulation.placements.some(it.has),
      );
    if (group === undefined) return undefined;
    const hosts = new Set(simulation.placements.filter(group.has).map(({ machine }) => machine));
    const zones = area === undefined ? undefined : (this.find(area)?.places ?? []);
    const places = simulation.machines
      .filter((machine) => hosts.has(machine.name) && (zones?.includes(machine.zone) ?? true))
      .map((machine) => machine.name);
    const title = `${places.length === 1 ? "the" : "every"} ${group.noun}`;
    return { places, title: area === undefined ? title : `${title} in ${area}` };
  }

  /** The display names of these places, and those of their IDs that the user wrote. */
  private listNames(ids: Iterable<string>, written: readonly string[]): readonly string[] {
    return [...ids].flatMap((id) => [
      toDisplayName(id, this.input.regions),
      ...(written.includes(id) ? [id] : []),
    ]);
  }

  private findAliasedMachine(name: string): string | undefined {
    // A Region stands for its first zone, as in `storage-east` for `storage-east-a-1`.
    const inRegion = Object.entries(this.input.regions ?? {}).flatMap(([region, [zone]]) => {
      const [kind, suffix] = name.split(`-${region}`);
      return suffix === "" || suffix === "-1" ? [`${kind}-${zone}-1`, `${kind}-${zone}`] : [];
    });
    // Systems name a zone's first machine of a kind either `router-a` or `router-a-1`.
    const candidates = [`${name}-1`, name.replace(/-1$/, ""), ...inRegion];
    return candidates
      .map((each) => this.ids.get(each) ?? each)
      .find((each) => this.machines.has(each));
  }

  /** @throws RangeError if a fault has an unknown target, or a target of the wrong type */
  validate(schedule: readonly FaultSpec[]): void {
    for (const [index, spec] of schedule.entries()) {
      const fail: Fail = (name, hint) => {
        throw new FaultError({ index, kind: spec.kind }, ` refers to "${name}"${hint}`, [name]);
      };
      for (const name of listFaultTargets(spec))
        if (!this.isConcrete(name)) this.validateKeyOrGroup(name, fail);
    }
    this.validateStepDown(schedule);
    this.validateTargetTypes(schedule);
  }

  private validateStepDown(schedule: readonly FaultSpec[]): void {
    const { system, simulation } = this.input;
    const index = schedule.findIndex(({ kind }) => kind === "step-down");
    if (index === -1) return;
    if (simulation.placements.some(({ role, setup }) => role.acceptsStepDown?.(setup))) return;
    throw new FaultError(
      { index, kind: "step-down" },
      ` needs an elected leader, but ${system.name} has none; expected restart or crash`,
    );
  }

  /** Checks that each target is a known name for a machine or a zone, as its fault requires. */
  private validateTargetTypes(schedule: readonly FaultSpec[]): void {
    const { zones, regions = {} } = this.input;
    const written = schedule.flatMap(listFaultTargets);
    const indirectNames = written.filter((name) => !this.isConcrete(name));
    const zoneNames = [
      ...this.listNames(zones, written),
      ...Object.keys(regions),
      ...zoneRoleNames,
    ];
    const machineNames = indirectNames.filter(
      (name) => !zoneNames.includes(name) && (this.find(name) ?? parseRoleName(name)) !== undefined,
    );
    const groupNames = indirectNames.length === 0 ? [] : [...this.groups.keys()];
    validateFaultTargets(schedule, {
      machines: [
        ...new Set([
          ...this.listNames(this.machines, written),
          ...machineRoleNames,
          ...listNumberedFollowers(written),
          ...groupNames,
          ...machineNames,
        ]),
      ],
      zones: [...new Set(zoneNames)],
      groups: otherZonesNames,
    });
  }

  private validateKeyOrGroup(name: string, fail: Fail): void {
    const role = parseRoleName(name);
    if (role?.kind === "leader" && role.key !== undefined)
      return this.validateKey(name, role.key, fail);
    const [base = "", area] = name.split(/:(.*)/s);
    const { zones, regions = {} } = this.input;
    for (const [groupName, { noun, suggestedFor: misnomers = [] }] of this.groups) {
      if (base !== groupName && !misnomers.includes(base.toLowerCase())) continue;
      const [first] = this.find(groupName)!.places;
      if (first === undefined) fail(name, `, but this deployment has no ${noun}`);
      if (base !== groupName)
        fail(
          name,
          `; expected ${groupName}, or one of them such as ${toDisplayName(first, regions)}`,
        );
      if (area === undefined) return;
      const areas = [...new Set([...Object.keys(regions), ...this.listNames(zones, [area])])];
      if (!areas.includes(area))
        fail(name, `, but there is no such Region or zone; ${suggestNearest(area, areas)}`);
      if (this.find(name)!.places.length === 0) fail(name, `, but ${area} has no ${noun}`);
    }
  }

  /** The keys of a recorded workload are not checked. */
  private validateKey(name: string, key: string, fail: Fail): void {
    const { workloads } = this.input;
    const choices = workloads.flatMap((workload) => (isRecorded(workload) ? [] : [workload.keys]));
    if (choices.length < workloads.length || choices.some((each) => canGenerateKey(each, key)))
      return;
    const [example] = choices.flatMap((choice) => listKnownKeys(choice, false, 3));
    const hint = example === undefined ? "" : `; expected a key such as ${example}`;
    fail(name, `, but the workload never uses the key "${key}"${hint}`);
  }
}
