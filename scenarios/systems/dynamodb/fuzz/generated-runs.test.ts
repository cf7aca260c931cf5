import test from "ava";
import { fuzz } from "../../../property-tests/fuzz.ts";

test("generated DynamoDB runs pass and include a stream consumer [slow]", (t) => {
  const { checks } = fuzz("dynamodb", { seeds: 20, shrinkBudget: 0 });
  t.true(checks.some(({ name, runs }) => name === "consumers-keep-order" && runs > 0));
});
