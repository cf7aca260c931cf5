/** The wording of the reasons for an outage. Each is a phrase that can follow "3 s of". */

import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import type { OutageCause, OutageReason } from "../results/incident.ts";

export const unexplainedPhrase = "unexplained delay";

const noCandidate = "waiting for a standby that could take over";

const phrases: Readonly<Record<OutageReason, string>> = {
  detection: "failure detection",
  "lock-expiry": "waiting for the leader lock to expire",
  leaderless: "waiting for an election after the leader stepped down",
  "leader-away": "waiting for the leader to return",
  "all-down": "waiting for any replica to return",
  "no-majority": "waiting for a majority of the replicas",
  "empty-replicas": "waiting for a majority of replicas that have not lost their data",
  "lock-service": "waiting for the lock service",
  election: "election",
  yielding: "yielding to a server that had a longer log but did not take over",
  "standby-quorum": "waiting for enough standbys to compare their logs",
  recovery: "waiting for a replica to recover",
  lag: `${noCandidate} (replication lag exceeded maximum_lag_on_failover)`,
  "not-synchronous": `${noCandidate} (no synchronous standby was available)`,
  "never-promoted": "waiting for a replica that is allowed to take over",
  takeover: "taking over",
  handover: "handing over leadership",
  "write-quorum": "waiting for the write quorum",
  "synchronous-standby": "waiting for a synchronous standby",
  replication: "waiting for replication",
  disk: "waiting for the leader's disk",
  "replicas-down": "rejections because too few replicas were considered alive",
  "replicas-silent": "waiting for replicas that did not respond in time",
  "pending-timeout": "waiting for earlier writes to time out",
  contention: "contention between lightweight transactions on the same key",
  rollback: "writing to a leader whose writes were later rolled back",
  "client-isolation": "a network partition between the clients and the leader",
  retries: "reaching the new leader",
  unexplained: unexplainedPhrase,
};

export function describeReason({
  reason,
  machines = [],
  activity,
  hasArbiter,
}: OutageCause): string {
  if (machines.length === 0 || reason === "yielding") return activity ?? phrases[reason];
  const names = joinWithAnd(machines);
  const [standby, was] = machines.length > 1 ? ["standbys", "were"] : ["standby", "was"];
  if (reason === "synchronous-standby") return `waiting for the synchronous ${standby} ${names}`;
  if (reason === "not-synchronous")
    return `${noCandidate} (the synchronous ${standby} ${names} ${was} unavailable)`;
  const arbiter = hasArbiter ? ", and an arbiter stores no writes" : "";
  return `${phrases[reason]} (${names} ${was} unreachable${arbiter})`;
}

/** Names the same unreachable machines only beside the first of the listed reasons. */
export function omitRepeatedMachines(
  listed: readonly string[],
  causes: readonly OutageCause[] = [],
): readonly string[] {
  const named = new Set<string>();
  return listed.map((text) => {
    const cause = causes.find((each) => describeReason(each) === text);
    if (!cause?.machines?.length) return text;
    const key = cause.machines.join();
    if (named.has(key)) return describeReason({ ...cause, machines: [] });
    named.add(key);
    return text;
  });
}
