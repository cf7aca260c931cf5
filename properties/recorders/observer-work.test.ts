import test from "ava";
import myTable from "../../scenarios/catalog/general/my-table.ts";
import { runScenario } from "../../scenarios/engine/run.ts";
import { RoleInstanceView } from "../../sim/kernel/role-instance-view.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { poisson } from "../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../sim/client/workload/keys.ts";
import { openLoop } from "../../sim/client/workload/workload.ts";

/** Returns how often the observers and checks of a recorded run read a role's state, per event. */
function countStateReads(tableBytes: number): number {
  const { prototype } = RoleInstanceView;
  const original = Object.getOwnPropertyDescriptor(prototype, "state")!;
  let reads = 0;
  Object.defineProperty(prototype, "state", {
    get() {
      reads += 1;
      return original.get!.call(this);
    },
  });
  try {
    const scenario = { ...myTable.about!({ bytes: tableBytes }), duration: seconds(1) };
    const workload = openLoop({
      arrivals: poisson({ perSecond: 1_000 }),
      writes: 0.5,
      reads: "strong",
      keys: uniformKeys({ keys: 100_000 }),
      table: "my-table",
    });
    const options = { seed: 1, changes: {}, mode: "fast", record: true, workload } as const;
    const { events } = runScenario(scenario, options).recording.cases[0]!.result;
    return reads / events;
  } finally {
    Object.defineProperty(prototype, "state", original);
  }
}

test("observers do no more work per event on a table with 100 times the partitions [long]", (t) => {
  const [small, large] = [countStateReads(50e9), countStateReads(5e12)];
  t.log({ small, large });
  t.true(small > 1);
  t.true(large < 1.25 * small, `${large} reads per event, compared with ${small}`);
});
