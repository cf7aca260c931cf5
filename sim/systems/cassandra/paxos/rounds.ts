/**
 * Helpers for one Paxos round: its participants, their responses and the state that they report.
 */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { majority } from "../../../parts/replication/quorum.ts";
import { satisfies } from "../../../parts/requests/condition.ts";
import {
  getDataCenter,
  getReplicas,
  getRequiredResponses,
  listPendingReplicas,
} from "../placement.ts";
import { itemValue } from "../rows.ts";
import { isDown, type NodeState, type PaxosCall } from "../state.ts";
import { noBallot } from "./ballots.ts";
import type { Proposal } from "./proposal.ts";

export function beginStage(paxos: PaxosCall, stage: PaxosCall["stage"]): void {
  paxos.stage = stage;
  paxos.responders = [];
}

/** Returns the voters, including pending replicas that are about to own the key. */
export function listVoters(state: NodeState, { key, serial }: PaxosCall): readonly Address[] {
  const currentReplicas = getReplicas(state, key);
  const all =
    state.ring === state.nextRing
      ? currentReplicas
      : [...currentReplicas, ...listPendingReplicas(state, key)];
  if (serial === "SERIAL") return all;
  const localDataCenter = getDataCenter(state, state.self);
  return all.filter((node) => getDataCenter(state, node) === localDataCenter);
}

/**
 * A round needs a majority of its voters. It also reads at a quorum of the replication factor, which
 * is larger if a data center has fewer nodes than its factor.
 */
export function countRequiredVotes(state: NodeState, { voters, serial }: PaxosCall): number {
  const [read] = getRequiredResponses(state, serial === "SERIAL" ? "QUORUM" : "LOCAL_QUORUM");
  return Math.max(majority(voters.length), read!.count);
}

export const listLiveVoters = (state: NodeState, { voters }: PaxosCall): readonly Address[] =>
  voters.filter((node) => !isDown(state, node));

/**
 * Returns true if the key has more than one pending replica. The old and new majorities then need
 * not overlap, so Paxos is unavailable until the change completes.
 */
export const hasMultiplePendingReplicas = (state: NodeState, key: string): boolean =>
  state.ring !== state.nextRing && listPendingReplicas(state, key).length > 1;

/**
 * Records a node's response and returns its call. Returns undefined if the call is in another stage
 * or the response is a duplicate.
 */
export function recordPaxosResponse(
  { paxos }: NodeState,
  call: number,
  stage: PaxosCall["stage"],
  from: Address,
): PaxosCall | undefined {
  const waiting = paxos.get(call);
  if (waiting?.stage !== stage || waiting.responders.includes(from)) return undefined;
  waiting.responders = [...waiting.responders, from];
  return waiting;
}

export const isPaxosV2 = ({ setup }: NodeState): boolean => setup.config.paxosVariant === "v2";

/**
 * Decides what follows a response to a proposal that has no majority yet. Once a replica may have
 * accepted the proposal, a later coordinator can complete it, so a retry is unsafe. Cassandra applies
 * that rule even to the empty proposal of a read or a false condition (`StorageProxy.proposePaxos`).
 */
export function classifyProposal(state: NodeState, paxos: PaxosCall): "wait" | "retry" | "unknown" {
  const { accepts, needed, contacted, responders, proposal, isForeignProposal } = paxos;
  const outstanding = contacted.length - responders.length;
  // Paxos v2 gives up at the first rejection (`PaxosPropose.canSucceed`).
  const isPreempted = isPaxosV2(state) && responders.length > accepts;
  if (!isPreempted && accepts + outstanding >= needed) return "wait";
  const isEmpty = proposal === undefined;
  if (isForeignProposal) return "retry";
  if (accepts > 0) return "unknown";
  if (outstanding === 0) return "retry";
  // Only for a write does v2 wait to learn whether every replica rejects it.
  return isEmpty && isPreempted ? "unknown" : "wait";
}

export const findLatestProposal = (
  proposals: readonly (Proposal | undefined)[],
): Proposal | undefined =>
  proposals.reduce((one, other) =>
    (other?.ballot ?? noBallot) > (one?.ballot ?? noBallot) ? other : one,
  );

export const isConditionMet = ({ request, row }: PaxosCall, at: LocalTime): boolean =>
  request.kind === "get" ||
  request.condition === undefined ||
  satisfies(request.condition, itemValue(row!, at));

/**
 * Returns true if a replica has promised a ballot to a write whose outcome is unknown. A promise's
 * `before` is the highest ballot that the replica had previously promised to a write.
 */
export const hasWriteInProgress = ({ promises }: PaxosCall): boolean => {
  // An empty proposal rules out earlier writes only if a majority has accepted it.
  const accepted = promises[0]?.accepted?.ballot ?? noBallot;
  const isChosen = promises.every((each) => each.accepted?.ballot === accepted);
  const settledBallot = Math.max(
    isChosen ? accepted : noBallot,
    ...promises.map(({ committed }) => committed?.ballot ?? noBallot),
  );
  return promises.some(({ before }) => before > settledBallot);
};
