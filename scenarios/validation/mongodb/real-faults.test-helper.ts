/** Applies a fault to a real replica set while a client increments a counter ten times per second. */

import { setTimeout as sleep } from "node:timers/promises";
import type { MongoClientOptions } from "mongodb";
import type { RealMember, RealReplicaSet, Roles } from "./real-replica-set.test-helper.ts";
import type { Experiment, Outcome } from "./simulated-faults.test-helper.ts";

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
  // All members must have the counter, so that no failover can roll it back.
  await collection.insertOne({ ...counter, n: 0 }, { writeConcern: { w: 3 } });
  const ackTimes: number[] = [];
  const increments: Promise<unknown>[] = [];
  const load = setInterval(() => {
    const increment = collection.updateOne(counter, { $inc: { n: 1 } });
    // A failed increment counts as sent but not acknowledged.
    increments.push(increment.then(() => ackTimes.push(performance.now()), String));
  }, 100);
  let after: Roles;
  try {
    // The fault starts at a random point in the heartbeat interval.
    await sleep(1_000 + 2_000 * Math.random());
    await applyFault(experiment, before);
    after = await set.waitUntilHealthy();
    await sleep(1_000);
  } finally {
    clearInterval(load);
  }
  await Promise.all(increments);
  // Let the old primary take part in the next experiment's election.
  if (experiment.fault === "step-down") await before.primary.command({ replSetFreeze: 0 });
  const final = await collection.findOne(counter, { readConcern: { level: "linearizable" } });
  await client.close();
  return {
    sent: increments.length,
    acknowledged: ackTimes.length,
    counter: final!.n,
    hasNewPrimary: after.primary !== before.primary,
    outage: Math.max(...ackTimes.slice(1).map((time, index) => time - ackTimes[index]!)) / 1_000,
  };
}
