// npm install @markwylde/liferaft@1.4.0 memdown@6, then: npx quorate fuzz ./liferaft.mjs
import * as q from "quorate";

const node = q.program("./liferaft-node.cjs");

const system = q.protocol({
  name: "liferaft",
  timing: { failover: q.ms(300) },
  deploy: node.deploy,
  status: q.statusOf(node, ({ view }) =>
    view.isLeader ? { text: "leader", state: "serving" } : { text: "follower", state: "standby" },
  ),
});

export default q.scenario({
  name: "liferaft",
  question: "Does a committed write survive network partitions?",
  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 1 })),
    ...q.region,
  },
  workload: q.openLoop({
    arrivals: q.poisson({ perSecond: 15 }),
    writes: 0.5,
    keys: q.uniformKeys({ keys: 2 }),
  }),
  faults: [],
  // The log is in memory, so a crash would lose it through no fault of the library.
  randomFaults: { intensity: 1, dense: true, kinds: ["cut"] },
  duration: q.seconds(3),
  cases: [{ system, expect: [q.holds(q.linearizable)] }],
});
