/** The default DynamoDB client has no timeout, so the servers must end every request. */

import test from "ava";
import { runEachSystem } from "../run-file.test-helper.ts";

const faults = [
  { isolate: "c" },
  { crash: "leader" },
  { crash: "router-a-1" },
  { crash: "routers" },
  { pause: "routers" },
  { partition: ["balancer-b", "routers"] },
  { crash: "metadata-servers" },
  { crash: "admission-servers" },
  { crash: "followers" },
  { crash: "balancer-a" },
  { isolate: "balancer-a" },
];
const coordinatorFaults = [{ crash: "coordinator-a-1" }, { pause: "transaction-coordinators" }];

for (const [requests, own] of [
  ["put", faults],
  ["transact-put", [...faults, ...coordinatorFaults]],
] as const) {
  test(`no ${requests} still waits long after a fault has ended [slow]`, async (t) => {
    for (const fault of own) {
      const file = {
        systems: "dynamodb",
        workload: { rate: "40/s:12s,1/s", keys: 1_000, requests },
        faults: [{ at: "2s", ...fault, for: "5s" }],
        duration: "30s",
      };
      const { attempts } = (await runEachSystem(JSON.stringify(file)))[0]!;
      const waiting = attempts.filter(
        ({ invoked, completed = Infinity }) => invoked < 20e6 && completed > 25e6,
      );
      t.true(attempts.length > 400);
      t.is(waiting.length, 0, JSON.stringify(fault));
    }
  });
}
