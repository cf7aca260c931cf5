/** Plans the animation of an incident, which follows its first example. Times are in µs. */

import type { Incident } from "../../../../properties/results/incident.ts";
import type { CaseRecording, PropertyResult } from "../../../../properties/results/run-result.ts";
import { precedes } from "../../../../sim/client/event-order.ts";
import { isWrite, type Operation } from "../../../../sim/client/history.ts";
import { lengthText } from "../../../../sim/parts/text/number-text.ts";
import { planLeaderChange } from "./failover-storyline.ts";
import { createFaultStep } from "./fault-step.ts";
import { buildElectionSteps, findLeaderChange, narrowToGroups } from "./leader-change.ts";
import { planLostWriteSteps } from "./lost-write-storyline.ts";
import {
  describeMissedWrite,
  describeOperationKind,
  describeUnknownOutcome,
  formatError,
} from "./request-step.ts";
import { findMissedWrite, planRequests } from "./routine-storyline.ts";
import { getOperationItem, type ObservedRun, type Storyline, targetsItem } from "./storyline.ts";
import {
  buildContextSteps,
  planInvariantStoryline,
  planViolationStoryline,
} from "./violation-storyline.ts";

export interface AnimationSubject {
  readonly incident: Incident;
  readonly label: string;
  readonly cause?: string;
  readonly relatedWrites?: CaseRecording["relatedWrites"];
}

export function planIncidentStoryline(
  run: ObservedRun,
  properties: readonly PropertyResult[],
  { incident, relatedWrites, label, cause }: AnimationSubject,
): Storyline | undefined {
  const { kind, scope, from, until } = incident;
  const find = (id: number | undefined) => run.load.find(({ request }) => request === id);
  const examples = incident.examples.flatMap((id) => find(id) ?? []);
  // The write of a delayed read-modify-write can be sent after the incident.
  const example = examples.find(({ invoked }) => invoked <= until) ?? examples[0];
  const checks = properties.filter(({ name }) => name === scope.check);
  // A failover does not end the outage of the minority side.
  if (kind === "outage" && scope.side === undefined) {
    const change = findLeaderChange(
      run,
      (all) =>
        all.findLast((each) => each.from > from && each.from <= until) ??
        all.find((each) => each.from > until),
    );
    // The last affected request may precede the takeover, if the failover was under way.
    const end = until + (incident.outage?.phases?.remaining ?? 0);
    if (change && Math.min(change.successor.from, change.former?.until ?? end + 1) <= end) {
      const storyline = planLeaderChange(run, change, examples.concat(run.load), label);
      // A leader that only returns after the workload leaves nothing to show but the fault.
      if (storyline.steps.some((step) => step.until >= from)) return storyline;
    }
  }
  if (kind === "violation")
    return planInvariantStoryline(run, checks[0], label) ?? planViolationStoryline(run, checks);
  if (example === undefined) return planViolationStoryline(run, checks);
  if (kind === "lag") return planLag(run, example, incident, label);
  const isUnexpected = checks.some(({ expected }) => expected === "holds");
  if (kind === "stale-reads") {
    const missed =
      find(relatedWrites?.missed[example.request]) ?? findMissedWrite(example, run.load);
    const storyline = planStaleRead(run, example, missed, isUnexpected);
    const loss = scope.missesRolledBackWrites && missed && planLostWriteSteps(missed, run);
    const read = storyline?.steps.find(({ isKey }) => isKey);
    if (!storyline || !loss || !read) return storyline;
    const text = `${read.text} The failover rolls that write back.`;
    const steps = [...loss.steps.map(({ isKey: _, ...step }) => step), { ...read, text }];
    return { ...storyline, title: "How a read missed a write that was rolled back", steps };
  }
  if (kind !== "loss") return planFailure(run, example, kind === "throttling" ? cause : undefined);
  const loss = planLoss(run, example, find(relatedWrites?.replacedBy[example.request]), incident);
  return loss && isUnexpected ? { ...loss, about: "violation" } : loss;
}

function planStaleRead(
  run: ObservedRun,
  read: Operation,
  missed: Operation | undefined,
  isWrong: boolean,
) {
  const storyline = planRequests(run, {
    about: isWrong ? "violation" : "old value",
    title: "How a read missed an acknowledged write",
    operations: missed ? [missed, read] : [read],
    subject: read,
    caption: {
      name: "stale read",
      text: describeMissedWrite(read, missed),
      ...(isWrong && { isWrong }),
    },
  });
  if (storyline === undefined || !isWrong) return storyline;
  const requests = storyline.steps.filter((step) => step.requests.length > 0);
  return {
    ...storyline,
    steps: [...buildContextSteps(narrowToGroups(run, requests), read), ...requests],
  };
}

/** Shows the request after an earlier one for the same item that succeeded. */
function planFailure(run: ObservedRun, subject: Operation, cause?: string): Storyline | undefined {
  const isSameItem = targetsItem(getOperationItem(subject));
  const success = run.load.findLast(
    (each) =>
      precedes(each, subject) &&
      each.outcome === "ok" &&
      each.kind === subject.kind &&
      isSameItem(each),
  );
  const result = {
    ok: "is delayed",
    info: describeUnknownOutcome(subject),
    fail: `is rejected: ${formatError(subject)}`,
  };
  const text = cause ? ` Throttled: ${cause}.` : describeWait(run, subject);
  const title = `${subject.outcome === "ok" && !text ? "How" : "Why"} ${describeOperationKind(subject)} ${result[subject.outcome]}`;
  const storyline = planRequests(run, {
    about: "refusal",
    title,
    operations: success ? [success, subject] : [subject],
    subject,
    caption: { text },
  });
  return storyline && !cause && isWrite(subject)
    ? { ...storyline, blockedWrite: subject }
    : storyline;
}

function describeWait(
  { faults, isCauseOpen }: ObservedRun,
  { invoked, completed, outcome }: Operation,
): string {
  return faults
    .filter(
      ({ until }) => !isCauseOpen && outcome === "ok" && until > invoked && until <= completed!,
    )
    .map(
      ({ name, label = name, until }) =>
        ` The ${label} ends after the request has waited ${lengthText(until - invoked)}, and the request completes ${lengthText(completed! - until)} later.`,
    )
    .join("");
}

/** Without a fault, an update is awaited for this long. */
const usualRegionLag = 3_000_000;

function planLoss(
  run: ObservedRun,
  lost: Operation,
  replacement: Operation | undefined,
  { scope }: Incident,
): Storyline | undefined {
  const about = "expected violation";
  const isRemote = (each: Operation): boolean =>
    each.item?.key === lost.item?.key &&
    each.item?.sort === lost.item?.sort &&
    each.item?.table !== lost.item?.table;
  const rival =
    replacement ??
    run.load.find(
      (each) =>
        each.invoked > lost.invoked && each.outcome === "ok" && isWrite(each) && isRemote(each),
    );
  // A write that lost to a TTL delete is not missing, and has no rival request to show.
  if (rival === undefined && scope.loss === "conflicts") return undefined;
  if (rival === undefined || scope.loss === "rolled-back" || scope.loss === "missing") {
    const steps = planLostWriteSteps(lost, run);
    return steps && { about, title: "How an acknowledged write was lost", ...steps };
  }
  const writes = [lost, rival];
  const selection = { about, operations: writes, subject: rival } as const;
  if (!isRemote(rival)) {
    const caption = {
      text: " It replaces the other write, which is lost.",
      isWrong: true,
    } as const;
    return planRequests(run, { ...selection, title: "How one write overwrote another", caption });
  }
  const storyline = planRequests(run, {
    ...selection,
    title: "How writes in two Regions conflicted",
  });
  const sentAt = Math.max(lost.invoked, rival.invoked);
  const faults = run.allFaults.filter(({ from }) => from < sentAt + usualRegionLag);
  const until = Math.max(sentAt, ...faults.map((fault) => fault.until)) + usualRegionLag;
  return storyline && { ...storyline, propagation: { writes, until, isKey: true } };
}

/** The destination's group is known only after recording, so this many elections are planned. */
const maxElections = 8;

function planLag(run: ObservedRun, write: Operation, incident: Incident, label: string) {
  const { lag } = incident.scope;
  const target = { index: "the GSI", region: "another Region", stream: "the stream's consumer" };
  const title = `How a write was delayed on its way to ${target[lag!.kind]}`;
  const storyline = planRequests(run, {
    about: "old value",
    title,
    operations: [write],
    subject: write,
    caption: { text: ` ${label} in this period.` },
  });
  if (storyline === undefined) return undefined;
  const until = (write.completed ?? write.invoked) + lag!.max;
  const isMeanwhile = ({ from }: { from: number }) => from > write.invoked && from < until;
  const faults = run.faults.filter(isMeanwhile).map((each) => createFaultStep(each, run));
  const elections = Array.from({ length: maxElections }, (_, index) =>
    findLeaderChange(run, (all) => all.filter(isMeanwhile)[index]),
  ).flatMap((change) => (change ? buildElectionSteps(run, change) : []));
  // The items of a transaction or batch propagate separately, so one of them is followed.
  const part = write.parts?.find(isWrite);
  const writes = [{ ...write, ...part } as Operation];
  const propagation = { writes, until, destination: lag!.name, isKey: true } as const;
  const steps = [...storyline.steps, ...faults, ...elections];
  if (lag!.kind !== "stream")
    return { ...storyline, ...(part && { item: part.item }), steps, propagation };
  // Stream records are not traced, but each step shows the consumer's backlog.
  const at = Math.min(write.invoked + lag!.max, incident.until);
  const backlog = { name: "consumer lags", text: `${label}.`, messages: [], requests: [] };
  return { ...storyline, steps: [...steps, { ...backlog, from: at, until: at + 1 }] };
}
