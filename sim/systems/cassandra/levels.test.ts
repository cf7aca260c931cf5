import test from "ava";
import { seconds } from "../../kernel/time.ts";
import { cluster } from "./cluster.test-helper.ts";

const unavailable = { kind: "rejected", reason: "unavailable" };
const done = { kind: "done" };

/**
 * Each case has a replication factor, a level, the number of live replicas, and the outcomes of a
 * write and a read.
 */
const singleDataCenterCases = [
  ["CA-02", 3, "ONE", 1, done],
  ["CA-03", 3, "ONE", 0, unavailable],
  ["CA-04", 3, "TWO", 2, done],
  ["CA-05", 3, "QUORUM", 2, done],
  ["CA-07", 3, "ALL", 2, unavailable],
  ["CA-08", 2, "QUORUM", 1, unavailable],
  ["CA-09", 1, "TWO", 1, unavailable],
  ["CA-10", 5, "QUORUM", 3, done],
  ["CA-11", 5, "QUORUM", 2, unavailable],
] as const;

/** Creates a cluster in which the coordinator is the only node that is not a replica. */
function besideReplicas(replicationFactor: number) {
  const names = Array.from({ length: replicationFactor + 1 }, (_, index) => `x${index + 1}`);
  const trial = cluster({ nodes: replicationFactor + 1, replicationFactor });
  trial.put("x1", "v", "ALL");
  const values = trial.valuesAt(...names);
  const replicas = names.filter((_, index) => values[index] === "v");
  const coordinator = names.find((name) => !replicas.includes(name))!;
  return { coordinator, replicas };
}

for (const [id, replicationFactor, level, alive, expected] of singleDataCenterCases) {
  test(`${id}: ${level} with ${alive} of ${replicationFactor} replicas alive`, (t) => {
    const { coordinator, replicas } = besideReplicas(replicationFactor);
    const nodes = cluster({ nodes: replicationFactor + 1, replicationFactor });
    nodes.crash(...replicas.slice(alive));
    t.like(nodes.put(coordinator, "v", level), expected);
    t.like(nodes.get(coordinator, level), expected);
    nodes.pass(seconds(30));
    const written = expected === done ? "v" : undefined;
    t.deepEqual(nodes.valuesAt(...replicas.slice(0, alive)), Array(alive).fill(written));
  });
}

/** Each case has the number of live replicas in the local and remote data centers. */
const twoDataCenterCases = [
  ["CA-13", "QUORUM", 3, 1, done],
  ["CA-14", "QUORUM", 3, 0, unavailable],
  ["CA-15", "LOCAL_QUORUM", 2, 0, done],
  ["CA-16", "LOCAL_QUORUM", 1, 3, unavailable],
  ["CA-17", "EACH_QUORUM", 2, 2, done],
] as const;

for (const [id, level, local, remote, expected] of twoDataCenterCases) {
  test(`${id}: ${level} with ${local} live local replicas and ${remote} live remote replicas`, (t) => {
    const nodes = cluster({ dataCentres: ["x", "y"] });
    nodes.crash(...["x1", "x2", "x3"].slice(local), ...["y1", "y2", "y3"].slice(remote));
    t.like(nodes.put("x1", "v", level), expected);
    t.like(nodes.get("x1", level), expected);
  });
}

test("CA-19: LOCAL_ONE does not contact another data center", (t) => {
  const nodes = cluster({ nodes: 2, replicationFactor: 1, dataCentres: ["x", "y"] });
  nodes.put("x1", "v", "ALL");
  const [replica, other] = nodes.valuesAt("x1")[0] === "v" ? ["x1", "x2"] : ["x2", "x1"];
  nodes.crash(replica);
  t.like(nodes.put(other, "w", "LOCAL_ONE"), unavailable);
  t.like(nodes.get(other, "LOCAL_ONE"), unavailable);
  t.like(nodes.get(other, "ONE"), { kind: "done", value: "v" });
});

test("CA-01, CA-55: a hint satisfies ANY, and reads do not see the write until the hint is delivered", (t) => {
  const { coordinator, replicas } = besideReplicas(3);
  const nodes = cluster({ nodes: 4 });
  nodes.crash(...replicas);
  t.like(nodes.put(coordinator, "v", "ANY"), done);
  nodes.restart(...replicas);
  nodes.pass(seconds(2));
  t.like(nodes.get(coordinator, "ONE"), { kind: "done", value: undefined });
  nodes.pass(seconds(22));
  t.deepEqual(nodes.valuesAt(...replicas), ["v", "v", "v"]);
});

test("CA-22, CA-23: a write with too few acknowledgments times out after 2 s, is not rolled back, and is hinted", (t) => {
  for (const [silent, answer] of [
    [["x2", "x3"], "failed"],
    [["x3"], "done"],
  ] as const) {
    const nodes = cluster();
    for (const one of silent) nodes.lost.add(`write ${one}`);
    const request = nodes.askOnly("x1", { kind: "put", value: "v", bytes: 10 });
    nodes.pass(seconds(1.9));
    t.is(nodes.answerTo(request)?.kind, answer === "done" ? "done" : undefined);
    t.deepEqual(nodes.valuesAt("x1", "x3"), ["v", undefined]);
    nodes.pass(seconds(0.2));
    t.is(nodes.answerTo(request)?.kind, answer);
    nodes.lost.clear();
    nodes.pass(seconds(20));
    t.deepEqual(nodes.valuesAt("x1", "x2", "x3"), ["v", "v", "v"]);
  }
});

test("CA-25: a read at ALL has no spare replica and times out after 5 s", (t) => {
  const nodes = cluster();
  nodes.lost.add("read x3");
  const request = nodes.askOnly("x1", { kind: "get", consistency: "ALL" });
  nodes.pass(seconds(4.9));
  t.is(nodes.answerTo(request), undefined);
  nodes.pass(seconds(0.2));
  t.like(nodes.answerTo(request), { kind: "failed", reason: "read-timeout" });
});

test("at QUORUM, the third replica replaces an unresponsive one", (t) => {
  const nodes = cluster();
  nodes.put("x1", "v");
  nodes.lost.add("read x2").add("read x3");
  const request = nodes.askOnly("x1", { kind: "get", consistency: "QUORUM" });
  t.is(nodes.answerTo(request), undefined);
  nodes.lost.clear();
  nodes.pass(seconds(3));
  t.like(nodes.answerTo(request), { kind: "done", value: "v" });
});
