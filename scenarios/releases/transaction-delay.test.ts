import test from "ava";
import transactionCost from "../catalog/generated/transaction-cost.generated.ts";
import { getReleaseAdapter } from "./adapters.ts";

test("stored runs of 0.3.0 have no delay for large transactions", (t) => {
  const listDelays = (version: string) =>
    getReleaseAdapter({ version })
      .adaptScenario(transactionCost)
      .cases.map(
        ({ system }) => system.settings.find(({ name }) => name === "transactionItemDelay")!.value,
      );
  t.deepEqual(new Set(listDelays("0.3.0")), new Set(["0s"]));
  t.false(listDelays("0.4.0").includes("0s"));
});
