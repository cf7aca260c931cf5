// Checks that the nodes of a protocol converge. With gossip=off, they never communicate.

import { isDeepStrictEqual } from "node:util";
import { defineFinalCheck, ms, onOff, program, protocol, recoversAfterHealing } from "quorate";

const node = program("./gossip-node.mjs");

const nodesConverge = defineFinalCheck({
  name: "nodes-converge",
  statement: "After all faults have healed, all nodes have the same items.",
  source: "the definition of eventual consistency",
  check(world) {
    const nodes = world.instancesOf(node);
    const fail = (reason) => ({ verdict: "broken", checked: nodes.length, reason });
    const starting = nodes.find(({ state }) => state.isStarting);
    if (starting) return fail(`${starting.address} has not finished starting`);

    const keys = new Set(nodes.flatMap(({ state }) => Object.keys(state.view.items)));
    // Empty nodes are equal even if they never communicate.
    if (keys.size === 0) return { verdict: "unknown", checked: 0, reason: "no node has an item" };
    for (const key of keys) {
      const item = nodes[0].state.view.items[key];
      const other = nodes.find(({ state }) => !isDeepStrictEqual(state.view.items[key], item));
      if (other) return fail(`${nodes[0].address} and ${other.address} disagree on ${key}`);
    }
    return { verdict: "holds", checked: nodes.length, reason: "all nodes have the same items" };
  },
});

export default protocol({
  name: "gossip",
  deploy: node.deploy,
  timing: { failover: ms(300) },
  settings: {
    gossip: onOff({ default: true, meaning: "Nodes exchange their items.", source: "example" }),
  },
  guarantees: [
    { kind: "convergence", property: nodesConverge, scope: "Under all faults." },
    { kind: "recovery", property: recoversAfterHealing, scope: "Under all faults." },
  ],
});
