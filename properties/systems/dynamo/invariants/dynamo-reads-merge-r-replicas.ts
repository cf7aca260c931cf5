/**
 * Follows each read at its coordinator, collects the replicas' replies ("found" messages), and
 * checks the response and the read repairs against them. A call is one request that a machine
 * coordinates. `state.calls` is the number of its latest call, and `state.coordinated` holds the
 * calls in progress.
 */

import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { Done, Get, RequestId } from "../../../../sim/parts/requests/operation.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { getCallTimerName } from "../../../../sim/systems/dynamo/coordination.ts";
import type { DynamoMessage, DynamoRecord } from "../../../../sim/systems/dynamo/messages.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import type { Config } from "../../../../sim/systems/dynamo/settings.ts";
import type { NodeState, Target } from "../../../../sim/systems/dynamo/state.ts";
import {
  formatVersionId,
  parseContext,
  type Version,
  type Versions,
} from "../../../../sim/systems/dynamo/versions.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import { listHeld } from "../copies.ts";
import { descendsFrom } from "../rules/vector-clock.ts";
import { findDropped, replaces } from "../rules/version-replacement.ts";

interface PendingRead {
  readonly request: RequestId;
  readonly key: string;
  /** The machines that the coordinator contacted. */
  readonly targets: readonly Target[];
  readonly replies: Map<Address, Versions>;
}

type NodeStep = RoleStep<NodeState, DynamoMessage, DynamoRecord>;

export const dynamoReadsMergeRReplicas = defineInvariant({
  name: "dynamo-reads-merge-r-replicas",
  label: "reads merge R replicas",
  aspect: "consistency",
  violation: "a read did not match its replicas",
  statement:
    "A read returns exactly the newest versions that at least R machines hold, with a matching context, and repairs stale replicas.",
  source: "DeCandia et al., SOSP 2007, §4.5 and §5",
  watches: [node],
  subscriptions: [subscribe(node, { receives: ["forward", "read", "found"] })],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /** The reads in progress, by coordinator and call number. */
    const pending = new Map<Address, Map<number, PendingRead>>();
    return (step) => {
      const { event, actor } = step;
      const { address, state } = actor;
      if (event === undefined) pending.set(address, new Map());
      if (event?.kind !== "message") return undefined;
      const { message, from } = event;
      const reads = pending.get(address)!;
      if (message.kind === "read") return checkReply(step, message.key);
      if (message.kind === "found") {
        const replies = reads.get(message.call)?.replies;
        if (replies?.has(from) === false) replies.set(from, message.versions);
        return checkEffects(step, reads, message.call, count);
      }
      if (message.kind !== "forward" || message.request.kind !== "get") return undefined;
      for (const oldCall of reads.keys()) {
        if (state.coordinated.has(oldCall)) break;
        reads.delete(oldCall);
      }
      const read = beginRead(step, message.request);
      return read && checkEffects(step, reads.set(state.calls, read), state.calls, count);
    };
  },
});

/** Checks the response to a read, and its repairs once the coordinator ends the call. */
function checkEffects(
  roleStep: NodeStep,
  reads: Map<number, PendingRead>,
  call: number,
  count: () => void,
): string | undefined {
  const read = reads.get(call);
  if (read === undefined) return undefined;
  const { address, state } = roleStep.actor;
  let error: string | undefined;
  for (const effect of roleStep.effects) {
    if (effect.kind === "send" && effect.message.kind === "done") {
      count();
      error ??= checkResponse(read, effect.message, state.setup.config);
    } else if (effect.kind === "cancel-timer" && effect.timer === getCallTimerName(call)) {
      error ??= checkRepairs(read, roleStep);
      reads.delete(call);
    }
  }
  return error && `read r${read.request} of ${read.key} at ${address} ${error}`;
}

/** Starts tracking a read. Returns undefined if the machine rejected or forwarded it. */
function beginRead(
  { actor: { state }, effects }: NodeStep,
  { request, table, key: name }: Get,
): PendingRead | undefined {
  const isAccepted = effects.some((effect) =>
    effect.kind === "send"
      ? effect.message.kind === "done"
      : effect.kind === "set-timer" && effect.timer === getCallTimerName(state.calls),
  );
  if (!isAccepted) return undefined;
  const key = table === undefined ? name : `${table}/${name}`;
  // A read that needs no other machine has already finished and has no entry, so the coordinator is
  // its only target.
  const targets = state.coordinated.get(state.calls)?.contacted ?? [
    { node: state.self, standsFor: undefined },
  ];
  const replies = new Map<Address, Versions>();
  if (targets.some((target) => target.node === state.self))
    replies.set(state.self, listHeld(state, key));
  return { request, key, targets, replies };
}

function checkReply({ actor: { state }, effects }: NodeStep, key: string): string | undefined {
  for (const effect of effects) {
    if (effect.kind !== "send" || effect.message.kind !== "found") continue;
    const omitted = findDropped(listHeld(state, key), effect.message.versions, state.setup.config);
    if (omitted !== undefined)
      return `${state.self} omitted version ${formatVersionId(omitted)} from its reply to a read of ${key}`;
  }
  return undefined;
}

function listVersions({ replies }: PendingRead): Versions {
  const all: Version[] = [];
  for (const versions of replies.values())
    for (const each of versions) if (!all.includes(each)) all.push(each);
  return all;
}

const listNewest = (all: Versions, config: Config): Versions =>
  all.length < 2
    ? all
    : all.filter((version) => !all.some((each) => replaces(each, version, config)));

function checkResponse(
  read: PendingRead,
  { value, siblings, context }: Done,
  config: Config,
): string | undefined {
  if (read.replies.size < config.readQuorumSize)
    return `responded after ${counted(read.replies.size, "reply", "replies")}, expected ${config.readQuorumSize}`;
  const newest = listNewest(listVersions(read), config);
  const values = siblings ?? (value === undefined ? [] : [value]);
  const omitted = newest.find((each) => each.value !== undefined && !values.includes(each.value));
  if (omitted !== undefined) return `omitted version ${formatVersionId(omitted)}`;
  const stale = values.find((returned) => !newest.some((each) => each.value === returned));
  if (stale !== undefined) return `returned ${stale}, which is not among the newest versions`;
  const returnedContext = parseContext(context);
  const uncovered = newest.find((each) => !descendsFrom(returnedContext, each));
  if (uncovered !== undefined)
    return `returned a context that does not include version ${formatVersionId(uncovered)}`;
  const extra = returnedContext.clock.find(
    (entry) => !newest.some((each) => descendsFrom(each, { clock: [entry] })),
  );
  return extra && `returned a context that includes the unread version ${formatVersionId(extra)}`;
}

function checkRepairs(
  read: PendingRead,
  { actor: { state }, effects }: NodeStep,
): string | undefined {
  const { config } = state.setup;
  if (!config.readRepair) return undefined;
  const all = listVersions(read);
  for (const { node: replica, standsFor: hintedFor } of read.targets) {
    const held = read.replies.get(replica);
    if (held === undefined || hintedFor !== undefined || replica === state.self) continue;
    if (findDropped(all, held, config) === undefined) continue;
    const sent = effects.flatMap((effect) =>
      effect.kind === "send" && effect.to === replica && effect.message.kind === "repair"
        ? effect.message.items.flatMap(({ versions }) => versions)
        : [],
    );
    const missing = findDropped(all, [...held, ...sent], config);
    if (missing !== undefined)
      return `did not repair ${replica}, which lacks version ${formatVersionId(missing)}`;
  }
  return undefined;
}
