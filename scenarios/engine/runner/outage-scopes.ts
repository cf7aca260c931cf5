/** Tells the outage measurement which clients were isolated and which partition holds each item. */

import type { LeadershipRecorder } from "../../../properties/facts/leadership.ts";
import { getSystemChecks, type Recorder } from "../../../properties/system-checks.ts";
import type { Operation, OutageScopes } from "../../../sim/client/history.ts";
import { isRecorded, type Workload } from "../../../sim/client/workload/workload.ts";
import type { World } from "../../../sim/kernel/observer.ts";
import { at, type SimTime } from "../../../sim/kernel/time.ts";
import type { Assembled } from "./assemble.ts";
import { listIsolatedSides } from "./network-sides.ts";

/** Must be called while `world` still has the states of its roles. */
export function createOutageScopes(
  { system, schedule, deployment, clientGroups, phases }: Assembled,
  world: World,
  recorders: readonly Recorder[],
  { precedesFailure }: LeadershipRecorder,
): OutageScopes {
  const clients = clientGroups.flatMap((group) => group.clients);
  const sides = listIsolatedSides(schedule, deployment.machines, clients, phases.loadEnds);
  const locate = getSystemChecks(system).locateItems?.(world);
  const rolledBack = recorders.flatMap((recorder) => recorder.rolledBackRequests?.() ?? []);
  const findIsolatedSide = ({ process, invoked, completed = at(phases.loadEnds) }: Operation) =>
    sides.find(
      ({ from, until, clients }) => invoked < until && completed >= from && clients.has(process),
    );
  return {
    loadEnds: Math.min(at(phases.loadEnds), world.now) as SimTime,
    ...(sides.length > 0 && { findIsolatedSide }),
    ...(locate && { findPartition: ({ key, item = { key } }) => locate(item) }),
    ...(rolledBack.length > 0 && { rolledBack: new Set(rolledBack), precedesFailure }),
    readsStartWrites: clientGroups.every(({ workload }) => readsOnlyToWrite(workload)),
  };
}

function readsOnlyToWrite(workload: Workload): boolean {
  if (isRecorded(workload))
    return workload.original !== undefined && readsOnlyToWrite(workload.original);
  const { increment, conditionalIncrement, addToSet, move, get, query, scan, transactGet } =
    workload.mix;
  const hasReadSteps = Boolean(increment || conditionalIncrement || addToSet || move);
  return hasReadSteps && !(get || query || scan || transactGet);
}
