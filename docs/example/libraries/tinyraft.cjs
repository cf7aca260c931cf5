// TinyRaft only elects a leader. It stores nothing, so it is not meant to survive a crash.
const TinyRaft = require("tinyraft");

module.exports = ({ self, nodes, send }) => {
  const timeouts = { electionTimeout: 300, heartbeatTimeout: 100, leadershipTimeout: 250 };
  const raft = new TinyRaft({ nodes, nodeId: self, send, ...timeouts });
  raft.start();
  return {
    onMessage: (from, message) => raft.onReceive(from, message),
    view: () => ({ term: raft.term, isLeader: raft.state === TinyRaft.LEADER }),
  };
};
