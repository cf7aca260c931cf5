/**
 * Who is on the ring. A machine joins when an administrator says so; each second every machine tells
 * another one, drawn at random, who has joined (SOSP '07, §4.8.1).
 */

import type { Address } from "../../kernel/role.ts";
import type { DynamoEffects } from "./messages.ts";
import { buggy, type NodeState } from "./state.ts";

/** The administrator's command. */
export function join(state: NodeState, effects: DynamoEffects): void {
  if (state.joined.split(" ").includes(state.self)) return;
  effects.mark("ring-joined");
  effects.persist({ kind: "joined", machines: mergeMembers(state.joined, state.self) });
}

export function gossip({ self, setup, joined }: NodeState, effects: DynamoEffects): void {
  const others = setup.machines.filter((node) => node !== self);
  const to = others[effects.pick(Math.max(1, others.length))];
  if (to !== undefined) effects.send(to, { kind: "gossip", joined });
}

/** Both know afterwards what either knew. */
export function onGossip(
  state: NodeState,
  from: Address,
  theirs: string,
  effects: DynamoEffects,
): void {
  const { joined } = state;
  const all = buggy(state, "gossip-taken-as-told") ? theirs : mergeMembers(joined, theirs);
  if (all !== joined) effects.persist({ kind: "joined", machines: all });
  if (all !== theirs) effects.send(from, { kind: "gossip", joined: all });
}

/** In the order of their names, so that whoever knows the same machines has the same ring. */
export const mergeMembers = (one: string, other: string): string =>
  [...new Set(`${one} ${other}`.split(" "))]
    .filter((name) => name !== "")
    .sort((left, right) => (left < right ? -1 : 1))
    .join(" ");
