/**
 * Moves a scenario to another database, for `quorate run --system`. It reuses `quorate compare`,
 * where a "contender" is a database at a consistency level, such as "cassandra:ONE", and a
 * "column" is its setup for the scenario. A case has a `column` if a scenario file lists its system.
 */

import { editScenario } from "../engine/overrides/edit-scenario.ts";
import { toDropped } from "../engine/overrides/modified-case.ts";
import { addUnchecked, listMissing, listOmitted } from "../engine/overrides/own-expectations.ts";
import { listEdits } from "../engine/overrides/variants.ts";
import { type Case, type Scenario, selectCase } from "../engine/scenario.ts";
import { computeSettleTime } from "../engine/settle-time.ts";
import type { FileColumn } from "../scenario-file/system-case.ts";
import {
  findBaseCase,
  findSharedQuestion,
  hasOwnCases,
  hasOwnSetup,
  listMovedRequirements,
  withoutColumnLevels,
} from "./base-case.ts";
import { type Column, setUpColumn, translateColumnFaults } from "./column.ts";
import { explainNotComparable } from "./comparable.ts";
import { type Contender, loadContenders } from "./contenders.ts";
import { extendLeaderFault } from "./fault-duration.ts";

/**
 * Returns the scenario with a single case on the system `NAME[:LEVEL]`. The faults keep their times,
 * except in its `extension`, and hit the corresponding machines. The run checks what that system guarantees and the required
 * expectations, and reports the base case's other expectations as skipped.
 *
 * @throws RangeError with a user-facing message if the system is unknown or cannot run the workload
 */
export async function portScenario(scenario: Scenario, spec: string): Promise<Scenario> {
  const reason =
    scenario.generate === undefined
      ? explainNotComparable(scenario)
      : "generates its own system for each seed";
  if (reason !== undefined) throw new RangeError(`${scenario.name} ${reason}`);
  const listedCase = scenario.cases.find(
    ({ column }) => column?.name.toLowerCase() === spec.toLowerCase(),
  );
  // The file lists exactly this system and level, so nothing needs to be translated.
  if (listedCase !== undefined) return selectFileCase(scenario, listedCase, spec);
  // No single case represents a file with `cases`, so all of them move to the system.
  if (hasOwnCases(scenario)) return moveAllCases(scenario, spec);
  const contender = (await loadContenders(scenario, [spec]))[0]!;
  const { ownCase, name } = contender;
  // A user's own case for this system keeps its workload, faults and expectations.
  const isUsersCase = ownCase !== undefined && !scenario.isDemonstration;
  const source = isUsersCase ? { ...scenario, compared: ownCase } : withoutColumnLevels(scenario);
  const column = setUpColumn(source, contender);
  if (column.obstacle !== undefined)
    throw new RangeError(`${contender.name} cannot run ${scenario.name}: ${column.obstacle}`);
  const base = findBaseCase(source);
  const { faults = scenario.faults } = base;
  const { topology, workload: portedWorkload, tenants } = column.layout;
  const translated = isUsersCase
    ? { faults, lacks: [] }
    : translateColumnFaults(scenario, faults, column);
  const [, level] = name.split(/:(.*)/s);
  const { forOthers: fileDefaults } = (scenario.cases[0]!.column ?? {}) as Partial<FileColumn>;
  const required =
    fileDefaults === undefined || isUsersCase
      ? listMovedRequirements(source, column.system)
      : fileDefaults.bindExpectations({ system: column.system, ...column.setup }, name);
  // The file lists this system under another heading, and no other level was requested.
  if (ownCase?.column && level === undefined) return selectFileCase(scenario, ownCase, name);
  const portedCase: Case = {
    system: column.system,
    ...column.setup,
    // Workload flags apply to the tenants of a table, which are its Regions.
    ...(column.setup.table && { topology, ...(tenants.length > 0 && { tenants }) }),
    ...(level === undefined ? {} : { name: level }),
    ...(column.client && { client: column.client }),
    ...(isUsersCase && level === undefined
      ? { expect: base.expect }
      : dropExpectations(base, required, translated.lacks, contender)),
  };
  const unchecked = [
    ...listMissing(base, [portedCase], `the scenario was moved to ${name}`),
    ...listOmitted(source.cases, [base, portedCase]),
  ];
  // These fields apply only to the original system, so they are dropped.
  const { answer, compared, figures, workload, ...portable } = scenario;
  return {
    ...portable,
    question: findSharedQuestion(scenario, [contender]) ?? "",
    claims: [],
    topology,
    ...(portedWorkload && { workload: portedWorkload }),
    tenants,
    faults: translated.faults,
    duration: base.duration ?? scenario.duration,
    // The final reads must wait until this system has recovered.
    settle: computeSettleTime(scenario, [column.system]),
    cases: [addUnchecked(portedCase, unchecked)],
    ...extendForFailover(source, column),
  };
}

/** As in a comparison, only the unedited timeline of a demonstration is extended. */
function extendForFailover(source: Scenario, column: Column): Pick<Scenario, "extension"> {
  const edited = Object.keys(listEdits(source.file));
  const hasOwnTimes = edited.some((path) => /\b(faults|duration)\b/.test(path));
  if (!source.isDemonstration || hasOwnSetup(source) || hasOwnTimes) return {};
  const extended = extendLeaderFault(source, [column.system], { seed: source.seeds.first });
  if (extended === undefined) return {};
  const { faults, duration } = findBaseCase(extended.scenario);
  const translated = translateColumnFaults(source, faults!, column).faults;
  return { extension: { faults: translated, duration: duration!, note: extended.note } };
}

const moveAllCases = (scenario: Scenario, spec: string): Promise<Scenario> =>
  editScenario(scenario, {
    ...scenario.file!.edits,
    ...Object.fromEntries(scenario.cases.map((_, index) => [`cases.${index}.system`, spec])),
  });

/** Runs one entry of a file exactly as the whole file does. The case is named after its level. */
function selectFileCase(scenario: Scenario, chosen: Case, spec: string): Scenario {
  const { name: _, ...listed } = addUnchecked(chosen, listOmitted(scenario.cases, [chosen]));
  const [, level] = spec.split(/:(.*)/s);
  return selectCase({ ...scenario, omitted: [] }, { ...listed, ...(level && { name: level }) });
}

const unappliedSettings = {
  name: "the file's settings",
  cause: "modified-scenario",
  reason: "the file does not list this system",
} as const;

/** A run always checks the system's guarantees, so no expectation has to name them. */
function dropExpectations(
  { expect, system }: Case,
  required: Case["expect"],
  missingMachines: readonly string[],
  { unlisted }: Contender,
): Pick<Case, "expect" | "modified"> {
  const kept = new Set(required.map(({ property }) => property.name));
  const dropped = [
    ...expect
      .filter(({ property }) => !kept.has(property.name))
      .map((each) =>
        toDropped(each, `the scenario expects this of its own configuration of ${system.name}`),
      ),
    ...missingMachines.map((machine) => ({
      name: `faults on ${machine}`,
      cause: "nothing-to-check" as const,
      reason: "this system has no such machine",
    })),
    ...(unlisted?.lacksSettings ? [unappliedSettings] : []),
  ];
  return { expect: required, modified: { dropped } };
}
