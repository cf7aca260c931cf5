/**
 * Builds steps of storage nodes, routers and admission servers directly from the pure admission
 * functions.
 */

import type { Address, AnyRole, Effect, Event } from "../../../../sim/kernel/role.ts";
import type { LocalTime, SimTime } from "../../../../sim/kernel/time.ts";
import type {
  PlainRequest,
  RequestId,
  Response,
} from "../../../../sim/parts/requests/operation.ts";
import {
  computeActualUnits,
  computeDemand,
} from "../../../../sim/systems/dynamodb/admission/demand.ts";
import {
  type GlobalAdmissionState,
  globalAdmissionControl,
  onAskTokens,
} from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import {
  type NodeAdmission,
  nodeAdmission,
} from "../../../../sim/systems/dynamodb/admission/node-admission.ts";
import { admit, settle } from "../../../../sim/systems/dynamodb/admission/partition-admission.ts";
import {
  admitAtRouter,
  onTokens,
  type RouterAdmission,
  type RouterAdmissionEffects,
  routerAdmission,
} from "../../../../sim/systems/dynamodb/admission/router-admission.ts";
import { type Config, configure } from "../../../../sim/systems/dynamodb/config.ts";
import type { DynamoMessage } from "../../../../sim/systems/dynamodb/messages.ts";
import { requestRouter } from "../../../../sim/systems/dynamodb/request-path/request-router.ts";
import { storageNode } from "../../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import type { Invariant, Step, Watcher, World } from "../../../contracts/property.ts";

const address = (name: string): Address => name as Address;
const node = address("node");

export interface Stage {
  readonly config: Config;
  readonly admission: NodeAdmission;
  readonly routers: readonly RouterAdmission[];
  server: GlobalAdmissionState;
  readonly watcher: Watcher;
  readonly world: { now: SimTime };
  steps: number;
  request: number;
  wrong: string | undefined;
}

export function stageOf(
  invariant: Invariant,
  spec: TableSpec,
  changes: Partial<Config> = {},
): Stage {
  const config = configure(changes);
  const tables = new Map([[spec.name, spec]]);
  const start = 0 as LocalTime;
  const setup = { config, tables };
  const server = { setup, restarted: false, since: start, tables: new Map(), rates: new Map() };
  const servers = [address("gac")];
  const routers = [0, 1, 2].map(() => routerAdmission(config, servers, tables, start));
  const world = {
    now: 0 as SimTime,
    instancesOf: (role: AnyRole) => {
      if (role === globalAdmissionControl) return [{ state: { setup } }];
      return role === requestRouter ? routers.map(() => ({ state: { setup } })) : [];
    },
  };
  const watcher = invariant.watch(world as unknown as World);
  const admission = nodeAdmission(config, tables, start);
  return {
    config,
    admission,
    routers,
    server,
    watcher,
    world,
    steps: 0,
    request: 0,
    wrong: undefined,
  };
}

/** Passes a step to the watcher and keeps the first violation that it reports. */
export function observeStep(
  stage: Stage,
  role: AnyRole,
  event: Event<DynamoMessage, never> | undefined,
  effects: readonly Effect<DynamoMessage, never>[],
  starts = 1,
): void {
  const { config, admission, world } = stage;
  const { tables } = admission;
  const state = { admission, setup: { config, tables, routes: createRoutes(tables) } };
  const actor = { address: node, state, clock: world.now, starts, disk: [] };
  const roleStep = { actor, event, effects };
  stage.steps += 1;
  const by = (asked: AnyRole) => (asked === role ? roleStep : undefined);
  const step = { ...roleStep, number: stage.steps, by };
  stage.wrong ??= stage.watcher.after(step as unknown as Step);
}

/** Creates one route per partition of each table. */
const createRoutes = (tables: ReadonlyMap<string, TableSpec>): ReadonlyMap<string, object> =>
  new Map(
    [...tables.values()].flatMap(({ name: table, partitions = 1 }) =>
      Array.from({ length: partitions }, (_, index) => [`${table}.${index}`, { table }] as const),
    ),
  );

const send = (to: string, message: DynamoMessage): Effect<DynamoMessage, never> => ({
  kind: "send",
  to: address(to),
  message,
  bytes: 0,
});

const messageAt = (at: number, message: DynamoMessage): Event<DynamoMessage, never> => ({
  at: at as LocalTime,
  kind: "message",
  from: address("router"),
  message,
});

type Asked = { readonly kind: "strong" | "eventual" | "write"; readonly partition?: string };

function requestOf({ admission }: Stage, { kind }: Asked, number: number): PlainRequest {
  const [table] = admission.tables.keys();
  const about = { request: number as RequestId, key: "k", table: table! };
  if (kind !== "write") return { ...about, kind: "get", consistency: kind };
  return { ...about, kind: "put", value: 1, bytes: 100, condition: undefined };
}

/**
 * Delivers a request to the node at `at` µs and responds immediately if it is admitted. Returns
 * whether it was admitted.
 */
export function sendToNode(stage: Stage, asked: Asked, at: number, units?: number): boolean {
  const { admission, world } = stage;
  stage.request += 1;
  world.now = at as SimTime;
  const request = requestOf(stage, asked, stage.request);
  const { partition = "p" } = asked;
  const demand = { ...computeDemand(request), partition };
  const throttle = admit(admission, demand, at as LocalTime);
  const event = messageAt(at, { kind: "forward", turn: stage.request, partition, request });
  if (throttle !== undefined) {
    const { request: id } = request;
    const refusal: Response = { kind: "rejected", request: id, reason: "throttled", throttle };
    observeStep(stage, storageNode, event, [send("router", refusal)]);
    return false;
  }
  const handed: DynamoMessage = { kind: "forward", turn: stage.request, request };
  observeStep(stage, storageNode, event, [send(`${partition}@node`, handed)]);
  const cost = units ?? (asked.kind === "eventual" ? 0.5 : 1);
  const done: Response = {
    kind: "done",
    request: request.request,
    value: 1,
    version: 1,
    units: cost,
  };
  settle(admission, demand, computeActualUnits(done, demand), at as LocalTime);
  observeStep(stage, storageNode, messageAt(at, done), [send("router", done)]);
  return true;
}

/** Like `sendToNode`, but the request goes through a router and its token bucket. */
export function sendThroughRouter(stage: Stage, index: number, asked: Asked, at: number): boolean {
  const router = stage.routers[index]!;
  const now = at as LocalTime;
  stage.world.now = at as SimTime;
  const marks: Effect<DynamoMessage, never>[] = [];
  const effects: RouterAdmissionEffects = {
    mark: (name) => void marks.push({ kind: "mark", name }),
    send(_to, message) {
      if (message.kind === "tokens") onTokens(router, message, now, effects);
      if (message.kind !== "ask-tokens") return;
      onAskTokens(stage.server, address(`router-${index}`), message, now, effects);
    },
  };
  const demand = computeDemand(requestOf(stage, asked, 0));
  const throttle = admitAtRouter(router, demand, now, effects);
  observeStep(stage, requestRouter, messageAt(at, requestOf(stage, asked, 0)), marks);
  return throttle === undefined && sendToNode(stage, asked, at);
}

/** Restarts the global admission control server. */
export function restartServer(stage: Stage, at: number): void {
  const { setup } = stage.server;
  const since = at as LocalTime;
  stage.server = { setup, restarted: true, since, tables: new Map(), rates: new Map() };
  observeStep(stage, globalAdmissionControl, undefined, [], 2);
}
