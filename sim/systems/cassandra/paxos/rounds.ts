/** A round of a lightweight transaction: who takes part in it, who has answered, and what they know. */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { satisfies } from "../../../parts/condition.ts";
import { dataCentreOf, heirsOf, replicasOf } from "../placement.ts";
import { itemValue } from "../rows.ts";
import { isDown, type NodeState, type PaxosCall } from "../state.ts";
import { noBallot } from "./ballots.ts";
import type { Proposal } from "./proposal.ts";

export function beginStage(paxos: PaxosCall, stage: PaxosCall["stage"]): void {
  paxos.stage = stage;
  paxos.heard = [];
}

/** A node that is about to take over the key has a vote as well. */
export function votersOf(state: NodeState, { key, serial }: PaxosCall): readonly Address[] {
  const now = replicasOf(state, key);
  const all = state.ring === state.nextRing ? now : [...now, ...heirsOf(state, key)];
  if (serial === "SERIAL") return all;
  const here = dataCentreOf(state, state.self);
  return all.filter((node) => dataCentreOf(state, node) === here);
}

export const aliveOf = (state: NodeState, { voters }: PaxosCall): readonly Address[] =>
  voters.filter((node) => !isDown(state, node));

/**
 * Whether more than one node is about to take over the key: majorities of before and afterwards need not
 * overlap then, and nothing is agreed on meanwhile.
 */
export const isChangingTwice = (state: NodeState, key: string): boolean =>
  state.ring !== state.nextRing && heirsOf(state, key).length > 1;

/** The call that waits for this answer, if it is the first of this node in this stage. */
export function heardBy(
  { paxos }: NodeState,
  call: number,
  stage: PaxosCall["stage"],
  from: Address,
): PaxosCall | undefined {
  const waiting = paxos.get(call);
  if (waiting?.stage !== stage || waiting.heard.includes(from)) return undefined;
  waiting.heard = [...waiting.heard, from];
  return waiting;
}

export const v2 = ({ setup }: NodeState): boolean => setup.config.paxosVariant === "v2";

export const latest = (proposals: readonly (Proposal | undefined)[]): Proposal | undefined =>
  proposals.reduce((one, other) =>
    (other?.ballot ?? noBallot) > (one?.ballot ?? noBallot) ? other : one,
  );

export const isMet = ({ request, row }: PaxosCall, at: LocalTime): boolean =>
  request.kind === "get" ||
  request.condition === undefined ||
  satisfies(request.condition, itemValue(row!, at));

/** Whether a replica has promised something to a write of which nothing more was seen. */
export const isAnyUnderWay = ({ promises }: PaxosCall): boolean => {
  // An empty proposal rules out earlier writes only if a majority has accepted it.
  const accepted = promises[0]?.accepted?.ballot ?? noBallot;
  const isChosen = promises.every((each) => each.accepted?.ballot === accepted);
  const settled = Math.max(
    isChosen ? accepted : noBallot,
    ...promises.map(({ committed }) => committed?.ballot ?? noBallot),
  );
  return promises.some(({ before }) => before > settled);
};
