/** Plans the animation of a lost write: the faults, the write, and the failover that followed it. */

import type { Operation } from "../../../../sim/client/history.ts";
import { createFaultStep, listActiveFaults } from "./fault-step.ts";
import { buildElectionSteps, findLeaderChange, narrowToGroups } from "./leader-change.ts";
import { buildRequestStep, describeLaterWrites, formatValue } from "./request-step.ts";
import {
  getOperationItem,
  type ObservedRun,
  type PlannedStep,
  type Storyline,
} from "./storyline.ts";

/** Returns undefined if the write's path is not in the trace. */
export function planLostWriteSteps(
  write: Operation,
  run: ObservedRun,
): Pick<Storyline, "steps" | "item"> | undefined {
  const request = buildRequestStep(write, run, { name: "write acknowledged" });
  if (request === undefined) return undefined;
  // An old leader may still acknowledge writes after its successor has started to serve.
  const change = findLeaderChange(
    narrowToGroups(run, [request]),
    (successors) => successors.find(({ from }) => from > write.invoked) ?? successors.at(-1),
  );
  const faults = new Set([...listActiveFaults(run, write.invoked), ...(change?.faults ?? [])]);
  const before = [
    ...[...faults].map((fault) => createFaultStep(fault, run)),
    request,
    ...(change === undefined ? [] : buildElectionSteps(run, change)),
  ];
  const from = Math.max(change?.successor.from ?? 0, ...before.map(({ until }) => until)) + 1;
  const leader =
    change && `${run.getMachine(change.successor.role)} has taken over as ${change.successor.as}. `;
  const loss: PlannedStep = {
    name: "write lost",
    text: `${leader ?? ""}${describeLoss(write)}${describeLaterWrites(write, from, run)}`,
    from,
    until: from + 1,
    messages: [],
    requests: [write.request],
    isWrong: true,
    isKey: true,
  };
  const item = getOperationItem(write);
  return { ...(item && { item }), steps: [...before, loss] };
}

function describeLoss({ kind, key, argument }: Operation): string {
  const end = "after all faults have healed";
  // A sum does not show which additions it lacks.
  if (kind === "update") return `Acknowledged updates of ${key} are missing ${end}.`;
  if (kind === "delete")
    return `The delete of ${key} was acknowledged, but the item exists ${end}.`;
  const subject = kind === "put" ? `The write of ${formatValue(argument)} to ${key}` : "The write";
  return `${subject} was acknowledged, but it is missing ${end}.`;
}
