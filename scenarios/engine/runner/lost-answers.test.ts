import test from "ava";
import type { Call } from "../../../sim/client/call.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { oneWayPartition } from "../../../sim/faults/one-way-cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";

import { region } from "../../../sim/parts/replication/region.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { scenario } from "../scenario.ts";
import { simulate } from "../testing/simulate.ts";

const place = { key: "k", table: "t" };
const put = { kind: "put", ...place, bytes: 3_000, condition: undefined } as const;
const get = { kind: "get", ...place, bytes: 1, consistency: "strong" } as const;
const transactPut = {
  kind: "transact-write",
  ...{ key: "", table: "t", bytes: 3_000, token: false },
  actions: [{ ...put, value: 1 }],
} as const;
const transactGet = { kind: "transact-get", key: "", bytes: 1, items: [place] } as const;

/**
 * Returns the capacity units billed for these requests, whose responses are lost from the third
 * second on.
 */
function billed(calls: readonly Call[], faults: readonly FaultSpec[] = [unheard]) {
  const { cases } = simulate(
    scenario({
      ...{ name: "lost-answers", question: "Are lost answers paid for?", source: "a test" },
      claims: [],
      topology: {
        zones: ["a", "b", "c"].map((name) => ({
          name,
          machines: 1,
          clients: name === "a" ? 1 : 0,
        })),
        ...region,
      },
      workload: scriptedWorkload(
        calls.map((call, index) => ({ at: seconds(1 + 2 * index), client: 0, call })),
      ),
      client: { retries: false },
      faults,
      duration: seconds(8),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [{ name: "t", capacity: { mode: "on-demand" }, partitions: 1 }],
            transactions: true,
          }),
          expect: [],
        },
      ],
    }),
  );
  const { billedReadUnits, billedWriteUnits, acknowledged } = cases[0]!.measures;
  return [billedReadUnits?.value, billedWriteUnits?.value, acknowledged?.value];
}

const unheard = oneWayPartition({
  senders: ["balancer-a"],
  receivers: ["clients-a"],
  from: seconds(2),
  until: seconds(8),
});

test("an executed request is billed even if its response is lost", (t) => {
  const refused = { ...put, condition: { kind: "absent" } } as const;
  t.deepEqual(billed([put, get]), [1, 3, 1]);
  t.deepEqual(billed([put, refused]), [0, 6, 1]);
  t.deepEqual(billed([put, transactGet]), [2, 3, 1]);
  t.deepEqual(billed([put, transactPut]), [0, 9, 1]);
});

test("a transaction whose coordinator crashed is billed once another coordinator completes it", (t) => {
  for (const after of [3, 5]) {
    const dies = crash({
      machine: "coordinator-a-1",
      from: ms(3_000 + after),
      until: seconds(8),
    });
    t.deepEqual(billed([put, transactPut], [dies]), [0, 9, 1]);
  }
});
