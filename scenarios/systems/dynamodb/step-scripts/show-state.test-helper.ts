/** Read-only step-script commands: `state` and `leases`. */

import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { type Ballot, formatBallot, noBallot } from "../../../../sim/parts/replication/ballot.ts";
import { recordsBetween } from "../../../../sim/parts/replication/replicated-log.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import {
  findActor,
  findRunningActor,
  formatStageTime,
} from "../../../engine/step-scripts/command-arguments.test-helper.ts";
import {
  type Actor,
  printLine,
  type Stage,
} from "../../../engine/step-scripts/manual-kernel.test-helper.ts";

/**
 * `state a` or `state a b` prints each replica's role, ballot, items, log, and committed and
 * durable positions.
 */
export function showState(stage: Stage, names: readonly string[]): void {
  for (const name of names) {
    const actor = findActor(stage, name);
    if (actor.state === undefined) printLine(stage, `${name}  down`);
    else
      for (const line of formatState(getReplicaState(actor))) printLine(stage, `${name}  ${line}`);
  }
}

const getReplicaState = (actor: Actor): ReplicaState => actor.state as ReplicaState;

function formatState(state: ReplicaState): string[] {
  const { committed, durable, log } = state;
  const records = recordsBetween(log, log.first, log.last).map(formatRecord);
  const items = listSortedEntries(state.items).map(([key, { value }]) => `${key}=${value}`);
  return [
    `${formatRole(state)}; items: ${items.join(", ") || "none"}`,
    `log: ${records.join(", ") || "empty"}; committed ${committed}, on disk ${durable}`,
  ];
}

/**
 * Formats a replica's role. Examples: "leader of 1.a until 1950 ms", "follower of a, promised 1.a".
 * Ballot "1.a" is round 1, proposed by replica a.
 */
function formatRole({ role, promised, leader, leaseEnd }: ReplicaState): string {
  const ballot = formatBallot(promised);
  if (role === "leader") return `leader of ${ballot} until ${formatStageTime(leaseEnd)}`;
  if (role === "waiting" || role === "candidate") return `${role}, ballot ${ballot}`;
  return `${role}${leader === undefined ? "" : ` of ${leader}`}, promised ${ballot}`;
}

/** Example: "2 k=v1 (1.a)". A new leader's no-op record prints as "1 own (1.a)". */
function formatRecord({ lsn, ballot, key, value }: LogRecord): string {
  const content = key === "" ? "own" : `${key}=${value ?? "none"}`;
  return `${lsn} ${content} (${formatBallot(ballot)})`;
}

/** `leases b` prints the unexpired leases that the replica has granted. */
export function showLeases(stage: Stage, [name]: readonly string[]): void {
  const { grants } = getReplicaState(findRunningActor(stage, name));
  const unexpired = grants.filter(({ until }) => until > stage.now);
  for (const { ballot, until } of unexpired) {
    printLine(
      stage,
      `${name}  lease granted to ${formatLeaseHolder(ballot)} until ${formatStageTime(until)}`,
    );
  }
  if (unexpired.length === 0) printLine(stage, `${name}  no lease granted that still runs`);
}

const formatLeaseHolder = (ballot: Ballot): string =>
  ballot === noBallot ? "whom it may have been" : formatBallot(ballot);
