import { node } from "../../../sim/systems/dynamo/node.ts";
import { preferenceList } from "../../../sim/systems/dynamo/preference-list.ts";
import { defineProgressGuarantee } from "../../checks/histories/progress-during-faults.ts";

export const dynamoProgress = defineProgressGuarantee({
  scope:
    "Applies to keys with W reachable nodes: any nodes with a sloppy quorum (SOSP '07, §4.6), and otherwise the key's N replicas.",
  inspectCore({ world }, core) {
    const state = world.instancesOf(node).find(({ machine }) => core.has(machine))?.state;
    if (state === undefined) return "no storage node is reachable";
    const ring = { setup: state.setup, joined: state.joined };
    const { sloppyQuorum, replicationFactor, writeQuorumSize } = ring.setup.config;
    return {
      findPartition({ key }) {
        const nodes = preferenceList(ring, key);
        const replicas = nodes.slice(0, replicationFactor);
        const reachable = (sloppyQuorum ? nodes : replicas).filter((each) => core.has(each));
        return reachable.length >= writeQuorumSize ? replicas.join() : undefined;
      },
    };
  },
});
