/** A write: on the coordinator's disk, then on those of the other N - 1; W of them are enough. */

import type { Delete, Put } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { counted, merged, type VectorClock } from "../../parts/vector-clock.ts";
import {
  answeredBy,
  answersOf,
  askAll,
  askOthers,
  beginCall,
  endCall,
  isOpen,
} from "./coordination.ts";
import type { DynamoEffects } from "./messages.ts";
import { nextName } from "./naming.ts";
import { buggy, type Coordinated, type NodeState, type Target } from "./state.ts";
import { heldOf } from "./storage.ts";
import { contextOf, contextText, type Version } from "./versions.ts";

export interface WriteAsked {
  readonly client: Address;
  readonly request: Put | Delete;
  readonly key: string;
  /** This machine is among them. */
  readonly targets: readonly Target[];
}

export function coordinateWrite(
  state: NodeState,
  asked: WriteAsked,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  const { request, key, targets } = asked;
  const { self } = state;
  const { clockLimit } = state.setup.config;
  const clock = whatItHasSeen(state, key, request);
  const { node, count } = nextName(state, key, clock);
  const version: Version = {
    node,
    count,
    clock: counted(clock, { node, count, at }, clockLimit),
    value: request.kind === "put" ? request.value : undefined,
    bytes: request.kind === "put" ? request.bytes : key.length,
    at,
  };
  const call = beginCall(state, asked, [version], at);
  const own = targets.find(({ node }) => node === self);
  if (own?.standsFor !== undefined) effects.mark("hint-kept");
  const tell = { to: self, message: { kind: "stored", call } } as const;
  // Flushed even if it has already lost to a later timestamp: a restart must not reuse its number.
  effects.persist(
    { kind: "keep", key, versions: [version], standsFor: own?.standsFor, tell },
    version.bytes,
  );
}

/** The clock that the client gives back: its new version descends from what that one covers. */
function whatItHasSeen(state: NodeState, key: string, { context }: Put | Delete): VectorClock {
  if (buggy(state, "context-ignored")) return [];
  const { clock } = contextOf(context);
  if (!buggy(state, "context-widened")) return clock;
  return merged([clock, ...heldOf(state, key).map((version) => version.clock)]);
}

/** The first to answer is the coordinator's own disk: only then do others hear of the version. */
export function onStored(
  state: NodeState,
  call: number,
  from: Address,
  effects: DynamoEffects,
): void {
  const coordinated = answeredBy(state, call, from);
  if (coordinated === undefined) return;
  if (from === state.self) {
    const others = coordinated.asked.filter(({ node }) => node !== from);
    if (others.length > 0) askAll(state, call, others, effects);
  }
  const { writes } = state.setup.config;
  const needed = buggy(state, "answer-before-the-copies") ? 1 : writes;
  if (!coordinated.isAnswered && answersOf(coordinated) >= needed) answer(coordinated, effects);
  if (!isOpen(coordinated)) endCall(state, call, effects);
}

function answer(coordinated: Coordinated, effects: DynamoEffects): void {
  const { client, request, written = [] } = coordinated;
  coordinated.isAnswered = true;
  effects.mark("write-acknowledged");
  effects.send(client, {
    kind: "done",
    request,
    value: written[0]?.value,
    context: contextText(written),
  });
}

/** Others stand in for those that are silent; a write that took too long may yet be found. */
export function onSilentWrite(
  state: NodeState,
  call: number,
  at: LocalTime,
  effects: DynamoEffects,
): void {
  if (askOthers(state, call, at, effects)) return;
  const { client, request, isAnswered } = state.coordinated.get(call)!;
  if (!isAnswered) effects.send(client, { kind: "failed", request, reason: "no-answer" });
  endCall(state, call, effects);
}
