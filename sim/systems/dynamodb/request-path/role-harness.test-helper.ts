/**
 * Test harness that runs one role in isolation: the test delivers events and inspects the effects.
 * Also provides sample routes and requests.
 */

import { EffectBuffer } from "../../../kernel/effect-buffer.ts";
import type { Address, DisconnectReason, Effect, Role } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { pointAt } from "../../../parts/items/key-range.ts";
import type {
  Done,
  Get,
  PageItem,
  Put,
  RequestId,
  Scan,
} from "../../../parts/requests/operation.ts";
import type { Forward, Route } from "../messages/routing.ts";
import type { DynamoMessage } from "../messages.ts";
import { replicaOn } from "../tables.ts";
import { emptyPartitionMap, type PartitionMap, withEntries } from "./partition-map.ts";

type RoleEffect = Effect<DynamoMessage, never>;

export interface RoleHarness<State> {
  readonly state: State;
  deliver(from: string, message: DynamoMessage, at?: number): readonly RoleEffect[];
  fire(timer: string, at: number): readonly RoleEffect[];
  disconnect(peer: string, reason: DisconnectReason, at?: number): readonly RoleEffect[];
}

/** `pick` replaces the kernel's random choices. */
export function createRoleHarness<State, Setup>(
  role: Role<State, DynamoMessage, never, Setup>,
  setup: Setup,
  { restarted = false, pick = (_count: number): number => 0 } = {},
): RoleHarness<State> & { readonly started: readonly RoleEffect[] } {
  const buffer = new EffectBuffer();
  buffer.chooser = { below: pick };
  const copyEffects = (): readonly RoleEffect[] =>
    structuredClone(buffer.effects()) as readonly RoleEffect[];
  const disk = { records: [], torn: undefined, restarted };
  const state = role.start("self" as Address, setup, disk, 0 as LocalTime, buffer);
  const started = copyEffects();
  const handle = (event: Parameters<typeof role.handle>[1]): readonly RoleEffect[] => {
    buffer.clear();
    role.handle(state, event, buffer);
    return copyEffects();
  };
  return {
    state,
    started,
    deliver: (from, message, at = 0) =>
      handle({ kind: "message", from: from as Address, message, at: at as LocalTime }),
    fire: (timer, at) => handle({ kind: "timer", timer, at: at as LocalTime }),
    disconnect(peer, reason, at = 0) {
      buffer.clear();
      const event = {
        kind: "disconnect",
        peer: peer as Address,
        reason,
        at: at as LocalTime,
      } as const;
      role.onDisconnect!(state, event, buffer);
      return copyEffects();
    },
  };
}

export const marks = (copyEffects: readonly RoleEffect[]): string[] =>
  copyEffects.flatMap((effect) => (effect.kind === "mark" ? [effect.name] : []));

/** Returns the sent messages of one kind, each with its recipient. */
export const sent = <Kind extends DynamoMessage["kind"]>(
  copyEffects: readonly RoleEffect[],
  kind: Kind,
): { readonly to: Address; readonly message: Extract<DynamoMessage, { kind: Kind }> }[] =>
  copyEffects.flatMap((effect) => {
    if (effect.kind !== "send" || effect.message.kind !== kind) return [];
    const message = effect.message as Extract<DynamoMessage, { kind: Kind }>;
    return [{ to: effect.to, message }];
  });

const nodes = ["storage-a", "storage-b", "storage-c"] as Address[];

/**
 * Creates the route of partition `id` of table t, covering the given fractions of the hash space.
 */
export function routeTo(
  id: string,
  [from, to]: readonly [number, number],
  { version = 1, leader = "storage-a", on = nodes } = {},
): Route {
  return {
    table: "t",
    id,
    range: { from: from === 0 ? "" : pointAt(from), to: to === 1 ? undefined : pointAt(to) },
    version,
    members: on.map((node) => replicaOn(id, node)),
    leader: replicaOn(id, leader as Address),
  };
}

/**
 * Table t in two halves. The leader of p1 is on storage-a, and the leader of p2 is on storage-b.
 */
export const halves: readonly Route[] = [
  routeTo("p1", [0, 0.5]),
  routeTo("p2", [0.5, 1], { leader: "storage-b" }),
];

export const mapOf = (routes: readonly Route[]): PartitionMap =>
  withEntries(emptyPartitionMap, "t", routes);

const asking = (request: number, key: string) => ({
  request: request as RequestId,
  table: "t",
  key,
});

/** key-0 is in the lower half (p1), and key-1 is in the upper half. */
export const get = (request: number, key = "key-0"): Get => ({
  kind: "get",
  ...asking(request, key),
  consistency: "strong",
});

export const put = (request: number, key = "key-0"): Put => ({
  kind: "put",
  ...asking(request, key),
  value: 7,
  bytes: 100,
  condition: undefined,
});

export const scan = (request: number, limit?: number): Scan => ({
  kind: "scan",
  ...asking(request, ""),
  consistency: "strong",
  limit,
  startAfter: undefined,
});

/** Creates a page item. */
export const item = (key: string, bytes = 100, sort?: number): PageItem => ({
  key,
  sort,
  value: 1,
  bytes,
});

/** Creates the node's response to one step of a query or scan. */
export const page = (
  { request: { request } }: Forward,
  items: readonly PageItem[],
  last?: string,
): Done => ({
  kind: "done",
  request,
  value: undefined,
  version: 0,
  units: 1,
  page: { items, last },
});
