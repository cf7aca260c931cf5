/** Builds the scenario with one case that a column of a comparison runs. */

import { getSystemDriver } from "../../properties/contracts/system-checks.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { getChange } from "../engine/overrides/expectation-rule.ts";
import { derivePeakSettings } from "../engine/runner/prepare/previous-peak.ts";
import { hasRandomFaults } from "../engine/runner/prepare/random-faults.ts";
import type { Case, Scenario } from "../engine/scenario.ts";
import { computeSettleTime } from "../engine/settle-time.ts";
import type { Script } from "../engine/shrinking/script.ts";
import { adaptCall } from "../systems/registry/consistency-level.ts";
import { findBaseCase } from "./base-case.ts";
import { getClientLayout, moveRequests } from "./client-layout.ts";
import { type Column, translateColumnFaults } from "./column.ts";
import type { Contender } from "./contenders.ts";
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

/** A system that a file lists resolves the file's faults itself, and maps the random ones itself. */
export function listColumnFaults(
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

export function buildColumnScenario(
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
