/** The clients and checks that a program gets, depending on its handlers. */

import test from "ava";
import * as q from "../../api/index.ts";
import { createScenario, findFailure, writeProgram } from "./programs.test-helper.ts";

const timing = { failover: q.ms(300) };

const detector = (filter: string) => `export default ({ self, nodes, peers, send }) => {
  const heard = {};
  setInterval(() => peers.forEach((peer) => send(peer, { kind: "heartbeat" })), 100);
  const isAlive = (node) => performance.now() - heard[node] < 300;
  return {
    onMessage(from) { heard[from] = performance.now(); },
    view: () => nodes.filter((node) => ${filter}),
  };
};`;

const defineListsItself = (node: q.ProgramRole<never>) =>
  q.defineInvariant({
    ...{ name: "lists-itself", statement: "A node lists itself.", source: "test" },
    watches: [node],
    createCheck:
      ({ count }) =>
      (step) => {
        const { address, state } = step.by(node as q.ProgramRole<string[]>)!.actor;
        count();
        return state.view.includes(address) ? undefined : `${address} is missing`;
      },
  });

function createDetector(node: q.ProgramRole<never>, hasInvariant = true) {
  const checks = { invariants: hasInvariant ? [defineListsItself(node)] : [] };
  return q.protocol({ name: "detector", deploy: node.deploy, timing, checks });
}

test("a program without onRequest is fuzzed without clients, by its invariants [slow]", (t) => {
  const correct = writeProgram(t, detector("node === self || isAlive(node)"));
  t.like(q.fuzz(createDetector(correct), { seeds: 5 }), { runsWithFaults: 5, writesAttempted: 0 });
  const wrong = writeProgram(
    t,
    detector("node === self ? !heard[peers[0]] || peers.some(isAlive) : true"),
  );
  t.throws(() => q.fuzz(createDetector(wrong), { seeds: 20 }), { message: /is missing/ });
});

test("a program with neither clients nor invariants is not a pass", (t) => {
  const system = createDetector(writeProgram(t, detector("true")), false);
  t.throws(() => q.fuzz(system, { seeds: 2 }), { message: /anything to examine/ });
});

test("a program that never responds keeps its clients, and fails [slow]", (t) => {
  const node = writeProgram(
    t,
    "export default () => ({ onRequest: () => new Promise(() => {}) });",
  );
  const system = q.protocol({ name: "silent", deploy: node.deploy, timing });
  t.throws(() => q.fuzz(system, { seeds: 2 }), { message: /could not be read/ });
});

test("a setting that adds onRequest also adds the clients and their checks", (t) => {
  const node = writeProgram(
    t,
    `export default ({ self, settings }) => ({
      view: () => [self],
      ...(settings.serves && { onRequest: () => ({ value: 42 }) }),
    });`,
  );
  const serves = q.onOff({ default: false, meaning: "Handles requests.", source: "test" });
  const checks = { invariants: [defineListsItself(node)] };
  const system = q.protocol({ name: "p", deploy: node.deploy, settings: { serves }, checks });
  t.is(q.fuzz(system, { seeds: 2 }).writesAttempted, 0);
  t.throws(() => q.fuzz(system, { seeds: 2, settings: { serves: "on" } }), {
    instanceOf: q.CheckFailure,
    message: /linearizable|acknowledged/,
  });
});

const withLeader = (leader: string) => `export default ({ self, storage }) => ({
  async onRequest({ kind, key, value }) {
    if (self !== (${leader})) return { rejected: "no-leader" };
    if (kind === "get") return { value: await storage.get(key) };
    await storage.put(key, value);
    return {};
  },
});`;

test("clients find the only node that serves requests [slow]", (t) => {
  const node = writeProgram(t, withLeader('"node-b"'));
  const system = q.protocol({ name: "leader-only", deploy: node.deploy, timing });
  t.true(q.fuzz(system, { seeds: 4 }).writesAcknowledged > 100);
  // There are more nodes than a request has attempts.
  const { requests } = q.simulate(createScenario(node, { zones: "abcdefg" })).cases[0]!.facts!;
  t.true(requests!.total > 10);
  t.is(requests!.served, requests!.total);
});

test("a client leaves a leader that has crashed for good", (t) => {
  const node = writeProgram(t, withLeader('performance.now() < 1000 ? "node-b" : "node-c"'));
  const topology = {
    zones: [..."abc"].map((name) => ({ name, machines: 1, clients: Number(name === "a") })),
    ...q.region,
  };
  const faults = [q.crash({ machine: "node-b", from: q.seconds(1), until: q.seconds(6) })];
  const scenario = createScenario(node, { topology, faults, duration: q.seconds(6) }, {}, [
    q.holds(q.outageAtMost(q.seconds(2))),
  ]);
  t.is(q.simulate(scenario).verdict, "holds");
});

test("a client gives up if no node is the leader", (t) => {
  const node = writeProgram(t, withLeader("undefined"));
  const scenario = createScenario(node, { zones: "abc" }, {}, [q.holds(q.allServed)]);
  t.regex(findFailure(scenario)?.reason ?? "", /no-leader/);
});
