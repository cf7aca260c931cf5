/**
 * A test helper that drives one member of a three-member group directly and collects its effects.
 */

import { EffectBuffer } from "../../kernel/effect-buffer.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Ballot } from "../replication/ballot.ts";
import type { Lsn } from "../replication/replicated-log.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import { syncProgress } from "./membership.ts";
import type { GroupMessage, GroupRecord } from "./messages.ts";
import { registerSettings } from "./register.test-helper.ts";
import { createMemberState } from "./restart.ts";

export const [a, b, c] = ["a", "b", "c"] as unknown as readonly [Address, Address, Address];

export const entry = (lsn: number, ballot: number, key = "x"): Entry => ({
  lsn: lsn as Lsn,
  ballot: ballot as Ballot,
  key,
  bytes: 8,
});

/** Creates member `a`, with a store that only counts applied records. */
export function member(config: Partial<typeof registerSettings> = {}) {
  const members = [a, b, c];
  const setup = { config: { ...registerSettings, ...config } };
  const state = createMemberState<Entry>(a, setup, { members, roster: members }, 0 as LocalTime);
  const buffer = new EffectBuffer();
  const applied: number[] = [];
  const context = (now = 0): Context<Entry> => ({
    state,
    at: now as LocalTime,
    effects: buffer,
    protocol: {
      store: {
        firstRecord: (lsn, ballot) => entry(lsn, ballot, ""),
        apply: (_state, { lsn }) => applied.push(lsn),
        answer: () => undefined,
      },
    },
  });
  /** Runs an action on the member and returns the messages and disk writes that it produces. */
  const does = (act: (context: Context<Entry>) => void, now = 0) => {
    buffer.clear();
    act(context(now));
    const effects = structuredClone(buffer.effects());
    const sent = effects.flatMap((each) =>
      each.kind === "send" ? [{ to: each.to, ...(each.message as GroupMessage<Entry>) }] : [],
    );
    const written = effects.flatMap((each) =>
      each.kind === "persist" ? [each.record as GroupRecord<Entry>] : [],
    );
    return { sent, written };
  };
  /** Makes the member the leader for a ballot, with an empty log. */
  const leads = (ballot: number) => {
    state.role = "leader";
    state.leader = a;
    state.promised = ballot as Ballot;
    state.promiseDurable = state.promised;
    syncProgress(state, 0 as LocalTime);
  };
  return { state, applied, does, leads };
}
