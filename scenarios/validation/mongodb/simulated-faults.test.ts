import test from "ava";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { restart } from "../../../sim/faults/restart.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import {
  experiments,
  simulateExperiment,
  simulateIncrements,
} from "./simulated-faults.test-helper.ts";

/** The bounds of each experiment's outage in seconds: the pause, or the election timeout. */
const outageBounds = [
  [1.2, 2.3],
  [2.7, 3.5],
  [14.7, 16.4],
  [9.5, 12],
  [9.5, 12],
  [0, 1],
  [0, 1],
] as const;

for (const [index, experiment] of experiments.entries()) {
  test(`${experiment.name}: each increment is applied once [check]`, (t) => {
    const { outcome, result } = simulateExperiment(experiment, 7);
    const { sent, outage } = outcome;
    const hasNewPrimary = experiment.fault !== "pause-secondaries";
    t.like(outcome, { acknowledged: sent, counter: sent, hasNewPrimary });
    const [min, max] = outageBounds[index]!;
    t.true(outage >= min && outage <= max, `${outage} s`);
    t.is(result.verdict, "holds");
  });
}

const longPause = experiments[1]!;

for (const shards of [undefined, 1]) {
  test(`a ${shards ? "router" : "driver"}'s retry after a timeout is recognized`, (t) => {
    const options = { socketTimeout: seconds(1), ...(shards && { shards }) };
    const { outcome, writes } = simulateExperiment(longPause, 7, options);
    t.is(outcome.counter, outcome.sent);
    t.true(writes.some(({ replayed }) => replayed));
    t.true(
      writes.some(({ error }) => error === "time-out"),
      "there is only one retry",
    );
    const bugs = ["retried-writes-run-twice"] as const;
    const { properties } = simulateExperiment(longPause, 7, { ...options, bugs }).result;
    t.is(properties.find(({ name }) => name === "mongodb-writes-apply-once")?.verdict, "broken");
  });
}

/** The primary loses power, and its return resets the connections of the writes sent meanwhile. */
const powerLoss = [crash({ machine: "storage-a-1", from: seconds(3), until: seconds(5) })];

test("without retryWrites, the writes in flight at a crash have an unknown outcome", (t) => {
  const { outcome, writes } = simulateIncrements({ retryWrites: false }, powerLoss);
  t.true(outcome.acknowledged < outcome.sent);
  // The writes that were still waiting for a connection fail definitely, and follow the others.
  const outcomes = new Set(writes.map(({ outcome, error }) => `${outcome} ${error}`));
  t.deepEqual([...outcomes], ["ok undefined", "info network-error", "fail network-error"]);
  const unknown = writes.filter((write) => write.outcome === "info").length;
  t.true(outcome.counter <= outcome.acknowledged + unknown);
});

test("a retry that finds no primary reports the first attempt's unknown outcome", (t) => {
  const { writes } = simulateIncrements({ serverSelectionTimeout: seconds(1) }, powerLoss);
  const outcomes = new Set(writes.map(({ outcome, error }) => `${outcome} ${error}`));
  t.deepEqual(outcomes, new Set(["ok undefined", "info network-error", "fail no-primary"]));
});

test("a write that exceeds wtimeout is not retried and stays applied", (t) => {
  const { outcome, writes } = simulateExperiment(longPause, 7, { writeTimeout: ms(500) });
  const failed = writes.filter(({ error }) => error !== undefined);
  t.true(failed.length > 10);
  for (const { error, invoked, completed } of failed) {
    t.is(error, "write-concern-timeout");
    t.is(Math.round((completed! - invoked) / ms(10)), 50);
  }
  t.is(outcome.counter, outcome.sent);
});

test("a driver notices a primary that restarts between two of its checks", (t) => {
  const fault = crash({ machine: "storage-a-1", from: ms(3_050), until: ms(3_450) });
  const { writes } = simulateIncrements({}, [fault]);
  t.true(writes.every(({ outcome }) => outcome === "ok"));
});

test("replication resumes with the first retransmission after a short network partition", (t) => {
  const groups = [["a"], ["b", "c"]];
  const { outcome } = simulateIncrements({}, [
    networkPartition({ groups, from: seconds(3), until: seconds(5) }),
  ]);
  // The oplog stream retransmits 0.2, 0.6, 1.4 and 3 s after its first loss.
  t.true(outcome.outage > 2.9 && outcome.outage < 3.3, `${outcome.outage} s`);
});

test("a rolling restart hands over and needs no election timeout", (t) => {
  const faults = ["c", "a", "b"].map((zone, index) => {
    const from = 2 + 7 * index;
    return restart({ machine: `storage-${zone}-1`, from: seconds(from), until: seconds(from + 1) });
  });
  const { outcome } = simulateIncrements({ shutdownTimeout: seconds(2) }, faults);
  t.like(outcome, { acknowledged: outcome.sent, counter: outcome.sent, hasNewPrimary: true });
  t.true(outcome.outage < 3.2, `${outcome.outage} s`);
});
