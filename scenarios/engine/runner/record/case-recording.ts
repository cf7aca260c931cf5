/** Records the data that a report needs in addition to the result of a case. */

import { recordStatements } from "../../../../properties/conflict-examples/statement-recorder.ts";
import { listTransactionExamples } from "../../../../properties/conflict-examples/transaction-examples.ts";
import { findVersionExample } from "../../../../properties/conflict-examples/version-example.ts";
import { getSystemChecks, type Recorder } from "../../../../properties/contracts/system-checks.ts";
import { listWorkloadOperations } from "../../../../properties/metrics/workload-operations.ts";
import { recordStatuses } from "../../../../properties/recorders/status-recorder.ts";
import type { NetworkSide } from "../../../../properties/results/client-impact.ts";
import type { Examples, VersionExample } from "../../../../properties/results/example-data.ts";
import { summarizeLags } from "../../../../properties/results/lag-distribution.ts";
import type {
  CaseRecording,
  CaseResult,
  Headings,
  PropertyResult,
} from "../../../../properties/results/run-result.ts";
import { findTurningPoints } from "../../../../properties/results/turning-points.ts";
import type { History, Operation } from "../../../../sim/client/history.ts";
import { findGroupIndex } from "../../../../sim/faults/link.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import type { Scratch } from "../../../../sim/kernel/scratch.ts";
import type { Simulation } from "../../../../sim/kernel/simulation.ts";
import { listenPerInstance } from "../../../../sim/kernel/subscription.ts";
import { at } from "../../../../sim/kernel/time.ts";
import type { Placement } from "../../../../sim/kernel/topology.ts";
import { planCaseAnimations } from "../animation/case-animations.ts";
import { withConsumers } from "../animation/stream-consumers.ts";
import { collectClientImpact } from "../evaluate/client-impact.ts";
import type { Assembled } from "../prepare/assemble.ts";
import type { Ending } from "../simulate/run-ending.ts";
import { chooseCloseUps } from "./close-ups.ts";
import { type MessageTags, tagMessages } from "./message-tags.ts";
import { extractRequestPaths } from "./request-paths.ts";
import { rerunWithObservers } from "./rerun.ts";

export interface FinishedCase
  extends Required<Pick<CaseRecording, "incidentRequests" | "relatedWrites">> {
  readonly result: CaseResult;
  readonly history: History;
  readonly simulation: Simulation;
  readonly ending: Ending;
  /** The only incident to animate. */
  readonly incident?: string | undefined;
  readonly sides: readonly NetworkSide[];
  readonly staleAges: Parameters<typeof summarizeLags>[1];
}

export interface RecordingOptions {
  readonly seed: number;
  readonly scratch: Scratch | undefined;
}

/** @param recorders the system's recorders, which every run has */
export function startRecording(
  assembled: Assembled,
  recorders: readonly Recorder[],
  { seed, scratch }: RecordingOptions,
) {
  const { system, phases } = assembled;
  const checks = getSystemChecks(system);
  const placements = [...assembled.placements];
  const statuses = recordStatuses(system, assembled.deployment);
  const chartRecorders = checks.drawn?.(at(phases.loadEnds)) ?? [];
  const examples = recordExamples(assembled);
  const tags = tagMessages(scratch);
  const observers = [
    tags.observer,
    statuses.observer,
    ...chartRecorders.map(({ observer }) => observer),
    ...(examples?.observers ?? []),
    watchNewReplicas(assembled, placements),
  ];

  function finish(finished: FinishedCase): CaseRecording {
    const { result, history, simulation, staleAges, sides } = finished;
    const { operations } = history;
    const [indexes] = recorders.flatMap((recorder) => recorder.indexes?.() ?? []);
    const systemCharts: Pick<CaseRecording, "consumers" | "tokens" | "demand"> = Object.assign(
      {},
      ...chartRecorders.map((recorder) => recorder.drawn()),
    );

    const lags = recorders.flatMap((recorder) => recorder.lags?.() ?? []);
    const propagatesWrites = lags.some(({ kind }) => kind === "index" || kind === "region");
    const load = listWorkloadOperations(operations);
    const animations = recordAnimations(assembled, finished, {
      seed,
      placements,
      load,
      statuses: statuses.statuses(simulation.now, "all"),
      propagatesWrites,
      tags,
    });
    // Faults may leave the chosen interval without any activity.
    const films = animations.flatMap(({ id, film }) =>
      film.roles.length > 0
        ? { id, film: withConsumers(film, systemCharts.consumers, assembled) }
        : [],
    );
    const turningPoints = findTurningPoints(statuses.marks, checks.headline?.marks);
    const recording: CaseRecording = {
      result,
      operations,
      postures: statuses.statuses(simulation.now),
      windows: chooseCloseUps(assembled, result.properties, statuses.marks, load),
      ...(films[0] && { film: films[0].film }),
      films: Object.fromEntries(films.flatMap(({ id, film }) => (id ? [[id, film]] : []))),
      loadEnds: phases.loadEnds,
      ...(turningPoints.length === 0 ? {} : { turningPoints }),
      ...(indexes === undefined ? {} : { indexes }),
      impact: collectClientImpact(sides, history, result, finished.incidentRequests),
      incidentRequests: finished.incidentRequests,
      relatedWrites: finished.relatedWrites,
      lags: [...lags, ...summarizeLags({ kind: "stale" }, staleAges)],
      ...systemCharts,
      ...(examples && { examples: examples.examples(history, result.properties) }),
      ...(checks.headline && { headings: toPlainHeadings(checks.headline) }),
    };
    return { ...recording, paths: extractRequestPaths(recording, assembled, simulation, tags) };
  }
  return { observers, stop: () => statuses.stop?.(), finish };
}

/** Adds the replicas that are created during the run to `placements`. */
function watchNewReplicas({ system }: Assembled, placements: Placement[]): Observer {
  const role = getSystemChecks(system).member?.role;
  if (role === undefined) return {};
  const known = new Set(placements.map(({ address }) => address));
  const onStep = listenPerInstance(({ actor: { address, machine, state } }) => {
    if (!known.has(address))
      placements.push({ address, machine, role, setup: (state as Placement).setup });
    known.add(address);
    return [];
  });
  return { watches: [role], onStep };
}

interface AnimationInputs {
  readonly seed: number;
  readonly placements: readonly Placement[];
  readonly load: readonly Operation[];
  readonly statuses: CaseRecording["postures"];
  readonly propagatesWrites: boolean;
  readonly tags: MessageTags;
}

/** Chooses the animations, and records them in one replay. */
function recordAnimations(
  assembled: Assembled,
  { result, relatedWrites, incident, simulation, ending }: FinishedCase,
  { seed, placements, load, statuses, propagatesWrites, tags }: AnimationInputs,
) {
  const run = {
    trace: simulation.trace!,
    tags,
    statuses,
    load,
    system: assembled.system,
    propagatesWrites,
  };
  const deployed = { ...assembled, placements };
  const plans = planCaseAnimations(run, { result, relatedWrites }, deployed, incident);
  if (plans.length > 0) rerunWithObservers(assembled, seed, plans, ending);
  return plans.map(({ id, film }) => ({ id, film: film() }));
}

/** Copies only the data fields, because recordings must be plain data. */
const toPlainHeadings = ({ usual = [], names = {} }: Partial<Headings>): Headings => ({
  usual,
  names,
});

// Records the examples of conflicting requests that a report can open with.

interface ExampleRecorder {
  readonly observers: readonly Observer[];
  examples(history: History, checks: readonly PropertyResult[]): Examples;
}

function recordExamples(assembled: Assembled): ExampleRecorder {
  const statements = recordStatements();
  const details = getSystemChecks(assembled.system).recordVersions?.(at(assembled.phases.loadEnds));
  return {
    observers: [statements.observer, ...(details === undefined ? [] : [details.observer])],
    examples(history, checks) {
      const failed = checks.filter(({ verdict }) => verdict === "broken");
      const versions = findVersionExample(history, {
        suspects: new Set(failed.flatMap(({ operations }) => operations)),
        details,
        findPartition: createPartitionFinder(assembled),
      });
      const transactions = listTransactionExamples(history, statements.log);
      return { transactions, ...(versions && { versions }) };
    },
  };
}

function createPartitionFinder({ schedule, placements, deployment, phases }: Assembled) {
  const cuts = schedule.filter((fault) => fault.kind === "cut");
  const machines = new Map(deployment.machines.map((machine) => [machine.name, machine]));
  const hosts = new Map<string, string>(placements.map((each) => [each.address, each.machine]));
  return (writes: VersionExample["writes"]): VersionExample["partition"] => {
    for (const { groups, from, until: end } of cuts) {
      const until = Math.min(end, phases.loadEnds);
      const [one, other] = writes.map(({ client, sent }) => {
        const machine = machines.get(hosts.get(client) ?? "");
        return machine === undefined || sent < from || sent >= until
          ? -1
          : findGroupIndex({ machine: machine.name, zone: machine.zone }, groups);
      });
      if (one !== other && one !== -1 && other !== -1) return { from, until };
    }
    return undefined;
  };
}
