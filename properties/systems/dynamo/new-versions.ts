/** Detects when a coordinator creates the version for a write, and when it stores that version. */

import type { Address } from "../../../sim/kernel/role.ts";
import type { DynamoRecord } from "../../../sim/systems/dynamo/messages.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import type { Version } from "../../../sim/systems/dynamo/versions.ts";
import type { Step } from "../../contracts/property.ts";

export interface NewVersion {
  readonly key: string;
  readonly version: Version;
}

/** Returns the version that this step created but has not yet flushed, or undefined. */
export function findCreatedVersion(step: Step): NewVersion | undefined {
  const roleStep = step.by(node);
  if (roleStep === undefined) return undefined;
  for (const effect of roleStep.effects) {
    const created =
      effect.kind === "persist"
        ? getCoordinatorVersion(roleStep.actor.address, effect.record)
        : undefined;
    if (created !== undefined) return created;
  }
  return undefined;
}

/**
 * Returns the version that this step flushed to the coordinator's disk. Until then, no other
 * machine knows the version and a crash discards it.
 */
export function findStoredVersion(step: Step): NewVersion | undefined {
  const roleStep = step.by(node);
  const event = roleStep?.event;
  return event?.kind === "persisted"
    ? getCoordinatorVersion(roleStep!.actor.address, event.record)
    : undefined;
}

/**
 * Returns the version in a disk record if this node wrote it as coordinator. Only a coordinator
 * sends "stored" to itself.
 */
function getCoordinatorVersion(coordinator: Address, record: DynamoRecord): NewVersion | undefined {
  if (record.kind !== "keep") return undefined;
  const { key, versions, tell: ack } = record;
  const [version] = versions;
  if (ack?.to !== coordinator || ack.message.kind !== "stored") return undefined;
  return version === undefined ? undefined : { key, version };
}
