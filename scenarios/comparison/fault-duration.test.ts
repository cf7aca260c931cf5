import test from "ava";
import { poisson, workers } from "../../sim/client/workload/arrivals.ts";
import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import { seconds } from "../../sim/kernel/time.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import networkPartition from "../catalog/generated/network-partition.generated.ts";
import type { Scenario } from "../engine/scenario.ts";
import { findListedSystem } from "../systems/registry/databases.ts";
import { listWorkloads } from "./base-case.ts";
import { extendLeaderFault } from "./fault-duration.ts";

test("only a constant rate that was not chosen for comparisons is lowered", async (t) => {
  const systems = [await findListedSystem("relational")!.load([])];
  const extend = (scenario: Scenario, options = {}) =>
    listWorkloads(
      extendLeaderFault(scenario, systems, { seed: 1, lowersRate: true, ...options })!.scenario,
    )[0]!.arrivals;
  t.like(extend(leaderCrash), { perSecond: 22 });
  t.like(extend(leaderCrash, { lowersRate: false }), { perSecond: 100 });
  t.like(extend({ ...leaderCrash, duration: seconds(80) }, { keepsLength: true }), {
    perSecond: 100,
  });
  t.like(extend(networkPartition), { perSecond: 60 });
  const stepped = poisson({ perSecond: 50, rates: [{ from: seconds(2), perSecond: 90 }] });
  for (const arrivals of [stepped, workers({})]) {
    const workload = { ...(leaderCrash.workload as DrawnWorkload), arrivals };
    t.is(extend({ ...leaderCrash, workload }), arrivals);
  }
});
