/** One case of a scenario, run from start to end, judged, and recorded if asked. */

import { recordCoverage } from "../../../properties/coverage/coverage-recorder.ts";
import type { Measures } from "../../../properties/property.ts";
import { recordHistory } from "../../../properties/recorders/history-recorder.ts";
import { monitorInvariants } from "../../../properties/recorders/invariant-monitor.ts";
import { recordStatuses } from "../../../properties/recorders/status-recorder.ts";
import type { CaseRecording, CaseResult, Headings } from "../../../properties/result.ts";
import { stalenessCurves } from "../../../properties/staleness/curves.ts";
import { checksOf, driverOf } from "../../../properties/system-checks.ts";
import { turningPoints } from "../../../properties/turning-points.ts";
import { client } from "../../../sim/client/client.ts";
import type { LogicalRequest } from "../../../sim/client/client-state.ts";
import { InvariantViolation } from "../../../sim/kernel/assert.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { createSimulation, type Simulation } from "../../../sim/kernel/simulation.ts";
import { after, at, type Duration, ms, type SimTime } from "../../../sim/kernel/time.ts";
import type { Trace } from "../../../sim/kernel/trace/trace.ts";
import type { Case } from "../scenario.ts";
import { type Assembled, forgetBeginning } from "./assemble.ts";
import { bandsOf } from "./bands.ts";
import { type CaseFingerprint, recordFingerprint } from "./case-fingerprint.ts";
import { shownClientSettings } from "./client-settings.ts";
import { planFilm } from "./film/film.ts";
import { withConsumers } from "./film/with-consumers.ts";
import { invariantsFor } from "./invariants-for.ts";
import { type Judged, judge, judgeFinals } from "./judge.ts";
import { noteStored } from "./note-stored.ts";
import { numbersOf, ownNumbers } from "./numbers-of.ts";
import { collectEvidence } from "./run-evidence.ts";
import { selectChecks } from "./select-checks.ts";
import { sentenceOf } from "./sentence.ts";
import { systemRoles } from "./system-roles.ts";
import { watchAgain } from "./watch-again.ts";
import { closeUps } from "./windows.ts";
import { worldOf } from "./world-of.ts";

/**
 * Callers who wait long between their attempts still write when the final reads are over. A write takes a moment
 * to reach all replicas: a run does not end within it, or replicas would seem to differ.
 */

const step = ms(10);
const mostSteps = 100;

export function comeToRest(simulation: Simulation): void {
  if (!callersOf(simulation).some(({ waiting }) => [...waiting.values()].some(isOfLoad))) return;
  for (let steps = 0; steps < mostSteps; steps += 1) {
    simulation.runUntil(after(simulation.now, step));
    const asked = callersOf(simulation).flatMap(({ pending }) => [...pending.values()]);
    if (!asked.some(({ errand }) => isOfLoad(errand))) return;
  }
}

const callersOf = ({ world }: Simulation) => world.playing(client).map(({ state }) => state);

const isOfLoad = ({ phase }: LogicalRequest): boolean => phase === "load";

export interface CaseOptions {
  readonly seed: number;
  readonly mode: "fast" | "check";
  readonly record: boolean;
  /** Take down what is reached. */
  readonly coverage: boolean;
  /** Take down what is billed. */
  readonly usage: boolean;
  readonly hashStates?: boolean;
  readonly maxEvents: number | undefined;
  readonly scratch: Scratch | undefined;
  /** Nobody runs what was assembled a second time. */
  readonly onlyOnce?: true;
  /** Numbers of the scenario's cases that have been run, by their names in it. */
  readonly others: ReadonlyMap<string, Measures>;
  readonly onProgress: ((virtualTime: number, until: number, events: number) => void) | undefined;
}

export interface CaseRun {
  readonly recording: CaseRecording;
  readonly trace: Trace | undefined;
  readonly fingerprint: CaseFingerprint;
  /** Empty unless asked for. */
  readonly reached: readonly string[];
}

/** How often progress is told, in virtual time. */
const slices = 50;

export function runCase(
  chosen: Case,
  name: string,
  assembled: Assembled,
  options: CaseOptions,
): CaseRun {
  const { system, phases } = assembled;
  const checks = checksOf(system);
  const history = recordHistory(
    checks.readCommits?.(),
    options.scratch,
    driverOf(system),
    checks.sizeOf,
  );
  noteStored(assembled.deployment.stored ?? [], history.observer);
  const watch = monitorInvariants(invariantsFor(assembled, chosen.expect));
  const statuses = recordStatuses(system, assembled.deployment);
  const recorders = checks.recorders?.(at(phases.loadEnds) as SimTime) ?? [];
  const coverage = options.coverage
    ? recordCoverage(systemRoles(assembled.deployment), checks.member)
    : undefined;
  const meter = options.usage ? checks.meter?.(at(phases.loadEnds)) : undefined;
  const drawn = (options.record && checks.drawn?.(at(phases.loadEnds))) || [];
  const hashes = recordFingerprint();
  const lastMarked = new Map<string, number>();
  const simulation = createSimulation({
    seed: options.seed,
    ...worldOf(assembled),
    mode: options.mode,
    keepTrace: options.record,
    ...(options.scratch === undefined ? {} : { scratch: options.scratch }),
    observers: [
      watch.observer,
      { onMark: (_from, name, now) => void lastMarked.set(name, now) },
      history.observer,
      hashes.observer,
      ...recorders.flatMap(({ observer = [] }) => observer),
      ...(options.record ? [statuses.observer] : []),
      ...(coverage === undefined ? [] : [coverage.observer]),
      ...(meter === undefined ? [] : [meter.observer]),
      ...drawn.map(({ observer }) => observer),
    ],
    ...(options.maxEvents === undefined ? {} : { maxEvents: options.maxEvents }),
  });
  const stored = meter === undefined ? [] : (assembled.deployment.stored ?? []);
  if (options.onlyOnce === true && !options.record) forgetBeginning(assembled);
  const stopped = runPhases(simulation, assembled, options);
  const { world, marks: left } = simulation;
  const invariants = watch.findings(world);
  const outcome = { lastMarked, history: history.history(), world, marks: left };
  const { expect, guarantees, skipped } = selectChecks(chosen, assembled, outcome);
  const finals =
    stopped === undefined
      ? judgeFinals({ expect: [...expect, ...guarantees] }, outcome)
      : undefined;
  const own = ownNumbers(simulation, history, recorders);
  const usage = meter?.usage({
    history: history.history(),
    world,
    length: Math.min(phases.loadEnds, simulation.now),
    stored,
  });
  const fingerprint = hashes.finish(simulation, options.hashStates === true);
  // Nothing below reads states, and judging a long history needs the memory.
  simulation.forgetStates();
  const measures = numbersOf(simulation, assembled, history, own());
  const judged = judge(
    { ...chosen, expect },
    {
      ...outcome,
      guarantees,
      randomFaults: assembled.randomFaults,
      hasLocalVersions: checks.hasLocalVersions,
      invariants,
      ...(finals === undefined ? {} : { finals }),
      measures,
      others: options.others,
      stopped,
      cutShort: simulation.events > (options.maxEvents ?? Number.POSITIVE_INFINITY),
    },
  );
  const load = history.history().operations.filter(({ phase }) => phase === "load");
  const seen = history.history().operations.filter(({ phase }) => phase !== "audit");
  const curves = [
    ...stalenessCurves(seen),
    ...recorders.flatMap((recorder) => recorder.curves?.() ?? []),
  ];
  const result: CaseResult = {
    ...resultOf(
      name,
      assembled,
      { simulation, fingerprint: fingerprint.combined },
      measures,
      judged,
    ),
    evidence: collectEvidence(assembled, outcome.history, simulation.now, [
      ...skipped,
      ...(judged.skipped ?? []),
    ]),
    ...(curves.length === 0 ? {} : { staleness: curves }),
    ...(system.warnings === undefined ? {} : { warnings: system.warnings }),
  };
  const reached = coverage?.features() ?? [];
  const billed = usage === undefined ? {} : { usage };
  if (!options.record) {
    return {
      recording: { ...bare(result, assembled), ...billed },
      trace: undefined,
      fingerprint,
      reached,
    };
  }
  const [indexes] = recorders.flatMap((recorder) => recorder.indexes?.() ?? []);
  const ofSystem: Pick<CaseRecording, "consumers" | "tokens"> = Object.assign(
    {},
    ...drawn.map((recorder) => recorder.drawn()),
  );
  const was = statuses.statuses(simulation.now);
  const windows = closeUps(assembled, judged.properties, { ...statuses, statuses: was }, load);
  const film = planFilm(
    { trace: simulation.trace!, statuses: was, load, system },
    judged.properties,
    assembled,
  );
  watchAgain(assembled, options.seed, film === undefined ? windows : [...windows, film]);
  const turns = turningPoints(statuses.marks, checks.headline?.marks);
  // Faults may leave the chosen interval without any activity.
  const animation = film?.film();
  const recording: CaseRecording = {
    result,
    operations: history.history().operations,
    postures: was,
    windows: windows.map(({ recorder }) => recorder.window()),
    ...(animation !== undefined &&
      animation.roles.length > 0 && {
        film: withConsumers(animation, ofSystem.consumers, assembled),
      }),
    loadEnds: phases.loadEnds,
    ...(turns.length === 0 ? {} : { turningPoints: turns }),
    ...(indexes === undefined ? {} : { indexes }),
    ...ofSystem,
    ...(checks.headline && { headings: plain(checks.headline) }),
    ...billed,
  };
  return { recording, trace: simulation.trace, fingerprint, reached };
}

/** Recordings are plain data. */
const plain = ({ usual, names }: Headings): Headings => ({ usual, names });

/** The load, with its faults; then everything heals and rests; then the final reads. */
function runPhases(
  simulation: Simulation,
  { phases }: Assembled,
  { onProgress }: CaseOptions,
): InvariantViolation | undefined {
  const { loadEnds, end } = phases;
  try {
    for (let slice = 1; slice <= slices; slice += 1) {
      simulation.runUntil(at(Math.floor((loadEnds * slice) / slices) as Duration));
      onProgress?.(simulation.now, end, simulation.events);
    }
    simulation.endFaults();
    simulation.runUntil(at(end));
    comeToRest(simulation);
  } catch (error) {
    if (error instanceof InvariantViolation) return error;
    throw error;
  }
  return undefined;
}

function resultOf(
  name: string,
  { system, faults, phases, clientSettings }: Assembled,
  { simulation, fingerprint }: { readonly simulation: Simulation; readonly fingerprint: string },
  measures: Measures,
  judged: Judged,
): CaseResult {
  return {
    name,
    system: system.name,
    verdict: judged.verdict,
    sentence: sentenceOf(judged, measures, checksOf(system).headline),
    fingerprint,
    events: simulation.events,
    virtualTime: simulation.now,
    properties: judged.properties,
    measures,
    faults: bandsOf(faults, phases.loadEnds),
    settings: [...system.settings, ...shownClientSettings(system, clientSettings)],
  };
}

const bare = (result: CaseResult, { phases }: Assembled): CaseRecording => ({
  result,
  operations: [],
  postures: [],
  windows: [],
  loadEnds: phases.loadEnds,
});
