/** Describes what a column ran, and what a reader must know about its result. */

import { findFaultTargets } from "../../properties/generators/fault-targets.ts";
import { lowerFirst } from "../../properties/outcome/findings.ts";
import { describeIdenticalRun } from "../../properties/outcome/identical-runs.ts";
import {
  describeAssumedSettings,
  findAssumedDelay,
  lagSubjects,
} from "../../properties/outcome/lag-text.ts";
import { getExplanation, isNo } from "../../properties/results/capacity-result.ts";
import type { ComparedSetup } from "../../properties/results/comparison.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { lengthText } from "../../sim/parts/text/number-text.ts";
import { describeUnusedFault } from "../engine/runner/evaluate/fault-effects.ts";
import { describeSimulatedCase } from "../engine/runner/evaluate/simulated-case.ts";
import {
  describeClientSettings,
  resolveClientSettings,
} from "../engine/runner/prepare/client-settings.ts";
import type { PreparedCase } from "../engine/runner/prepare/prepare.ts";
import { onePartitionPeaks } from "../engine/runner/prepare/previous-peak.ts";
import { findListedSystem, getComparisonProfile } from "../systems/registry/databases.ts";
import type { Column } from "./column.ts";
import { describeShortFault } from "./fault-duration.ts";

export function describeColumnSetup(
  { setup, changes, level, layout, notes, deploymentNotes }: Column,
  prepared: PreparedCase,
  { faults, facts }: CaseResult,
): ComparedSetup {
  const { system, clientSettings, deployment } = prepared.assembled;
  const { storage, zoneOf } = findFaultTargets(deployment.machines, []);
  const zones = [...groupBy(storage, (name) => zoneOf.get(name)!)];
  const defaults = describeClientSettings(system, resolveClientSettings(system, {}, {}));
  // The column's note explains the size of an implicit table.
  const isDerived = (name: string) =>
    setup.table?.isImplicit && name in onePartitionPeaks && !(name in changes);
  const changed = [
    ...system.settings.filter(({ name, isDefault }) => !isDefault && !isDerived(name)),
    ...describeClientSettings(system, clientSettings).filter(
      ({ name, value }) => !defaults.some((each) => each.name === name && each.value === value),
    ),
  ];
  const writeSetting = level.writes && getComparisonProfile(system).writeLevelSetting;
  // Name the read level, or a column of strong reads would look like the product's default.
  const reads = findListedSystem(system.name)?.allLevels?.find((name) =>
    [layout, ...layout.tenants].every(({ workload }) => (workload?.reads ?? name) === name),
  );
  return {
    machines: Object.fromEntries(zones.map(([zone, { length }]) => [zone, length])),
    settings: Object.fromEntries(changed.map(({ name, value }) => [name, value])),
    ...(writeSetting && { writeSetting }),
    ...(reads && { reads }),
    ...level,
    faults,
    simulated: describeSimulatedCase(prepared),
    notes: [...notes, ...describeShortFault(prepared.assembled, facts.leadership)],
    ...(deploymentNotes.length > 0 && { deploymentNotes }),
  };
}

export function listResultNotes(result: CaseResult): readonly string[] {
  const { facts, properties, identicalTo, capacity } = result;
  const lateBy = Math.max(...properties.map((each) => each.lateBy ?? 0));
  const isShort = capacity && (isNo(capacity) || facts.hasUnknownCapacity);
  return [
    ...(facts.sdkVersions ?? []).map((versions) => `its clients use ${versions}`),
    ...(isShort ? [lowerFirst(getExplanation(capacity)).slice(0, -1)] : []),
    ...(facts.faultEffects ?? []).flatMap((each) => (each.reason ? describeUnusedFault(each) : [])),
    ...(lateBy > 0 ? [`it recovered ${lengthText(lateBy)} later than estimated`] : []),
    ...lagSubjects.flatMap(([kind, subject]) => {
      const settings = findAssumedDelay(facts, kind);
      return settings ? `its ${subject} lag is ${describeAssumedSettings(settings)}` : [];
    }),
    ...(identicalTo ? [describeIdenticalRun(identicalTo)] : []),
  ];
}
