/** One attempt to catch a bug: runs a scenario with one seed until the check that must catch it breaks. */

import { recordCoverage } from "../../../properties/coverage/coverage-recorder.ts";
import type { Finding, Property } from "../../../properties/property.ts";
import { recordHistory } from "../../../properties/recorders/history-recorder.ts";
import { monitorInvariants } from "../../../properties/recorders/invariant-monitor.ts";
import { checksOf, driverOf, type Recorder } from "../../../properties/system-checks.ts";
import { InvariantViolation } from "../../../sim/kernel/assert.ts";
import { createSimulation, type Simulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration, type SimTime, seconds } from "../../../sim/kernel/time.ts";
import { invariantsFor } from "../runner/invariants-for.ts";
import { noteStored } from "../runner/note-stored.ts";
import { numbersOf, ownNumbers } from "../runner/numbers-of.ts";
import { type Prepared, prepare } from "../runner/prepare.ts";
import { systemRoles } from "../runner/system-roles.ts";
import { worldOf } from "../runner/world-of.ts";
import type { Scenario } from "../scenario.ts";

/** What one run showed, and what it cost. */
export interface BugRun {
  /** Whether the check that must catch the bug broke. */
  readonly caught: boolean;
  /** Every check that broke, that one or others. */
  readonly broken: readonly string[];
  readonly events: number;
  /** When that check broke, µs; undefined: it did not, or nobody knows. */
  readonly at: number | undefined;
  /** Coverage points that the run reached; empty unless asked for. */
  readonly reached: readonly string[];
}

/**
 * Runs the first case of a scenario with one seed, until the check named `caughtBy` breaks or the load
 * ends. Invariants that the case expects to break are left out.
 */
export function runReproduction(
  scenario: Scenario,
  caughtBy: string,
  seed: number,
  { coverage = false }: { readonly coverage?: boolean } = {},
): BugRun {
  const { assembled, chosen } = prepare(scenario, { seed, changes: {} })[0]!;
  // Invariants watch every step; any other check is judged when the run is over.
  const last = chosen.expect
    .map(({ property }) => property)
    .find(({ name, kind }) => name === caughtBy && kind !== "invariant");
  const checks = checksOf(assembled.system);
  const history = recordHistory(
    checks.readCommits?.(),
    undefined,
    driverOf(assembled.system),
    checks.sizeOf,
  );
  noteStored(assembled.deployment.stored ?? [], history.observer);
  const loadEnds = at(assembled.phases.loadEnds) as SimTime;
  const recorders = last?.kind === "figure" ? (checks.recorders?.(loadEnds) ?? []) : [];
  const watched = invariantsFor(assembled).filter(
    ({ name }) => chosen.breaksInvariants?.[name] === undefined,
  );
  const watch = monitorInvariants(watched);
  const reached = coverage
    ? recordCoverage(systemRoles(assembled.deployment), checks.member)
    : undefined;
  const simulation = createSimulation({
    seed,
    ...worldOf(assembled),
    mode: "fast",
    observers: [
      watch.observer,
      history.observer,
      ...recorders.flatMap(({ observer = [] }) => observer),
      ...(reached === undefined ? [] : [reached.observer]),
    ],
  });
  const broken: { readonly name: string; readonly at: number | undefined }[] = [];
  try {
    runUntilBroken(simulation, assembled, () => watch.broken && last === undefined);
    if (last?.kind === "history" && last.needsAudit) simulation.runUntil(at(assembled.phases.end));
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
    broken.push({ name: "assertions", at: error.where?.time });
  }
  for (const { invariant, finding } of watch.findings(simulation.world)) {
    if (finding.verdict === "broken") broken.push({ name: invariant.name, at: finding.at });
  }
  const found = last && foundBy(last, simulation, history, assembled, recorders);
  if (found?.verdict === "broken") broken.push({ name: last!.name, at: found.at });
  const named = broken.find(({ name }) => name === caughtBy);
  return {
    caught: named !== undefined,
    broken: broken.map(({ name }) => name),
    events: simulation.events,
    at: named?.at,
    reached: reached?.features() ?? [],
  };
}

/** The load with its faults, or as much of it as is needed; then a second without faults. */
function runUntilBroken(
  simulation: Simulation,
  { phases }: Prepared["assembled"],
  isEnough: () => boolean,
): void {
  for (let second = 1; seconds(second) <= phases.loadEnds; second += 1) {
    simulation.runUntil(at(seconds(second)));
    if (isEnough()) break;
  }
  simulation.endFaults();
  simulation.runUntil(at((simulation.now + seconds(1)) as Duration));
}

function foundBy(
  property: Property,
  simulation: Simulation,
  history: ReturnType<typeof recordHistory>,
  assembled: Prepared["assembled"],
  recorders: readonly Recorder[],
): Finding {
  switch (property.kind) {
    case "history":
      return property.judge(history.history());
    case "final":
      return property.judge(simulation.world, simulation.marks);
    case "figure":
      return property.judge(
        numbersOf(simulation, assembled, history, ownNumbers(simulation, history, recorders)()),
        new Map(),
      );
    default:
      throw new RangeError(
        `a bug search cannot judge ${property.name}: expected an invariant, or a check of a history, a figure or the end of a run`,
      );
  }
}
