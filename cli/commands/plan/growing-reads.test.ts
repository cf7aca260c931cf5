import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { adviseOnCapacity } from "../../../scenarios/advice/advice.ts";
import { planCapacity } from "../../../scenarios/capacity/plan/plan.ts";
import { dollarText } from "../../../sim/parts/text/number-text.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const signUp = `systems: [dynamodb]
table:
  partitionKey: id
  indexes: [{ name: by-email, partitionKey: email }]
workload: { rate: 50/s, requests: { put-if-absent: 1, query: 1 }, index: by-email, keys: 1G, items: 0 }
duration: 2s
`;

async function runSignUp(t: ExecutionContext, command: string, flags: string) {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "sign-up.yaml"), signUp);
  const { out, err } = await type(command, "sign-up.yaml", ...flags.split(" "));
  t.not(out, "", err);
  return { out, directory };
}

function isNear(t: ExecutionContext, actual: number, expected: number): void {
  t.true(Math.abs(actual / expected - 1) < 0.03, `${actual} is not about ${expected}`);
}

/** The costs of a plan that simulates all 30 days. */
const month = { onDemand: 3_285, provisioned: 2_612 };

test("a plan of one day prices growing queries for the whole month in both modes [slow]", async (t) => {
  const { bill } = JSON.parse((await runSignUp(t, "plan", "--json --no-report")).out);
  isNear(t, bill.month.onDemand, month.onDemand);
  isNear(t, bill.month.provisioned, month.provisioned);
  const { out, directory } = await runSignUp(t, "plan", "--out plan.html");
  for (const text of [out, readFileSync(join(directory, "plan.html"), "utf8")]) {
    t.true(text.includes(dollarText(bill.month.provisioned)));
    t.regex(text, /grow\s+to\s+19,\d+\s+RCU/);
  }
});

test("a run's bill prices growing queries like its answer, which names the assumption [slow]", async (t) => {
  const { out } = await runSignUp(t, "run", "--seed 1 --bill --json --no-report");
  const [bill] = JSON.parse(out).bill.cases;
  isNear(t, bill.month.onDemand, month.onDemand);
  isNear(t, bill.month.provisioned, month.provisioned);
  t.regex(out, /assuming 10,000 values of \\"email\\" \(--attributes\)/);
});

test("a cost for month 12 says that it leaves out even a small growth of reads", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = signUp.replace("50/s", "1.01/s").replace("absent: 1,", "absent: 100,");
  writeFileSync(join(directory, "slow.yaml"), file);
  const { out } = await type("plan", "slow.yaml", "--quiet", "--no-report");
  t.regex(out, /in month 12\. As the table fills.*but none in later months/);
});

const load = { rate: "4/s", requests: "query=1,put=1", keys: "10k", sortKeys: "time" };

for (const [name, capacity] of [
  ["an on-demand table", {}],
  ["auto scaling", { wcu: "5", rcu: "5..1000" }],
  ["auto scaling that reaches its maximum", { wcu: "5", rcu: "5..50" }],
  ["fixed capacity that becomes too low", { wcu: "5", rcu: "20" }],
] as const) {
  test(`both monthly costs of ${name} are independent of the planned time [check]`, (t) => {
    const plan = (length: string) => planCapacity({ load: { ...load, ...capacity, length } });
    const whole = plan("30d");
    for (const { bill } of [plan("10min"), plan("1d")]) {
      isNear(t, bill.month.onDemand, whole.bill.month.onDemand);
      isNear(t, bill.month.provisioned, whole.bill.month.provisioned);
    }
  });
}

test("capacity that the month's reads outgrow is not priced as if it served them", (t) => {
  const plan = planCapacity({ load: { ...load, wcu: "5", rcu: "20" } });
  t.is(plan.throttledRequests, 0);
  t.like(plan.usage.growingReads, [{ kind: "table", exceedsCapacity: true }]);
  t.true(plan.unthrottledCost!.dollars > 2 * plan.monthlyCost);
});

test("every fix that advice prices lasts through the month at that price [slow]", (t) => {
  const { cures } = adviseOnCapacity({
    load: { ...load, wcu: "50", rcu: "100" },
    skipsLatency: true,
  });
  t.true(cures.length > 0);
  for (const fix of cures) {
    const whole = planCapacity({ load: { ...fix.load, length: "30d" } });
    t.true(whole.throttledShare <= 0.001, fix.what);
    isNear(t, fix.month!, whole.monthlyCost);
  }
});
