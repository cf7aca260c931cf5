import test from "ava";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { modelCheckBug } from "./exhaustive-search.ts";

test("the model checker finds an early acknowledgment in two steps", (t) => {
  const cost = modelCheckBug(leaderCrash, "ack-before-quorum");
  t.like(cost, { steps: 2, property: "acknowledged-is-durable" });
});
