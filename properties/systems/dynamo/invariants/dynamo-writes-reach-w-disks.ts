import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/dynamo/node.ts";
import { formatVersionId } from "../../../../sim/systems/dynamo/versions.ts";
import { listDurableRecords } from "../../../checks/durable-records.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";
import { readAcknowledged } from "../acknowledged.ts";
import { listHeld } from "../copies.ts";
import { findCreatedVersion } from "../new-versions.ts";
import { accountsFor } from "../rules/version-replacement.ts";

/** Checks what machines have flushed, not what they reported to the coordinator. */
export const dynamoWritesReachWDisks = defineInvariant({
  name: "dynamo-writes-reach-w-disks",
  label: "writes reach W disks",
  aspect: "other",
  violation: "writes acknowledged before they were durable",
  statement: "When a write is acknowledged to the client, W machines have it on disk.",
  source: "DeCandia et al., SOSP 2007, §4.5 and §5",
  watches: [node],
  subscriptions: [
    subscribe(node, {
      receives: ["store"],
      events: ["persisted"],
      sends: ["done"],
      effects: ["persist"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const listAcknowledged = readAcknowledged();
    const holdersByVersion = new Map<string, Set<Address>>();
    return (step) => {
      for (const name of listNewlyDurable(step)) {
        const holders = holdersByVersion.get(name) ?? new Set();
        holdersByVersion.set(name, holders.add(step.actor.address));
      }
      for (const { key, version } of listAcknowledged(step)) {
        count();
        const name = formatVersionId(version);
        const { size } = holdersByVersion.get(name) ?? new Set();
        holdersByVersion.delete(name);
        const { writeQuorumSize: writeQuorum } = step.actor.state.setup.config;
        if (size < writeQuorum) {
          return `the write of ${key} was acknowledged with version ${name} on ${counted(size, "disk")}, expected ${writeQuorum}`;
        }
      }
      return checkImmediateResponse(step) ?? checkStandIns(step);
    };
  },
});

/** Lists the IDs of the versions that this step flushed, or found already stored or replaced. */
function listNewlyDurable(step: Step): readonly string[] {
  const roleStep = step.by(node);
  if (roleStep === undefined) return [];
  const { event } = roleStep;
  if (event?.kind !== "message" || event.message.kind !== "store") {
    const stored: string[] = [];
    for (const record of listDurableRecords(roleStep)) {
      if (record.kind !== "keep") continue;
      for (const version of record.versions) stored.push(formatVersionId(version));
    }
    return stored;
  }
  const { state } = roleStep.actor;
  const held = listHeld(state, event.message.key);
  return event.message.versions
    .filter((each) => accountsFor(held, each, state.setup.config))
    .map(formatVersionId);
}

/** A write that is acknowledged on arrival has created no version that could be on disk. */
function checkImmediateResponse(step: Step): string | undefined {
  const { actor, event, effects } = step.by(node)!;
  if (event?.kind !== "message" || event.message.kind !== "forward") return undefined;
  const { kind, request } = event.message.request;
  if (kind === "get") return undefined;
  return effects.some((effect) => effect.kind === "send" && effect.message.kind === "done")
    ? `${actor.address} acknowledged write r${request} before any machine had stored it`
    : undefined;
}

/**
 * Checks that a write addresses at most one copy to each replica, directly or as a hint on a
 * stand-in machine. Two hints for the same replica would merge into one copy when they are handed
 * off.
 */
function checkStandIns(step: Step): string | undefined {
  const { state } = step.by(node)!.actor;
  const write =
    state.failed.size === 0
      ? undefined
      : findCreatedVersion(step) && state.coordinated.get(state.calls);
  if (write === undefined) return undefined;
  // Leave out the coordinator, because it keeps an extra copy if it is not a replica.
  const intendedReplicas = write.contacted
    .filter((target) => target.node !== state.self)
    .map((target) => target.standsFor ?? target.node);
  const repeated = intendedReplicas.find(
    (intendedReplica, index) => intendedReplicas.indexOf(intendedReplica) !== index,
  );
  return repeated && `${state.self} addressed two copies of ${write.key} to ${repeated}`;
}
