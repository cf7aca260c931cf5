/**
 * Detects, from coordinator steps, the versions that were acknowledged to clients. A version
 * becomes pending when its coordinator writes it to disk, and is acknowledged when the coordinator
 * sends a "done" response that names it.
 */

import type { Done } from "../../../sim/parts/requests/operation.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import {
  formatVersionId,
  parseContext,
  parseFastestNode,
  type Version,
} from "../../../sim/systems/dynamo/versions.ts";
import type { Step } from "../../contracts/property.ts";

export interface WrittenVersion {
  readonly key: string;
  readonly version: Version;
}

/**
 * Creates a reader for one run. It returns the versions that a step acknowledged, which is usually
 * none.
 */
export function readAcknowledged(): (step: Step) => readonly WrittenVersion[] {
  const pending = new Map<string, WrittenVersion>();
  return (step) => {
    const roleStep = step.by(node);
    if (roleStep === undefined) return none;
    const { actor, effects } = roleStep;
    let acknowledged: WrittenVersion[] | undefined;
    for (const effect of effects) {
      if (effect.kind === "persist" && effect.record.kind === "keep") {
        // Only a coordinator sends "stored" to itself.
        const { key, versions, tell: ack } = effect.record;
        if (ack?.to !== actor.address || ack.message.kind !== "stored") continue;
        for (const version of versions) pending.set(formatVersionId(version), { key, version });
      } else if (effect.kind === "send" && effect.message.kind === "done" && pending.size > 0) {
        const name = findAcknowledgedName(effect.message, actor.state.name);
        const written = name === undefined ? undefined : pending.get(name);
        if (name === undefined || written === undefined) continue;
        pending.delete(name);
        (acknowledged ??= []).push(written);
      }
    }
    return acknowledged ?? none;
  };
}

/**
 * Returns the name of the version that a write response acknowledges. The request ID cannot
 * identify the version, because a request may arrive twice. Returns undefined for a read response,
 * which is recognized because it names the node that responded first.
 */
function findAcknowledgedName({ context }: Done, coordinator: string): string | undefined {
  if (context === undefined || parseFastestNode(context) !== "") return undefined;
  const coordinatorEntries = parseContext(context).clock.filter(
    ({ node: name }) => name === coordinator || name.startsWith(`${coordinator}/`),
  );
  if (coordinatorEntries.length === 0) return undefined;
  // The entry with the highest count is the newest, because a coordinator uses one counter for all
  // of its versions, even under different names.
  return formatVersionId(
    coordinatorEntries.reduce((last, each) => (each.count > last.count ? each : last)),
  );
}

const none: readonly WrittenVersion[] = [];
