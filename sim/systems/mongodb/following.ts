/** A secondary reads the oplog of its sync source: the primary, or another secondary that is ahead. */

import type { Address } from "../../kernel/role.ts";
import { type Duration, ms } from "../../kernel/time.ts";
import type { Entry } from "./entry.ts";
import { countedAs, countsOnlyDisks, flush, flushSoon } from "./journal.ts";
import type { Batch, MongoEffects } from "./messages.ts";
import { addEntry, applyUpTo, hasEntry } from "./oplog.ts";
import { lsnOf, type OpTime, termOf } from "./optime.ts";
import { type MemberState, otherMembers } from "./state.ts";
import { sendNew, tellCommitted } from "./tailing.ts";
import { notePrimary, noteTerm } from "./terms.ts";

/**
 * Whom to read from: the primary if it answers, else whoever is furthest ahead; of two that are as far, the one
 * that has heard of the primary last. Who knows no more than this member itself is no source.
 */
function bestSource(state: MemberState): Address | undefined {
  const { primary, self, peers, setup, last } = state;
  const answers = (member: Address): boolean => {
    const peer = peers.get(member);
    return peer !== undefined && state.at - peer.heardAt < silence(state);
  };
  if (primary !== undefined && primary !== self && answers(primary)) return primary;
  if (!setup.config.chaining) return undefined;
  let best: Address | undefined;
  let [furthest, ago] = [last, silence(state)];
  for (const { address, isArbiter } of otherMembers(state)) {
    if (isArbiter || !answers(address)) continue;
    const peer = peers.get(address)!;
    if (peer.last < furthest || (peer.last === furthest && peer.primary.ago >= ago)) continue;
    [best, furthest, ago] = [address, peer.last, peer.primary.ago];
  }
  return best;
}

/** Two rounds of heartbeats, and a half for the way. */
const silence = ({ setup }: MemberState): number => 2.5 * setup.config.heartbeatEvery;

/** Looks whether its source is still the best one, and still sends. */
export function follow(state: MemberState, effects: MongoEffects): void {
  if (state.role !== "secondary") return;
  const { source, at, heardSourceAt } = state;
  const best = bestSource(state);
  if (best === undefined || (best === source && at - heardSourceAt < silence(state))) return;
  readFrom(state, best, effects);
}

/** A new primary that is behind may be so for a moment only. */
export const followLater = (effects: MongoEffects): void =>
  effects.setTimer("follow", askAgainAfter, askAgainAfter);

export function readFrom(state: MemberState, source: Address, effects: MongoEffects): void {
  stopReading(state, effects);
  state.source = source;
  state.heardSourceAt = state.at;
  effects.send(source, { kind: "tail", after: state.last });
}

export function stopReading(state: MemberState, effects: MongoEffects): void {
  if (state.source !== undefined) effects.send(state.source, { kind: "stop-tailing" });
  state.source = undefined;
}

export function onBatch(
  state: MemberState,
  from: Address,
  batch: Batch,
  effects: MongoEffects,
): void {
  noteTerm(state, batch.term, effects);
  if (from !== state.source) return;
  state.heardSourceAt = state.at;
  notePrimary(state, batch);
  if (batch.wantsPosition) report(state, effects);
  if (batch.entries.length === 0) return learnCommitted(state, batch.committed, effects);
  const fresh = freshPart(state, batch);
  if (fresh === undefined) return askAgain(state, from, effects);
  if (fresh.length === 0) return report(state, effects);
  for (const entry of fresh) addEntry(state, entry);
  if (state.tailers.size > 0) sendNew(state, fresh, effects);
  if (countsOnlyDisks(state)) flush(state, effects);
  else {
    flushSoon(state, effects);
    report(state, effects);
  }
  learnCommitted(state, batch.committed, effects);
  applySoon(state, effects);
}

/** Entries that continue this member's oplog; undefined: something is missing between, or it is another history. */
function freshPart({ last }: MemberState, { entries, after }: Batch): readonly Entry[] | undefined {
  const known = lsnOf(last) - entries[0]!.lsn + 1;
  if (known === 0) return after === last ? entries : undefined;
  if (known < 0) return undefined;
  if (known > entries.length) return [];
  return entries[known - 1]!.term === termOf(last) ? entries.slice(known) : undefined;
}

/** Batches that are on their way would say the same: one question is enough. */
function askAgain(state: MemberState, source: Address, effects: MongoEffects): void {
  if (state.at - state.askedAgainAt < askAgainAfter) return;
  state.askedAgainAt = state.at;
  effects.mark("oplog-asked-again");
  effects.send(source, { kind: "tail", after: state.last });
}

const askAgainAfter = ms(50);

/** Says towards the primary how much of the oplog this member has. */
export function report(state: MemberState, effects: MongoEffects): void {
  const { source, self, term } = state;
  if (source === undefined) return;
  const position = { kind: "position", member: self, has: countedAs(state), passed: 0 } as const;
  effects.send(source, term > termOf(position.has) ? { ...position, term } : position);
}

/** What a majority has is so here too, if it is in this member's history. */
export function learnCommitted(state: MemberState, committed: OpTime, effects: MongoEffects): void {
  if (committed <= state.committed || !hasEntry(state, committed)) return;
  state.committed = committed;
  if (state.tailers.size > 0) tellCommitted(state, effects);
}

function applySoon(state: MemberState, effects: MongoEffects): void {
  if (state.isApplying) return;
  const { applyWithin } = state.setup.config;
  if (applyWithin === 0) return applyUpTo(state, state.last);
  state.isApplying = true;
  effects.setTimer("apply", 1 as Duration, applyWithin);
}
