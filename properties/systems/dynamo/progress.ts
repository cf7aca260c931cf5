import { client } from "../../../sim/client/client.ts";
import { node } from "../../../sim/systems/dynamo/node.ts";
import { preferenceList } from "../../../sim/systems/dynamo/preference-list.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";

export const dynamoProgress = defineProgressGuarantee({
  scope:
    "Applies to keys with W reachable nodes: any nodes with a sloppy quorum (SOSP '07, §4.6), and otherwise the key's N replicas. Any node can coordinate (§4.5), so in a partial partition, each node that requests can reach needs W of them. A node that receives forwarded requests must also reach the client, because failure detection is local to the forwarding node (§4.8.3) and the model's coordinators respond directly.",
  inspectCore({ world }, core, { connects }) {
    const state = world.instancesOf(node).find(({ machine }) => core.has(machine))?.state;
    if (state === undefined) return "no storage node is reachable";
    const ring = { setup: state.setup, joined: state.joined };
    const { sloppyQuorum, replicationFactor, writeQuorumSize } = ring.setup.config;
    const coordinators = world
      .instancesOf(node)
      .filter(({ machine }) => !core.has(machine) && [...core].some((it) => connects(it, machine)));
    const clientMachines = new Map<string, string>(
      world.instancesOf(client).map((it) => [it.address, it.machine]),
    );
    return {
      findPartition({ key, process }) {
        const nodes = preferenceList(ring, key);
        const replicas = nodes.slice(0, replicationFactor);
        const hasQuorum = (isReachable: (machine: string) => boolean) =>
          (sloppyQuorum ? nodes : replicas).filter(isReachable).length >= writeQuorumSize;
        const hasFallbacks = sloppyQuorum && replicas.some((it) => !core.has(it));
        const receivesForwards = (machine: string) =>
          nodes.length > replicationFactor &&
          (hasFallbacks || replicas.some((it) => it === machine));
        const canCoordinate = ({ machine }: { readonly machine: string }) =>
          hasQuorum((it) => connects(machine, it)) &&
          (!receivesForwards(machine) || connects(machine, clientMachines.get(process)!));
        return hasQuorum((it) => core.has(it)) && coordinators.every(canCoordinate)
          ? replicas.join()
          : undefined;
      },
    };
  },
});
