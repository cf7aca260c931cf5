import { assert } from "./assert.ts";
import type { Network } from "./hardware/network.ts";
import { eventKinds } from "./pending-events.ts";
import type { RoleInstance } from "./role-instance.ts";
import type { RoleRegistry } from "./role-registry.ts";
import type { Run } from "./run.ts";

const { message, served, retransmit, timer, flushed, fetched, hosted } = eventKinds;
const linkEvents: readonly number[] = [message, served, retransmit];
const roleEvents: readonly number[] = [timer, flushed, fetched, hosted];

/**
 * Frees the unhosted roles to which no event refers, with their disks, links and addresses. The
 * other roles and links are renumbered in the same order.
 */
export function collectUnhostedRoles(run: Run, registry: RoleRegistry, network: Network): void {
  const { instances, machines, unhostedCount } = registry;
  // A collection visits every role, so it waits until it can free a fixed share of them.
  if (4 * unhostedCount <= instances.length) return;
  assert(run.recorder.trace === undefined, "a trace needs the index of every role");
  const { queue, kind, target } = run.pending;
  const slots = [...machines.values()].flatMap(({ held }) => held.map(({ slot }) => slot));
  queue.forEach((slot) => void slots.push(slot));
  const targets = new Map<number, { readonly index: number }>();
  const kept = new Set(instances.filter((instance) => instance?.present));
  for (const slot of slots) {
    if (linkEvents.includes(kind[slot]!)) {
      const link = network.links[target[slot]!]!;
      targets.set(slot, link);
      kept.add(link.from).add(link.to);
    } else if (roleEvents.includes(kind[slot]!)) {
      const instance = instances[target[slot]!]!;
      targets.set(slot, instance);
      kept.add(instance);
    }
  }
  const isKept = (instance: RoleInstance): boolean => kept.has(instance);
  registry.retain(isKept);
  network.retain(isKept);
  for (const [slot, { index }] of targets) target[slot] = index;
}
