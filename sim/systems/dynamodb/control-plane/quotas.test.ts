import test from "ava";
import { configure } from "../config.ts";
import type { TableSpec } from "../tables.ts";
import { checkQuotas } from "./quotas.ts";

const table = (name: string, read: number, tenant?: string): TableSpec => ({
  name,
  capacity: { mode: "provisioned", read, write: 10 },
  ...(tenant === undefined ? {} : { tenant }),
});

test("a provisioned table cannot exceed the table quota", (t) => {
  t.notThrows(() => checkQuotas([table("t", 40_000)], configure()));
  t.throws(() => checkQuotas([table("t", 40_001)], configure()), {
    message:
      "provisioned capacity exceeds the quota: expected at most 40000 RCU and 40000 WCU for table t, got 40001 RCU and 10 WCU for table t. AWS can raise the quota on request (--set tableQuota=)",
  });
});

test("the provisioned tables of an account together cannot exceed the account quota", (t) => {
  const two = [table("t", 40_000, "shop"), table("u", 40_000, "shop")];
  t.notThrows(() => checkQuotas(two, configure()));
  t.notThrows(() => checkQuotas([...two, table("v", 40_000, "bank")], configure()));
  t.throws(() => checkQuotas([...two, table("v", 1, "shop")], configure()), {
    message:
      /^provisioned capacity exceeds the quota: expected at most 80000 RCU and 80000 WCU for all tables of account shop, got/,
  });
});

test("on-demand tables do not count toward the account quota", (t) => {
  const onDemand: TableSpec = {
    name: "d",
    tenant: "shop",
    capacity: { mode: "on-demand", peakRead: 90_000 },
  };
  t.notThrows(() =>
    checkQuotas([table("t", 40_000, "shop"), table("u", 40_000, "shop"), onDemand], configure()),
  );
});
