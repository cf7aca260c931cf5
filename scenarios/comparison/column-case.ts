/** Prepares the scenario that a comparison runs, with one case for each column. */

import { getSystemDriver } from "../../properties/contracts/system-checks.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { omitUndefined } from "../../sim/parts/settings/omit-undefined.ts";
import { extendCapacityModel } from "../engine/case-demand.ts";
import { decideExpectation, getChange } from "../engine/overrides/expectation-rule.ts";
import { addUnchecked, listMissing, listOmitted } from "../engine/overrides/own-expectations.ts";
import { createUndecided } from "../engine/runner/evaluate/required-expectations.ts";
import { type PreparedCase, prepare } from "../engine/runner/prepare/prepare.ts";
import { derivePeakSettings } from "../engine/runner/prepare/previous-peak.ts";
import { hasRandomFaults } from "../engine/runner/prepare/random-faults.ts";
import {
  explainUnusedPreference,
  rejectUnusedPreference,
} from "../engine/runner/prepare/read-levels.ts";
import { type Case, type Scenario, withCaseSetup } from "../engine/scenario.ts";
import { computeSettleTime } from "../engine/settle-time.ts";
import type { Script } from "../engine/shrinking/script.ts";
import { servesRequests } from "../scenario-file/expect/case-expectations.ts";
import type { FileColumn } from "../scenario-file/system-case.ts";
import { adaptCall } from "../systems/registry/consistency-level.ts";
import { findBaseCase, listMovedRequirements, runsOwnLoad } from "./base-case.ts";
import { getClientLayout, moveRequests } from "./client-layout.ts";
import { type Column, translateColumnFaults } from "./column.ts";
import { type Contender, hasOwnLevel } from "./contenders.ts";
import type { TranslatedFaults } from "./fault-translation.ts";
import { createReplay, prepareSharedSetup, type SharedSetup } from "./shared-world.ts";

export interface ComparisonSetup extends SharedSetup {
  /** The requests that every column replays. Without them, each column draws its own, as in `run`. */
  readonly script?: Script;
  /** The length of one window of the timeline, in µs. */
  readonly window: number;
}

/**
 * A scenario file or a user's table defines a workload for every database. Another scenario's
 * workload is written for one of them, and may have batches or depend on its response times.
 */
export function needsReplay(scenario: Scenario, contenders: readonly Contender[]): boolean {
  const { column, table } = findBaseCase(scenario);
  return (
    !(column ?? table) || contenders.some(({ ownCase, deployment }) => !(ownCase ?? deployment))
  );
}

export interface ColumnCase {
  readonly name: string;
  readonly column: Column;
  readonly expect: Case["expect"];
  /** The machines that the faults name, and that the system does not have. */
  readonly lacks: readonly string[];
  /** Absent if the system cannot run the workload. */
  readonly case?: Case;
  readonly obstacle?: string;
}

/** @throws RangeError for a setting that the column cannot have */
export function prepareColumn(
  setup: ComparisonSetup,
  name: string,
  column: Column,
  expect: Case["expect"],
  seed: number,
): ColumnCase {
  const blocked = (obstacle: string) => ({ name, column, expect, lacks: [], obstacle });
  if (column.obstacle !== undefined) return blocked(column.obstacle);
  const { faults, lacks, randomCount } = listColumnFaults(setup, column, seed);
  const scenario = buildColumnScenario(setup, column, faults, expect);
  const { label: _, ...own } = scenario.cases[0]!;
  const {
    topology,
    workload,
    tenants = [],
    duration,
    settle,
    drain,
    readsBackWrites,
  } = withCaseSetup(scenario, own);
  const prepared: Case = {
    ...{ faults: scenario.faults, tenants, duration },
    ...omitUndefined({ workload, settle, drain, readsBackWrites }),
    ...{ ...own, topology, clientChanges: column.clientChanges },
    ...(hasRandomFaults(setup.scenario) && { guidedFaults: randomCount }),
    // A limit that is relative to another case refers to it by its name.
    name: (column.ownCase && own.name) ?? name,
    column: { ...own.column, name },
  };
  const validate = (each: Case) => {
    const options = { seed, changes: {}, roles: "initial", onlyValidates: true } as const;
    const [{ assembled }] = prepare({ ...scenario, cases: [each] }, options) as [PreparedCase];
    rejectUnusedPreference(scenario, explainUnusedPreference(assembled));
  };
  try {
    validate(prepared);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    // An error that also occurs without faults is one in the user's settings.
    validate({ ...prepared, faults: [] });
    return blocked(`a fault does not apply to it: ${error.message.replace(/\.$/, "")}`);
  }
  return { name, column, expect, lacks, case: prepared };
}

/** Each case has its own machines, clients and faults, so the scenario keeps none. */
export function combineColumns(
  { scenario }: SharedSetup,
  columns: readonly ColumnCase[],
): Scenario {
  const {
    workload,
    tenants,
    randomFaults,
    priorities,
    answer,
    lead,
    faultPeers,
    omitted,
    ...rest
  } = scenario;
  const { zones, withinZone, acrossZones } = scenario.topology;
  // The capacity answer is about one of the columns.
  const cases = columns.map((each) => extendCapacityModel(each.case!, { isHeadline: false }));
  const shown = lead?.metrics && { lead: { metrics: lead.metrics } };
  return { ...rest, ...shown, topology: { zones, withinZone, acrossZones }, faults: [], cases };
}

/** The column of a case replays the shared requests, which counts as another workload. */
export function listColumnExpectations(
  scenario: Scenario,
  contender: Contender,
  { ownCase, system, setup }: Column,
  hasOwnFaults: boolean,
): Case["expect"] {
  const { name } = contender;
  if (scenario.omitted?.some((each) => each.name === name)) return [];
  const { forOthers: file } = (scenario.cases[0]!.column ?? {}) as Partial<FileColumn>;
  if (!ownCase)
    return (
      file?.bindExpectations({ system, ...setup }, name) ?? listMovedRequirements(scenario, system)
    );
  const isOwnColumn = hasOwnFaults && hasOwnLevel(contender) && runsOwnLoad(scenario, ownCase);
  if (isOwnColumn && ownCase.column) return ownCase.expect;
  // Every column checks the guarantees of its system anyway.
  return ownCase.expect.filter((each) =>
    ["required", "applies"].includes(decideExpectation(each, isOwnColumn ? "workload" : "system")),
  );
}

/** Lets the verdict account for the expectations that no case of the comparison has. */
export function addUnappliedExpectations(
  scenario: Scenario,
  columns: readonly ColumnCase[],
): readonly ColumnCase[] {
  const base = findBaseCase(scenario);
  const sources = columns.map(({ column }) => column.ownCase ?? base);
  const applied = columns.map(({ column: { system }, expect }) => ({ system, expect }));
  const unchecked = [
    ...[...new Set(sources)].flatMap((each) =>
      listMissing(each, applied, "a comparison does not run the case exactly as written"),
    ),
    ...listOmitted(scenario.cases, [...sources, ...applied]),
  ];
  const hasExpectations = ({ name, expect }: ColumnCase) =>
    scenario.omitted?.find((each) => each.name === name)?.hasExpectations ??
    expect.some(({ property }) => property !== servesRequests);
  const undecided = columns
    .filter((each) => each.obstacle && hasExpectations(each))
    .map(({ name, obstacle }) =>
      createUndecided(
        { name: `the expectations for ${name}`, statement: "Every column can be checked." },
        `it was not compared, because ${obstacle}`,
      ),
    );
  const [first, ...others] = columns.filter((each) => each.case);
  const own = first && addUnchecked(first.case!, unchecked);
  return own
    ? [{ ...first, case: { ...own, expect: [...own.expect, ...undecided] } }, ...others]
    : [];
}

/** A system that a file lists resolves the file's faults itself, and maps the random ones itself. */
function listColumnFaults(
  { scenario, plannedFaults, randomFaults }: SharedSetup,
  column: Column,
  seed: number,
): TranslatedFaults & { readonly randomCount: number } {
  const { ownCase, system } = column;
  if (ownCase?.column === undefined) {
    const translated = translateColumnFaults(scenario, [...plannedFaults, ...randomFaults], column);
    const { length } = translateColumnFaults(scenario, randomFaults, column).faults;
    return { ...translated, randomCount: length };
  }
  const drawn = hasRandomFaults(scenario)
    ? prepareSharedSetup({ ...scenario, compared: { ...ownCase, system } }, seed).randomFaults
    : [];
  const faults = [...(ownCase.faults ?? plannedFaults), ...drawn];
  return { faults, lacks: [], randomCount: drawn.length };
}

function createColumnCase({ system, client = {}, layout, setup }: Column): Case {
  const { topology, workload, tenants } = layout;
  return { system, client, expect: [], topology, tenants, ...(workload && { workload }), ...setup };
}

function buildColumnScenario(
  setup: ComparisonSetup,
  column: Column,
  faults: readonly FaultSpec[],
  expect: Case["expect"],
): Scenario {
  if (setup.script !== undefined) {
    const replay = buildReplay(setup, { ...setup.script, faults }, column);
    // A run reports the faults without effect only if it knows that the user wrote them.
    const { modified } = setup.baseCase;
    const change = getChange(setup.baseCase);
    const marked = (modified?.faults || (modified && expect.some((each) => !each.isRequired))) && {
      modified: { change, ...(modified.faults && { faults: true as const }), dropped: [] },
    };
    return { ...replay, cases: [{ ...replay.cases[0]!, ...marked, expect }] };
  }
  const { randomFaults: _, priorities: __, ...scenario } = setup.scenario;
  const { ownCase, system } = column;
  const { duration = scenario.duration, modified } = ownCase?.column ? ownCase : setup.baseCase;
  const keepsSettleTime = ownCase !== undefined && setup.randomFaults.length === 0;
  return {
    ...scenario,
    ...(!keepsSettleTime && { settle: computeSettleTime(scenario, [system]) }),
    cases: [
      {
        ...(modified && { modified }),
        ...ownCase,
        ...createColumnCase(column),
        duration,
        faults,
        expect,
      },
    ],
  };
}

function buildReplay(
  { scenario, baseCase }: SharedSetup,
  script: Script,
  column: Column,
): Scenario {
  const columnCase = createColumnCase(column);
  // An implicit table is sized for the workload's declared peak rate, not for the recorded requests.
  const peaks = derivePeakSettings(scenario, columnCase, undefined);
  const system = Object.keys(peaks).length === 0 ? column.system : column.system.with(peaks);
  const driver = getSystemDriver(system);
  const moved = moveRequests(script, getClientLayout(scenario, baseCase), column.layout);
  const operations = moved.operations.map((operation) => ({
    ...operation,
    call: adaptCall(operation.call, column.level, driver),
  }));
  return createReplay(scenario, { ...columnCase, system }, { ...moved, operations });
}
