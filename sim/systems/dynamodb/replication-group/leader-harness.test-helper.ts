/**
 * Test harness for the leader of a one-member group. The test sends the requests and decides when
 * disk writes and page fetches complete.
 */

import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { Address, Effect } from "../../../kernel/role.ts";
import { type LocalTime, seconds } from "../../../kernel/time.ts";
import type { Ballot } from "../../../parts/replication/ballot.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { type Config, configure } from "../config.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { DiskRecord } from "../messages/records.ts";
import type { Origin } from "../messages/routing.ts";
import type { DynamoMessage } from "../messages.ts";
import { isResponse } from "../request-path/requests.ts";
import { createReplicaState } from "./initial-state.ts";
import { replica } from "./replica.ts";
import type { ReplicaSetup } from "./setup.ts";

type Asked = readonly Effect<DynamoMessage, DiskRecord>[];

const self = "orders@storage-a-1" as Address;

/** Creates the leader. Its table supports transactions unless `setup` overrides that. */
export function createLeaderHarness(
  changes: Partial<Config> = {},
  setup: Partial<ReplicaSetup> = {},
) {
  const config = configure(changes);
  const alone = { members: [self], config, firstLeader: self, table: "orders" };
  const transactions = ["recovery-a" as Address];
  const state = createReplicaState(self, { ...alone, transactions, ...setup }, 0 as LocalTime);
  state.role = "leader";
  state.leader = self;
  state.promised = 1 as Ballot;
  state.leaseEnd = seconds(1_000_000) as number as LocalTime;
  const buffer = new EffectBuffer();
  buffer.chooser = { below: () => 0 };
  const waiting: Effect<DynamoMessage, DiskRecord>[] = [];
  let turn = 0;

  const handle = (event: Parameters<typeof replica.handle>[1]): Asked => {
    buffer.clear();
    replica.handle(state, event, buffer);
    const asked = structuredClone(buffer.effects()) as unknown as Asked;
    waiting.push(...asked.filter(({ kind }) => kind === "persist" || kind === "fetch"));
    return asked;
  };
  const deliver = (from: string, message: DynamoMessage, at = 0): Asked =>
    handle({ kind: "message", from: from as Address, message, at: at as LocalTime });
  /** Delivers a request without completing any disk operation. */
  const ask = (request: AnyRequest, at = 0, region?: Origin): Asked => {
    turn += 1;
    const message = { kind: "forward", request, turn } as const;
    return deliver("router", region === undefined ? message : { region, ...message }, at);
  };
  const done = (next: Effect<DynamoMessage, DiskRecord>, now: LocalTime): Asked => {
    if (next.kind === "persist") return handle({ kind: "persisted", record: next.record, at: now });
    if (next.kind === "fetch") return handle({ kind: "fetched", ticket: next.ticket, at: now });
    return [];
  };
  /** Completes page fetches and leaves disk writes pending. */
  const fetched = (at = 0): Asked => {
    const pages = waiting.filter(({ kind }) => kind === "fetch");
    waiting.splice(0, waiting.length, ...waiting.filter(({ kind }) => kind !== "fetch"));
    return pages.flatMap((next) => done(next, at as LocalTime));
  };
  /** Completes all disk operations, including any that they trigger. */
  const settle = (at = 0): Asked => {
    const all: Effect<DynamoMessage, DiskRecord>[] = [];
    for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
      all.push(...done(next, at as LocalTime));
    }
    return all;
  };
  /** Delivers a request, completes its disk operations and returns the response. */
  const answer = (request: AnyRequest, at = 0): Response | undefined =>
    responses([...ask(request, at), ...settle(at)]).at(-1);
  const fire = (timer: string, at: number): Asked =>
    handle({ kind: "timer", timer, at: at as LocalTime });
  return { state, deliver, ask, fetched, settle, answer, fire };
}

export const responses = (asked: Asked): readonly Response[] =>
  asked.flatMap((effect) =>
    effect.kind === "send" && isResponse(effect.message) ? [effect.message] : [],
  );
