import { node } from "../../../sim/systems/dynamo/node.ts";
import { preferenceList } from "../../../sim/systems/dynamo/preference-list.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";

export const dynamoProgress = defineProgressGuarantee({
  scope:
    "Applies to keys with W reachable nodes: any nodes with a sloppy quorum (SOSP '07, §4.6), and otherwise the key's N replicas. Any node can coordinate (§4.5), so in a partial partition, each node that requests can reach needs W of them.",
  inspectCore({ world }, core, { connects }) {
    const state = world.instancesOf(node).find(({ machine }) => core.has(machine))?.state;
    if (state === undefined) return "no storage node is reachable";
    const ring = { setup: state.setup, joined: state.joined };
    const { sloppyQuorum, replicationFactor, writeQuorumSize } = ring.setup.config;
    const coordinators = world
      .instancesOf(node)
      .filter(({ machine }) => !core.has(machine) && [...core].some((it) => connects(it, machine)));
    return {
      findPartition({ key }) {
        const nodes = preferenceList(ring, key);
        const replicas = nodes.slice(0, replicationFactor);
        const hasQuorum = (isReachable: (machine: string) => boolean) =>
          (sloppyQuorum ? nodes : replicas).filter(isReachable).length >= writeQuorumSize;
        return hasQuorum((it) => core.has(it)) &&
          coordinators.every(({ machine }) => hasQuorum((it) => connects(machine, it)))
          ? replicas.join()
          : undefined;
      },
    };
  },
});
