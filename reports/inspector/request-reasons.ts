/** Explains the result of a request from the history and the incidents. */

import { formatLevel } from "../../properties/outcome/operation-text.ts";
import { formatDemand } from "../../properties/outcome/throttling-text.ts";
import type { Incident } from "../../properties/results/incident.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import type { LimitKind } from "../../properties/results/table-facts.ts";
import { isStrong, isWeak, type Operation } from "../../sim/client/history.ts";
import { classifyFailure, mayWrite } from "../../sim/client/request-classes.ts";
import { classifyUnserved, type UnservedKind, unservedWords } from "../../sim/client/unserved.ts";
import { countOf, countText, instantText } from "../../sim/parts/text/number-text.ts";

const errorMeanings = new Map(
  Object.entries({
    "time-out": "the client got no response before its timeout",
    "no-answer": "the node that forwarded it got no response in time",
    "no-leader": "no leader could be found to serve it",
    "no-primary": "no primary could be found to serve it",
    "primary-stepped-down": "the primary stepped down before it could respond",
    "write-concern-timeout": "too few members acknowledged it in time for its write concern",
    "leader-changed": "the leader lost its leadership before it could respond",
    "too-few-replicas": "fewer replicas could be reached than the request needs",
    unavailable: "too few replicas were considered available to try it",
    "no-host-available": "the driver found no node that could serve it",
    "read-timeout": "too few replicas responded to the coordinator in time",
    "write-timeout": "too few replicas acknowledged it to the coordinator in time",
    "connection-reset": "its connection broke before a response arrived",
    "connection-refused": "no process was listening at the server",
    "connection-timeout": "no connection to the server could be opened in time",
    "connection-pool-timeout": "none of the client's connections became free in time",
  }),
);

/** These requests got no error. */
const meaningsByKind: Partial<Record<UnservedKind, string>> = {
  waiting: "the workload ended first",
  abandoned: "its client stopped",
};

const limitNames: Readonly<Record<LimitKind, string>> = {
  partition: "the throughput of one partition",
  provisioned: "the provisioned capacity",
  "previous-peak": "the on-demand capacity, set by the previous peak,",
  maximum: "the maximum on-demand throughput",
  quota: "the account's throughput quota",
  backlog: "the length of the update queue",
  fallback: "the rate that a router admits, while it cannot reach the admission server, on behalf",
};

const lossReasons: Readonly<Record<NonNullable<Incident["scope"]["loss"]>, string>> = {
  "rolled-back": "it was rolled back after a failover, because the new leader did not have it",
  missing: "the final data does not reflect it",
  "undone-deletes": "the deleted item came back",
  "lost-updates": "the final value of the counter lacks it",
  overwritten: "a concurrent write in another Region overwrote it",
  conflicts: "a concurrent write in another Region replaced it",
  "conditional-conflicts":
    "its condition held, but a concurrent write in another Region replaced it",
  unread: "the final reads did not return it, although a replica still has it",
  "lost-additions": "the final set lacks its element",
};

const lagTargets = { index: "the GSI", region: "the other Region", stream: "the stream consumer" };

export function describeResult(attempt: Operation): string {
  const failure = classifyFailure(attempt);
  if (failure === undefined)
    return attempt.outcome === "ok" ? "served" : "served (condition not met)";
  const kind = classifyUnserved(attempt)!;
  if (kind === "waiting" || kind === "abandoned") return unservedWords[kind];
  const reason = failure.reason === "time-out" ? "timeout" : failure.reason;
  const reasons = attempt.reasons === undefined ? "" : ` (${attempt.reasons.join(", ")})`;
  return `${unservedWords[kind]}: ${reason}${attempt.throttle ? ` on ${attempt.throttle.resource}` : reasons}`;
}

function explainLimit({ kind, cause }: Incident, { facts }: CaseResult): string[] {
  const throttling = facts.throttling?.[cause.limit ?? -1];
  if (throttling === undefined || kind === "lag") return [];
  const { limit, resource, access, capacity, laterCapacity, demand, hotKey, affects } = throttling;
  const units = (count: number) =>
    `${countText(Math.round(count))} ${access === "read" ? "RCU" : "WCU"}`;
  const name = `${resource.kind === "gsi" ? "GSI" : "table"} ${resource.name}${resource.region ? ` in ${resource.region}` : ""}`;
  const change =
    laterCapacity === undefined
      ? ""
      : ` at ${instantText(throttling.from)}, and ${units(laterCapacity)} at ${instantText(throttling.until)}`;
  return [
    `The limit was ${limitNames[limit]} of ${name}${capacity === undefined ? "" : `: ${units(capacity)}${change}`}.`,
    demand !== undefined &&
      limit !== "partition" &&
      `The demand on ${name} was ${formatDemand(demand, throttling)}.`,
    hotKey !== undefined &&
      `Most throttled attempts were for the key ${hotKey.key}${hotKey.demand === undefined ? "" : `, whose demand was ${formatDemand(hotKey.demand, throttling)}`}.`,
    affects === "back-pressure" &&
      "Writes to a table are throttled when its GSI cannot keep up (GSI back pressure).",
  ].filter((sentence) => sentence !== false);
}

function explainStaleRead(read: Operation, incidents: readonly Incident[]): string {
  const stale = "This read was stale: it missed a write that was acknowledged before it began.";
  const mechanism = incidents.find(({ kind }) => kind === "stale-reads")?.cause.mechanism;
  if (incidents.some(({ scope }) => scope.missesRolledBackWrites))
    return `${stale} A failover rolled that write back.`;
  if (isStrong(read))
    return mechanism === undefined
      ? `${stale} A read at the level “${formatLevel(read)}” is meant to return the latest write.`
      : `${stale} The level “${formatLevel(read)}” did not prevent this: ${mechanism}.`;
  if (read.range?.index !== undefined)
    return `${stale} An eventually consistent read of the index ${read.range.index} allows this, because a write does not wait for every replica of an index.`;
  if (read.consistency === "strong")
    return `${stale} In this configuration, even the strongest read is only eventually consistent.`;
  return isWeak(read)
    ? `${stale} In this configuration, the level “${formatLevel(read)}” does not guarantee the latest write, which some replicas receive after the acknowledgment.`
    : stale;
}

function explainFailure(attempts: readonly Operation[]): string[] {
  const last = attempts.at(-1)!;
  const failure = classifyFailure(last);
  const count = countOf(attempts.length, "attempt");
  if (failure === undefined)
    return attempts.length === 1
      ? []
      : [
          `This request was served after ${count}. The first ended as “${describeResult(attempts[0]!)}”.`,
        ];
  const kind = classifyUnserved(last)!;
  const verb = kind === "failed" ? kind : `was ${unservedWords[kind]}`;
  const meaning = meaningsByKind[kind] ?? errorMeanings.get(failure.reason);
  const conflict =
    failure.cause === "aborted" && last.reasons === undefined ? ", a conflict with other work" : "";
  const sentence = `This request ${verb} after ${count}${meaning ? `, because ${meaning}` : `, with ${failure.reason}${conflict}`}.`;
  if (!mayWrite(last)) return [sentence];
  const isUnknown = attempts.some(({ outcome }) => outcome !== "fail");
  return [
    sentence,
    isUnknown ? "The client cannot know whether it took effect." : "It had no effect.",
  ];
}

export function listReasons(
  attempts: readonly Operation[],
  incidents: readonly Incident[],
  result: CaseResult,
  {
    isStale = false,
    isRetryDenied = false,
    sources = [] as readonly Operation[],
    updates = [] as readonly string[],
  },
): string[] {
  const last = attempts.at(-1)!;
  const reasons = [
    ...result.properties
      .filter(({ name }) => incidents.some(({ scope }) => scope.check === name))
      .map((check) => `This request shows that "${getCheckLabel(check)}" fails: ${check.reason}.`),
    ...incidents.flatMap(({ scope: { loss } }) =>
      loss ? `This write was acknowledged and then lost: ${lossReasons[loss]}.` : [],
    ),
    ...(isStale ? [explainStaleRead(last, incidents)] : []),
    ...explainFailure(attempts),
    ...incidents.flatMap((incident) => explainLimit(incident, result)),
    ...incidents.flatMap(({ scope: { lag } }) =>
      lag
        ? `A write is acknowledged without waiting for ${lagTargets[lag.kind]}, which was lagging.`
        : [],
    ),
    ...updates,
  ];
  if (
    isStale &&
    sources.length === 1 &&
    sources[0]!.key === last.key &&
    sources[0]!.invoked < last.completed!
  )
    reasons.push(
      `It returned the value of a write sent at ${instantText(sources[0]!.invoked, 6)}.`,
    );
  if (isRetryDenied) reasons.push("The client stopped retrying because its retry quota was empty.");
  if (last.phase === "audit")
    reasons.push("This is a final read, sent after all faults had healed.");
  if (last.phase === "service") reasons.push("This is a preloaded item or the system's own write.");
  return reasons;
}
