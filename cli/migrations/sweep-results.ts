/** Converts the `results.jsonl` of earlier releases. */

import type { CaseSample } from "../../properties/results/study-result.ts";
import type { SweepPlan } from "../commands/sweep/plan.ts";
import { type CaseProperty, compactLine, type SeedLine } from "../commands/sweep/seed-line.ts";
import { toStandardCase } from "./case-names.ts";
import { upgradeCellRun } from "./matrix-runs.ts";
import type { Versioned } from "./releases.ts";
import { renameCheck, renameEvidence, renameUnchecked } from "./results/names.ts";
import { hasOldNames, migrateCheckName, migrateScenarioName } from "./stored-names.ts";

interface StoredResults<Head> {
  readonly head: Head;
  readonly lines: readonly SeedLine[];
}

export function migrateSweepResults<Head extends SweepPlan & Versioned>(
  results: StoredResults<Head>,
): StoredResults<Head> {
  const { head, lines } = results;
  if (!hasOldNames(head)) return results;
  return {
    head: migrateSweepHeader(head),
    lines: lines.map((line) => compactLine(migrateLine(head, line))),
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
  const { scenario, sometimes, evidence, samples, campaign, variant } = line;
  const migrateChecks = <Check extends CaseProperty>(checks: readonly Check[]) =>
    checks.map((each) => ({
      ...each,
      case: toStandardCase(scenario, each.case),
      property: migrateCheckName(scenario, each.property),
    }));
  const cases = campaign?.cases.map(({ name, properties }) => ({
    name: toStandardCase(scenario, name),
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
    ...(sometimes && { sometimes: migrateChecks(sometimes) }),
    ...(evidence && { evidence: renameEvidence(scenario)(evidence) }),
    ...(samples && { samples: samples.map((each) => migrateSample(scenario, each)) }),
    ...(cases && { campaign: { ...campaign, cases } }),
  };
}

/** Samples have always had the standard names of metrics. */
function migrateSample(scenario: string, sample: CaseSample): CaseSample {
  const mergedCases = sample.mergedCases?.map((name) => toStandardCase(scenario, name));
  return {
    ...sample,
    case: toStandardCase(scenario, sample.case),
    ...(mergedCases && { mergedCases }),
  };
}
