/** Converts the `results.jsonl` of earlier releases. */

import type { CaseSample, SeedEvidence, Variant } from "../../properties/results/study-result.ts";
import { fuzzPrefix } from "../../scenarios/engine/fuzz/prefix.ts";
import { findAliasScope, resolveAlias } from "../../sim/parts/settings/resolve-aliases.ts";
import { type CaseProperty, compactLine, type SeedLine } from "../formats/seed-line.ts";
import type { SweepPlan } from "../formats/sweep-plan.ts";
import { toStandardCase, toStandardSystem } from "./case-names.ts";
import { upgradeCellRun } from "./matrix-runs.ts";
import { createInputMigration, createResultMigration, hasRegionIds } from "./region-names.ts";
import type { Versioned } from "./releases.ts";
import { migrateFacts } from "./results/case-result.ts";
import { hasSteadyState, renameCheck, renameEvidence, renameUnchecked } from "./results/names.ts";
import {
  createCaseMigration,
  hasOldNames,
  migrateCheckName,
  migrateScenarioName,
} from "./stored-names.ts";

interface StoredResults<Head> {
  readonly head: Head;
  readonly lines: readonly SeedLine[];
}

export const migrateSweepResults = <Head extends SweepPlan & Versioned>(
  results: StoredResults<Head>,
): StoredResults<Head> => migrateNames(migrateRegions(results));

function migrateRegions<Head extends SweepPlan & Versioned>(
  results: StoredResults<Head>,
): StoredResults<Head> {
  const { head, lines } = results;
  if (!hasRegionIds(head)) return results;
  const migrate = createResultMigration(
    lines.values().flatMap<Pick<SeedLine | CaseSample, "facts">>((line) => line.samples ?? [line]),
  );
  // A cell has its own scenario file.
  const cells = head.matrix?.cells.map((cell) => createInputMigration(cell.text)(cell));
  const header = migrate(head);
  return {
    head: cells ? { ...header, matrix: { ...header.matrix, cells } } : header,
    lines: lines.map((stored) => {
      const line = migrate(stored);
      return line === stored ? stored : compactLine(line);
    }),
  };
}

function migrateNames<Head extends SweepPlan & Versioned>(
  results: StoredResults<Head>,
): StoredResults<Head> {
  const { head, lines } = results;
  if (!hasOldNames(head) && !lines.some(hasSteadyState)) return results;
  const rename = createSettingMigration(lines);
  const renameAll = (changes: Variant["values"]) =>
    Object.fromEntries(Object.entries(changes).map(([name, value]) => rename(name, value)));
  const { manner, vary } = head;
  const varied = Object.entries(vary ?? {}).map(([name, values]) => [
    rename(name, "")[0],
    values.map((value) => rename(name, value)[1]),
  ]);
  return {
    head: {
      ...migrateSweepHeader(head),
      manner: { ...manner, changes: renameAll(manner.changes) },
      ...(vary && { vary: Object.fromEntries(varied) }),
    },
    lines: lines.map((stored) => {
      const line = migrateLine(head, stored);
      const variant = line.variant && { ...line.variant, values: renameAll(line.variant.values) };
      return compactLine({ ...line, ...(variant && { variant }) });
    }),
  };
}

/** An old name depends on the system. It stays if the sweep's systems give it several meanings. */
function createSettingMigration(lines: readonly SeedLine[]) {
  const systems = lines.flatMap(({ samples = [], scenario }) => [
    scenario.startsWith(fuzzPrefix) ? scenario.slice(fuzzPrefix.length) : "",
    ...samples.map(({ system = "" }) => system),
  ]);
  const scopes = [...new Set(systems)].flatMap((system) => findAliasScope(system) ?? []);
  const hasControl = lines.some(({ scenario }) => scenario === "leader-election");
  return (name: string, value: string): readonly [string, string] => {
    // The topic has a control of this name.
    if (hasControl && name === "detection") return [name, value];
    const meanings = new Map(scopes.map((scope) => resolveAlias(scope, name, value)));
    meanings.delete(name);
    return meanings.size === 1 ? [...meanings][0]! : [name, value];
  };
}

export function migrateSweepHeader<Head extends SweepPlan & Versioned>(head: Head): Head {
  if (!hasOldNames(head)) return head;
  const { scenarios, matrix } = head;
  const unchecked = matrix?.unchecked && renameUnchecked(scenarios[0] ?? "")(matrix.unchecked);
  return {
    ...head,
    scenarios: scenarios.map((name) => migrateScenarioName(head, name)),
    ...(unchecked && { matrix: { ...matrix, unchecked } }),
  };
}

function migrateLine(head: SweepPlan & Versioned, line: SeedLine): SeedLine {
  const { scenario, sometimes, evidence, samples, campaign, variant, facts } = line;
  const changes = { ...head.manner.changes, ...variant?.values };
  const migrateByOptions = createCaseMigration({ version: head.version, scenario, changes });
  // A sweep does not store its files, but the setup of a sample names the engine.
  const migrateCase = (name: string): string =>
    /^MySQL/.test(samples?.find((each) => each.case === name)?.setup?.database ?? "")
      ? toStandardCase(scenario, name, "mysql")
      : migrateByOptions(name);
  const migrateChecks = <Check extends CaseProperty>(checks: readonly Check[]) =>
    checks.map((each) => ({
      ...each,
      case: migrateCase(each.case),
      property: migrateCheckName(scenario, each.property),
    }));
  const cases = campaign?.cases.map(({ name, properties }) => ({
    name: migrateCase(name),
    properties: properties.map(renameCheck(scenario)),
  }));
  const cell = variant && head.matrix?.cells[variant.index];
  const { verdict, reason } = cell ? upgradeCellRun({ ...line, cell }) : line;
  return {
    ...line,
    scenario: migrateScenarioName(head, scenario),
    verdict,
    ...(reason !== undefined && { reason }),
    broken: migrateChecks(line.broken),
    unknown: migrateChecks(line.unknown),
    shown: migrateChecks(line.shown),
    idle: migrateChecks(line.idle),
    ...(facts && { facts: migrateFacts(facts) }),
    ...(sometimes && { sometimes: migrateChecks(sometimes) }),
    ...(evidence && { evidence: migrateEvidence(scenario, evidence, migrateCase) }),
    ...(samples && { samples: samples.map((each) => migrateSample(each, migrateCase)) }),
    ...(cases && { campaign: { ...campaign, cases } }),
  };
}

function migrateEvidence(
  scenario: string,
  evidence: SeedEvidence,
  migrateCase: (name: string) => string,
): SeedEvidence {
  // With several cases, the check of a caveat is followed by its case in parentheses.
  const migrateSuffix = (name: string): string =>
    name.replace(/(?<= \()[^()]+(?=\)$)/, (old) => migrateCase(old));
  const caveats = evidence.caveats?.map((each) => ({
    ...each,
    name: migrateSuffix(each.name).replace(/^.+?(?= \(|$)/, (name) =>
      migrateCheckName(scenario, name),
    ),
    ...(each.label && { label: migrateSuffix(each.label) }),
  }));
  return { ...renameEvidence(scenario)(evidence), ...(caveats && { caveats }) };
}

/** Samples have always had the standard names of metrics. */
function migrateSample(sample: CaseSample, migrateCase: (name: string) => string): CaseSample {
  const name = migrateCase(sample.case);
  const system = sample.system && toStandardSystem(sample.system, name.split(", ")[0]);
  const label = system && sample.label?.replace(/^relational(?=:|$)/, system);
  const mergedCases = sample.mergedCases?.map(migrateCase);
  return {
    ...sample,
    case: name,
    ...(sample.facts && { facts: migrateFacts(sample.facts) }),
    ...(system && { system }),
    ...(label && { label }),
    ...(mergedCases && { mergedCases }),
  };
}
