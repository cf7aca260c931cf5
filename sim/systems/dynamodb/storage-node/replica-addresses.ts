/**
 * Caches the address of each partition's replica on a storage node. Looking up a newly built string
 * in a map would cost more than the rest of forwarding a message. The addresses depend only on the
 * setup, so they are cached per setup and are not part of the state.
 */

import type { Address } from "../../../kernel/role.ts";
import { type Ballot, createBallot } from "../../../parts/replication/ballot.ts";
import { getHostAddress, replicaOn } from "../tables.ts";
import type { NodeSetup } from "./node-setup.ts";

/**
 * The address and initial placement of a partition's replica on this node, whether or not the node
 * hosts it.
 */
interface LocalPlacement {
  readonly replica: Address;
  readonly isInitialMember: boolean;
  /** If the replica is the initial leader: its ballot and its followers' nodes. */
  readonly initialLeadership:
    | { readonly ballot: Ballot; readonly peers: readonly Address[] }
    | undefined;
}

interface Node {
  readonly self: Address;
  readonly setup: NodeSetup;
}

const placementsBySetup = new WeakMap<NodeSetup, Map<string, LocalPlacement>>();

export function getLocalPlacement({ self, setup }: Node, partition: string): LocalPlacement {
  let placements = placementsBySetup.get(setup);
  if (placements === undefined) {
    placements = new Map();
    placementsBySetup.set(setup, placements);
  }
  let placement = placements.get(partition);
  if (placement === undefined) {
    placement = createPlacement(self, setup, partition);
    placements.set(partition, placement);
  }
  return placement;
}

export function forgetLocalPlacement({ setup }: Node, partition: string): void {
  placementsBySetup.get(setup)?.delete(partition);
}

function createPlacement(self: Address, { routes }: NodeSetup, partition: string): LocalPlacement {
  const replica = replicaOn(partition, self);
  const { members = [], leader } = routes.get(partition) ?? {};
  const isInitialMember = members.includes(replica);
  if (leader !== replica) return { replica, isInitialMember, initialLeadership: undefined };
  const peers = members.filter((member) => member !== replica).map(getHostAddress);
  return {
    replica,
    isInitialMember,
    initialLeadership: { ballot: createBallot(1, members.indexOf(replica)), peers },
  };
}

export const getLocalReplicaAddress = (node: Node, partition: string): Address =>
  getLocalPlacement(node, partition).replica;
