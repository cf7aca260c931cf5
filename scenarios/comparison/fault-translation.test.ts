import test from "ava";
import { crash } from "../../sim/faults/crash.ts";
import { packetLoss } from "../../sim/faults/packet-loss.ts";
import { seconds } from "../../sim/kernel/time.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import { portScenario } from "./port-scenario.ts";

test("faults on one replication group hit the corresponding machines of the fleet", async (t) => {
  const time = { from: seconds(1), until: seconds(2) };
  const faults = [
    crash({ machine: "storage-b", ...time }),
    crash({ machine: "router-a", ...time }),
    packetLoss({ between: [["clients-a"], ["router-a"]], share: 0.5, ...time }),
  ];
  t.like((await portScenario({ ...leaderCrash, faults }, "dynamodb")).faults, [
    { machine: "storage-b-1" },
    { machine: "router-a-1" },
    { between: [["clients-a"], ["balancer-a"]] },
  ]);
});
