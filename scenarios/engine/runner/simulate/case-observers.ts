/** Creates the observers that check, measure and record one case while it is simulated. */

import type { SystemChecks } from "../../../../properties/contracts/system-checks.ts";
import {
  getSystemChecks,
  getSystemDriver,
} from "../../../../properties/contracts/system-checks.ts";
import { recordCoverage } from "../../../../properties/coverage/coverage-recorder.ts";
import { watchForcedHealing } from "../../../../properties/recorders/forced-healing.ts";
import { recordHistory } from "../../../../properties/recorders/history-recorder.ts";
import { monitorInvariants } from "../../../../properties/recorders/invariant-monitor.ts";
import { recordLeadership } from "../../../../properties/recorders/leadership-recorder.ts";
import type { Completed, Invoked } from "../../../../sim/client/facts.ts";
import { type FaultSpec, getFaultEnd } from "../../../../sim/faults/schedule.ts";
import type { Observer, World } from "../../../../sim/kernel/observer.ts";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { Scratch } from "../../../../sim/kernel/scratch.ts";
import { getStepSelection } from "../../../../sim/kernel/subscription.ts";
import type { Stored } from "../../../../sim/kernel/system.ts";
import { at, us } from "../../../../sim/kernel/time.ts";
import { toItemKey } from "../../../../sim/parts/requests/item-key.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import type { Case } from "../../scenario.ts";
import { recordFaultBands } from "../evaluate/fault-bands.ts";
import { createSeparationTest } from "../evaluate/network-sides.ts";
import { selectInvariants } from "../evaluate/select-checks.ts";
import { recordTopologyFacts } from "../evaluate/topology-facts.ts";
import { recordUnsentRequests } from "../evaluate/unsent-requests.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { listSystemRoles } from "../prepare/system-roles.ts";
import { type RecordingOptions, startRecording } from "../record/case-recording.ts";
import { recordFingerprint } from "./case-fingerprint.ts";
export type CaseObservers = ReturnType<typeof observeCase>;

export function observeCase(
  { expect }: Case,
  assembled: Assembled,
  options: RecordingOptions & {
    readonly skipsMetrics?: boolean;
  } & Readonly<Record<"record" | "coverage" | "usage", boolean>>,
  getWorld: () => World,
) {
  const checks = getSystemChecks(assembled.system);
  const loadEnds = at(assembled.phases.loadEnds);
  const roles = listSystemRoles(assembled.deployment);
  const history = startHistory(assembled, options.scratch);
  const monitor = monitorInvariants(selectInvariants(assembled, expect));
  // Checks also need the recorders that contribute to the history's outage scopes.
  const recorders = (checks.recorders?.(loadEnds, findPermanentFaults(assembled)) ?? []).filter(
    (each) =>
      !options.skipsMetrics || each.feedsChecks || each.rolledBackRequests || each.findRegion,
  );
  const coverage = options.coverage ? recordCoverage(roles, checks.member) : undefined;
  const meter = options.usage ? checks.meter?.(loadEnds) : undefined;
  const report = options.record ? startRecording(assembled, recorders, options) : undefined;
  const unsent = recordUnsentRequests(assembled.clientGroups);
  const topology = recordTopologyFacts(assembled);
  const hashes = recordFingerprint();
  const areSeparated = createSeparationTest(assembled.schedule, assembled.deployment.machines);
  const leaders = recordLeadership(checks, roles, loadEnds, {
    areSeparated,
    ...(!options.skipsMetrics && locateRoles(assembled, checks)),
  });
  const faults = options.skipsMetrics ? undefined : recordFaultBands(assembled, getWorld);
  /** The time at which a role last reported each named event (mark). */
  const lastMarked = new Map<string, number>();
  const measuring = options.skipsMetrics ? [] : [topology, leaders];
  const all: readonly Observer[] = [
    monitor.observer,
    { onMark: (_from, name, now) => void lastMarked.set(name, now) },
    ...[history, unsent, ...measuring, hashes, faults, ...recorders, coverage, meter].flatMap(
      (each) => each?.observer ?? [],
    ),
    ...(assembled.lateTargets ? [assembled.lateTargets.observer] : []),
    ...(report?.observers ?? []),
  ];
  return {
    all,
    history,
    monitor,
    recorders,
    coverage,
    meter,
    report,
    hashes,
    unsent,
    topology,
    leaders,
    faults,
    lastMarked,
  };
}

/** Only a run with an outage needs the machines of its addresses. */
/** Copies what it needs, because the placements are released when the run starts. */
function locateRoles(
  { deployment: { placements }, clientGroups }: Assembled,
  checks: SystemChecks,
) {
  const machines = new Map<string, string>();
  for (const { address, machine } of placements) machines.set(address, machine);
  for (const { clients } of clientGroups)
    for (const { address, machine } of clients) machines.set(address, machine);
  const { watches = [] } = getStepSelection(checks.outageReasons && checks.status);
  const servers = placements.filter(({ role }) => watches.includes(role)).map((it) => it.machine);
  return { locate: (address: string) => machines.get(address), servers };
}

const listPermanentFaults = ({ origins, phases: { loadEnds } }: Assembled) =>
  [...(origins ?? [])]
    .filter(
      ([spec, { written }]) => getFaultEnd(spec) >= loadEnds && getFaultEnd(written) > loadEnds,
    )
    .map(([spec]) => spec)
    .filter(({ from }) => from < loadEnds);

function findPermanentFaults(assembled: Assembled) {
  const starts = listPermanentFaults(assembled).map(({ from }) => from);
  return starts.length > 0
    ? { from: Math.max(...starts), healedAt: assembled.phases.loadEnds }
    : undefined;
}

/** Starts a client history that already has the writes of the preloaded items. */
export function startHistory(assembled: Assembled, scratch?: Scratch) {
  const { system, deployment } = assembled;
  const permanent = findPermanentFaults(assembled);
  const checks = getSystemChecks(system);
  const restarts = new Map<string, number>();
  // A supervisor such as Patroni ends a kill by itself, which leaves nothing to heal.
  const isOver = (spec: FaultSpec) =>
    spec.kind === "kill" && spec.from <= (restarts.get(spec.machine) ?? -1);
  const needsHealing = permanent && watchForcedHealing(permanent);
  const history = recordHistory(
    checks.readCommits?.(),
    scratch,
    getSystemDriver(system),
    checks.sizeOf,
    needsHealing &&
      ((attempt) => needsHealing(attempt) && !listPermanentFaults(assembled).every(isOver)),
  );
  const onMachine: Observer["onMachine"] = (machine, change, now) => {
    if (change === "restart" && now < assembled.phases.loadEnds) restarts.set(machine, now);
  };
  if (permanent) Object.assign(history.observer, { onMachine });
  recordPreloadedItems(deployment.stored ?? [], history.observer);
  return history;
}

/**
 * Adds preloaded items to the history as completed puts, so that checkers can validate reads of
 * them.
 */
function recordPreloadedItems(stored: readonly Stored[], { onNote }: Observer): void {
  const begin = at(us(0));
  stored.forEach(({ key, sort, table, value, bytes, attributes }, index) => {
    // Number the puts from -2 downward. Client request IDs are never negative, and -1 is used for a
    // leader's own records.
    const request = (-2 - index) as RequestId;
    const item = toItemKey({ key, sort, table });
    const invoked: Invoked = {
      kind: "invoked",
      request: {
        kind: "put",
        request,
        ...item,
        value,
        condition: undefined,
        bytes,
        ...(attributes && { attributes }),
      },
      client: -1,
      attempt: 0,
      retryOf: undefined,
      phase: "service",
    };
    const completed: Completed = {
      kind: "completed",
      request,
      outcome: "ok",
      result: undefined,
      version: 1,
      units: 0,
      error: undefined,
    };
    onNote?.("before-the-run" as Address, invoked, begin);
    onNote?.("before-the-run" as Address, completed, begin);
  });
}
