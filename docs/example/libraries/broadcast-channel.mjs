// The leader election of broadcast-channel. It assumes that messages arrive within its response time.
import { BroadcastChannel, createLeaderElection } from "broadcast-channel";

export default ({ peers, send }) => {
  const state = {};
  const transport = {
    type: "quorate",
    canBeUsed: () => true,
    create: () => state,
    close() {},
    averageResponseTime: () => 50,
    microSeconds: () => 1_000 * Date.now(),
    onMessage: (_state, listener) => Object.assign(state, { listener }),
    async postMessage(_state, envelope) {
      for (const peer of peers) send(peer, envelope);
    },
  };
  const channel = new BroadcastChannel("election", { type: "quorate", methods: transport });
  const elector = createLeaderElection(channel, { fallbackInterval: 300 });
  elector.awaitLeadership();
  return {
    onMessage: (_from, envelope) => state.listener?.(envelope),
    view: () => ({ isLeader: elector.isLeader }),
  };
};
