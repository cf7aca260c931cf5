/**
 * The model checker's environment for one replication group: two clients, and the invariants
 * checked after each step. A call is one client operation. The memory is the environment's own
 * state, which is part of the searched state. `step.actor` is the index of the acting replica.
 */

import type {
  Environment,
  ExternalRequest,
  SearchStep,
  StepCheckResult,
} from "../../../../sim/kernel/search/environment.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { findLinearizabilityViolation } from "../../../checks/model-checker/call-linearizability.ts";
import { serializeCalls } from "../../../checks/model-checker/calls.ts";
import { createInterner } from "../../../checks/model-checker/interner.ts";
import { listNextRequests, updateCalls } from "../../../checks/model-checker/two-clients.ts";
import { sendsPromise } from "../groups/promise-messages.ts";
import { describeRecordAt, type GroupStep, groupInvariants } from "./group-invariants.ts";
import { createGroupMemory, type GroupMemory } from "./group-memory.ts";

/**
 * Creates an environment with `operations` alternating puts and strongly consistent gets. `askings`
 * lists the requests that clients may send next, and `check` checks one step.
 */
export function createGroupEnvironment(
  operations: number,
  replicaCount: number,
): Environment<GroupMemory> {
  const intern = createInterner<GroupMemory>(
    ({ calls, committed, promises: promisedBallots, served }) =>
      `${serializeCalls(calls)}|${committed}|${promisedBallots}|${served}`,
  );
  return {
    initial: intern(createGroupMemory(operations, replicaCount)),
    askings: (memory) => listNextForwardedRequests(memory, replicaCount),
    judge(before, step) {
      const { memory, wrong: violation } = checkStep(before, step, replicaCount);
      const hasChanged = memory !== undefined && memory !== before;
      return { memory: hasChanged ? intern(memory) : memory, wrong: violation };
    },
  };
}

function checkStep(
  memory: GroupMemory,
  step: SearchStep,
  replicaCount: number,
): StepCheckResult<GroupMemory> {
  const calls = updateCalls(memory.calls, findStartedCall(step), step.effects);
  // An undefined memory tells the search not to continue from this step.
  if (calls === undefined) return { memory: undefined, wrong: undefined };
  const state = step.stateOf(step.actor) as ReplicaState;
  const before = step.before as ReplicaState | undefined;
  const groupStep = { step, before, state, players: replicaCount, memory };
  const violation =
    findViolation(groupStep) ?? (calls === memory.calls ? undefined : checkLinearizability(calls));
  return { memory: updateMemory(groupStep, calls), wrong: violation };
}

/** Returns the index of the call that this step starts. `requestIndex` is -1 for an internal step. */
function findStartedCall({ requestIndex, event }: SearchStep): number | undefined {
  if (requestIndex < 0 || event?.kind !== "message") return undefined;
  const message = event.message as DynamoMessage;
  return message.kind === "forward" ? message.request.request : undefined;
}

function findViolation(groupStep: GroupStep): string | undefined {
  for (const { name, findViolation } of groupInvariants) {
    const violation = findViolation(groupStep);
    if (violation !== undefined) return `${name}: ${violation}`;
  }
  return undefined;
}

function checkLinearizability(calls: GroupMemory["calls"]): string | undefined {
  const violation = findLinearizabilityViolation(calls);
  return violation === undefined ? undefined : `linearizable: ${violation}`;
}

/** Returns the memory after a step, which is the same object if nothing changed. */
function updateMemory(
  { step, before, state, memory }: GroupStep,
  calls: GroupMemory["calls"],
): GroupMemory {
  // A leader can commit and hand over in the same step.
  const isServing =
    state.role === "leader" || (before?.role === "leader" && state.promised === before.promised);
  const maxServedPosition = isServing ? Math.max(memory.served, state.committed) : memory.served;
  const hasNewPromise =
    state.promised > memory.promises[step.actor]! &&
    step.effects.some((effect) => sendsPromise(state, effect));
  const promisedBallots = hasNewPromise
    ? memory.promises.map((ballot, replicaIndex) =>
        replicaIndex === step.actor ? state.promised : ballot,
      )
    : memory.promises;
  const committed =
    state.committed > memory.committed.length
      ? extendCommitted(memory.committed, state)
      : memory.committed;
  const isSame =
    calls === memory.calls &&
    maxServedPosition === memory.served &&
    promisedBallots === memory.promises &&
    committed === memory.committed;
  return isSame
    ? memory
    : { calls, served: maxServedPosition, promises: promisedBallots, committed };
}

function extendCommitted(committed: readonly string[], state: ReplicaState): readonly string[] {
  const all = [...committed];
  for (let lsn = committed.length + 1; lsn <= state.committed; lsn += 1) {
    all.push(describeRecordAt(state, lsn) ?? "a record compacted into a checkpoint");
  }
  return all;
}

/** Lists the clients' next requests, in the form in which a router forwards them. */
const listNextForwardedRequests = (
  { calls }: GroupMemory,
  replicaCount: number,
): readonly ExternalRequest[] =>
  listNextRequests(calls, replicaCount, (request): DynamoMessage => {
    return { kind: "forward", turn: request.request + 1, request };
  });
