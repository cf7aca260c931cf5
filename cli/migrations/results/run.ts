/** Converts the result and the recording of a run. Those of this version are returned as they are. */

import { toStandardCheck } from "../../../properties/results/check-aliases.ts";
import type { Lead } from "../../../properties/results/lead.ts";
import { toStandardMetric } from "../../../properties/results/metric-aliases.ts";
import type {
  CaseResult,
  RunRecording,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { toStandardCase, toStandardSystem } from "../case-names.ts";
import { createResultMigration, hasRegionIds } from "../region-names.ts";
import { hasOldNames, migrateCheckName } from "../stored-names.ts";
import { migrateCase, migrateCheck } from "./case-result.ts";
import { convertEach, convertFields, hasSteadyState, renameKeys, renameSetting } from "./names.ts";

const isOld = (result: RunResult): boolean =>
  hasOldNames(result) || result.cases.some(hasSteadyState);

const migrateRegions = <Value extends object | string>(value: Value, result: RunResult): Value =>
  hasRegionIds(result) ? createResultMigration(result.cases)(value) : value;

export const migrateResult = (result: RunResult): RunResult =>
  migrateNames(migrateRegions(result, result));

function migrateNames(result: RunResult): RunResult {
  if (!isOld(result)) return result;
  const rename = (name: string) => renameCase(result, name);
  const migrateCases = convertEach((each: CaseResult) => migrateNamedCase(result.scenario, each));
  // Only the worst case had a capacity answer.
  const { capacity } = result;
  const cases = result.cases.map((each) =>
    capacity?.caseName === each.name
      ? { ...each, capacity: { ...capacity, caseName: rename(each.name) } }
      : each,
  );
  return convertFields(result, {
    cases: () => migrateCases(cases),
    baseline: migrateCases,
    figures: convertEach(toStandardMetric),
    lead: (lead) => migrateLead(lead, result),
    limits: convertEach((limit) => ({
      ...migrateCheck(limit, result.scenario),
      caseName: rename(limit.caseName),
    })),
    capacity: (capacity) => convertFields(capacity, { caseName: rename }),
    bill: (bill) =>
      convertFields(bill, { cases: convertEach((each) => convertFields(each, { case: rename })) }),
  });
}

export function migrateRecording(recording: RunRecording): RunRecording {
  const result = migrateResult(recording.result);
  if (result === recording.result) return recording;
  const { scenario, cases: storedCases } = recording.result;
  return convertFields(recording, {
    result: () => result,
    cases: convertEach((each) =>
      convertFields(each, {
        // Pages find a recording's case by identity.
        result: (stored) =>
          result.cases[storedCases.findIndex(({ name }) => name === stored.name)] ??
          migrateNamedCase(scenario, migrateRegions(stored, recording.result)),
        inputs: (inputs) =>
          convertFields(inputs, {
            userSettings: convertEach((name) => renameSetting(each.result.system, name).name),
          }),
      }),
    ),
    leastRun: (run) => ({
      ...run,
      case: renameCase(recording.result, run.case),
      property: migrateCheckName(scenario, migrateRegions(run.property, recording.result)),
    }),
  });
}

const findEngine = (result: CaseResult | undefined) =>
  result?.settings.find(({ name }) => name === "engine")?.value;

const renameCase = ({ scenario, cases }: RunResult, name: string): string =>
  toStandardCase(scenario, name, findEngine(cases.find((each) => each.name === name)));

/** A file's system is labeled with its name and level, such as "relational:local". */
const migrateLabel = (label: string, stored: CaseResult): string =>
  label.replace(
    /^(relational|postgresql)(?=:|$)/,
    toStandardSystem("relational", findEngine(stored)),
  );

function migrateNamedCase(scenario: string, stored: CaseResult): CaseResult {
  const engine = findEngine(stored);
  const rename = (name: string) => toStandardCase(scenario, name, engine);
  return convertFields(migrateCase(stored, scenario, stored.system), {
    name: rename,
    label: (label) => migrateLabel(label, stored),
    system: (system) => toStandardSystem(system, engine),
    mergedCases: convertEach(rename),
  });
}

/** The key of a label is a metric, a check, or a case with or without its system. */
function migrateLead(lead: Lead, result: RunResult): Lead {
  const shorten = (name: string) => name.replace(/^.+?, /, "");
  const caseKeys = new Map(
    result.cases.flatMap(({ name }) => {
      const renamed = renameCase(result, name);
      return [[name, renamed] as const, [shorten(name), shorten(renamed)] as const];
    }),
  );
  return convertFields(lead, {
    metrics: convertEach(toStandardCheck),
    labels(labels) {
      const entries = Object.entries(labels).map(([key, label]) => {
        const owner = result.cases.find(({ name }) => name === key);
        return [key, owner ? migrateLabel(label, owner) : label] as const;
      });
      return renameKeys(
        Object.fromEntries(entries),
        (key) => caseKeys.get(key) ?? toStandardCheck(key),
      );
    },
  });
}
