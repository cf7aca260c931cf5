/** Applies a fault to a real replica set while a client increments a counter at a constant rate. */

import { setTimeout as sleep } from "node:timers/promises";
import type { MongoClientOptions } from "mongodb";
import type { Operation } from "../../../sim/client/history.ts";
import { longestOutage } from "../../../sim/client/outage.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import type { RealMember, RealReplicaSet, Roles } from "./real-replica-set.test-helper.ts";
import { type Experiment, getRate, type Outcome } from "./simulated-faults.test-helper.ts";

export async function pause(members: readonly RealMember[], seconds: number): Promise<void> {
  for (const member of members) member.signal("SIGSTOP");
  await sleep(1_000 * seconds);
  for (const member of members) member.signal("SIGCONT");
}

async function applyFault({ fault, seconds }: Experiment, roles: Roles): Promise<void> {
  const { primary, secondaries } = roles;
  switch (fault) {
    case "pause-secondaries":
      return pause(secondaries, seconds);
    case "pause-primary":
      return pause([primary], seconds);
    case "step-down":
      return void (await primary.command({ replSetStepDown: 60 }));
    case "kill":
    case "restart":
      await Promise.all([
        primary.stop(fault === "kill" ? "SIGKILL" : "SIGTERM"),
        sleep(1_000 * seconds),
      ]);
      return primary.start();
  }
}

let counters = 0;

const now = (): SimTime => Math.round(1_000 * performance.now()) as SimTime;

export async function runOnRealSet(
  set: RealReplicaSet,
  experiment: Experiment,
  options: MongoClientOptions = {},
): Promise<Outcome> {
  const before = await set.waitUntilHealthy();
  const w = experiment.writes === "w:1" ? 1 : "majority";
  const client = await set.connect({ ...options, w });
  const collection = client.db("test").collection<{ _id: number; n: number }>("counters");
  const counter = { _id: ++counters };
  // All members must have the counter, which also shows that they all replicate.
  await collection.insertOne({ ...counter, n: 0 }, { writeConcern: { w: 3 } });
  const increment = async (): Promise<Operation> => {
    const invoked = now();
    const outcome = await collection.updateOne(counter, { $inc: { n: 1 } }).then(
      () => "ok",
      () => "info",
    );
    return { kind: "update", phase: "load", invoked, completed: now(), outcome } as Operation;
  };
  const increments: Promise<Operation>[] = [];
  const load = setInterval(() => increments.push(increment()), 1_000 / getRate(experiment));
  let faultAt: SimTime;
  let after: Roles;
  try {
    // The fault starts at a random point in the heartbeat interval.
    await sleep(1_000 + 2_000 * Math.random());
    faultAt = now();
    await applyFault(experiment, before);
    after = await set.waitUntilHealthy();
    await sleep(1_000);
  } finally {
    clearInterval(load);
  }
  const operations = await Promise.all(increments);
  const outage = longestOutage({ operations }, faultAt, operations.at(-1)!.invoked);
  // Let the old primary take part in the next experiment's election.
  if (experiment.fault === "step-down") await before.primary.command({ replSetFreeze: 0 });
  const final = await collection.findOne(counter, { readConcern: { level: "linearizable" } });
  await client.close();
  return {
    sent: increments.length,
    acknowledged: operations.filter(({ outcome }) => outcome === "ok").length,
    counter: final!.n,
    hasNewPrimary: after.primary !== before.primary,
    outage: outage.length / 1_000_000,
  };
}
