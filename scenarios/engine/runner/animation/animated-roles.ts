/**
 * Chooses the roles that an animation draws, and names them. A role's `part` is "client", "keeper"
 * (a replica) or "between" (an intermediary). `copies` lists the changes to each replica's value of
 * the animated item, and a system's `stores` says whether a replica belongs to a table or a GSI.
 */

import { getSystemChecks } from "../../../../properties/contracts/system-checks.ts";
import type {
  Animation,
  AnimationRole,
  AnimationStep,
  ReplicaValueChange,
} from "../../../../properties/results/animation.ts";
import type { Assembled } from "../prepare/assemble.ts";

/** If more roles than this have a status, those without a replica of the item are omitted. */
const maxRolesWithStatus = 6;
const maxReplicas = 9;

function listReplicaRoles(
  copies: readonly ReplicaValueChange[],
  rolesWithStatus: ReadonlySet<string>,
): ReadonlySet<string> {
  return new Set([
    ...copies.map(({ role }) => role),
    ...(rolesWithStatus.size > maxRolesWithStatus ? [] : rolesWithStatus),
  ]);
}

export function selectAnimatedRoles(
  steps: readonly AnimationStep[],
  { copies, statuses }: Pick<Animation, "copies" | "statuses">,
  { placements, deployment, clientGroups, system }: Assembled,
): readonly AnimationRole[] {
  const messageRoles = steps.flatMap(({ messages, client }) =>
    messages.flatMap(({ from, to }) => [from, to]).concat(client ?? []),
  );
  // A replica that joins a group later, or that it lost earlier, appears only if it has messages.
  const start = steps[0]!.from;
  const present = statuses.filter(
    ({ group, from, until, look }) =>
      group === undefined || (from <= start && until >= start && look !== "down"),
  );
  const rolesWithStatus = new Set(present.map(({ role }) => role));
  const members = new Set(present.flatMap(({ role, group }) => (group ? role : [])));
  const candidates = listReplicaRoles(copies, rolesWithStatus);
  const rolesWithItem = new Set(
    copies.flatMap(({ role, text }) => (text === "nothing" ? [] : [role])),
  );
  // If there are too many, keep only the roles that hold the item or take part in a message.
  const replicas =
    candidates.size <= maxReplicas
      ? candidates
      : new Set(
          [...candidates].filter((role) => rolesWithItem.has(role) || messageRoles.includes(role)),
        );
  const participants = new Set([...(members.size > 0 ? members : replicas), ...messageRoles]);
  const zones = new Map(deployment.machines.map(({ name, zone }) => [name, zone]));
  const clients = new Set(
    clientGroups.flatMap((group) => group.clients.map(({ address }) => address as string)),
  );
  const { stores } = getSystemChecks(system);
  const visibleRoles = placements.filter(({ address }) => participants.has(address));
  const hasTableAndIndex =
    new Set(visibleRoles.flatMap((placement) => stores?.(placement) ?? [])).size > 1;
  return visibleRoles.map((placement): AnimationRole => {
    const { address: role, machine } = placement;
    const place = { role, machine, zone: zones.get(machine) ?? "" };
    if (clients.has(role)) return { ...place, part: "client" };
    const storeKind = stores?.(placement);
    if (storeKind === undefined && !replicas.has(role) && !rolesWithStatus.has(role))
      return { ...place, part: "between", label: placement.role.name.replaceAll("-", " ") };
    return {
      ...place,
      part: "keeper",
      ...(hasTableAndIndex && storeKind !== undefined && { stores: storeKind }),
    };
  });
}

/**
 * A storage node hands each message to a replica on its own machine. The two are drawn as one, so
 * that a request visibly goes to the leader.
 */
export function mergeHosts(
  steps: readonly AnimationStep[],
  roles: readonly AnimationRole[],
): Pick<Animation, "steps" | "roles"> {
  const listHosted = (host: string): readonly string[] =>
    roles.flatMap(({ role, machine, part }) =>
      part === "keeper" && machine === host && role !== host ? [role] : [],
    );
  const hosts = new Set(
    roles.flatMap(({ role, part }) =>
      part === "between" && listHosted(role).length > 0 ? [role] : [],
    ),
  );
  const merged = steps.map((step) => {
    const { messages } = step;
    const resolveReplica = (role: string, index: number): string => {
      if (!hosts.has(role)) return role;
      const hosted = listHosted(role);
      // The replica is the one that the host talks to nearest to this message.
      const peersByDistance = messages
        .map((message, at) => ({ ...message, distance: Math.abs(at - index) }))
        .sort((one, other) => one.distance - other.distance)
        .flatMap(({ from, to }) => (from === role ? [to] : to === role ? [from] : []));
      // An update that never arrives was meant for the index, whose replicas are placed last.
      const fallback = hosted.at(step.requests.length > 0 ? 0 : -1)!;
      const nearby = messages[index]!.fate === "dropped" ? [] : peersByDistance;
      return nearby.find((peer) => hosted.includes(peer)) ?? fallback;
    };
    return {
      ...step,
      messages: messages
        .map((each, index) => ({
          ...each,
          from: resolveReplica(each.from, index),
          to: resolveReplica(each.to, index),
        }))
        .filter(({ from, to }) => from !== to),
    };
  });
  return { steps: merged, roles: roles.filter(({ role }) => !hosts.has(role)) };
}
