import test from "ava";
import { checkLogOrder } from "../../../properties/checks/histories/log-order-is-linearizable.ts";
import oneLeader from "../../catalog/generated/one-leader-orders-all-writes.generated.ts";
import dyingCoordinators from "../../catalog/transactions/transactions-with-dying-coordinators.ts";
import { runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";

const record = (scenario: Scenario) =>
  runScenario(scenario, { seed: 1, mode: "fast", record: true }).recording;

test("both linearizability checkers examine every operation and agree [slow]", (t) => {
  const { result, cases } = record({ ...oneLeader, cases: oneLeader.cases.slice(0, 1) });
  const rows = new Map(result.cases[0]!.properties.map((row) => [row.name, row]));
  const [searched, logged] = [rows.get("linearizable"), rows.get("log-order-is-linearizable")];
  t.is(logged?.verdict, "holds");
  t.is(logged?.checked, searched?.checked);
  t.false(rows.has("linearizability-checkers-agree"));
  const doubts = cases[0]!.operations.filter(
    ({ kind, outcome }) => kind !== "get" && outcome === "info",
  );
  t.true(
    doubts.some(({ position }) => position !== undefined),
    "a write with an unknown outcome took effect",
  );
});

test("transactional writes are found in the log, whichever coordinator finished them [slow]", (t) => {
  const [first] = dyingCoordinators.cases;
  const { cases } = record({ ...dyingCoordinators, cases: [first!] });
  const { finding, isComplete } = checkLogOrder(cases[0]!);
  t.is(finding.verdict, "holds", finding.reason);
  t.true(isComplete);
});
