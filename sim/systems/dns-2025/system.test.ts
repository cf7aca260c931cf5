import test from "ava";
import { dns2025 } from "./system.ts";

test("settings and bugs are parsed from strings, and invalid ones are rejected with a message", (t) => {
  const system = dns2025({ ttl: 1_000_000 as never }).with({
    recordUpdateCheck: "compare-and-set",
    cleanupPolicy: "keep-referenced",
    bug: "age-from-the-newest-plan",
  });
  const value = (name: string) => system.settings.find((each) => each.name === name)?.value;
  t.is(value("recordUpdateCheck"), "compare-and-set");
  t.is(value("cleanupPolicy"), "keep-referenced");
  t.is(value("ttl"), "1s", "what was set before stays");
  t.is(value("bug"), "age-from-the-newest-plan");
  t.throws(() => system.with({ recordUpdateCheck: "hope" }), {
    instanceOf: RangeError,
    message:
      'invalid value "hope" for setting recordUpdateCheck: expected one of none, compare-and-set',
  });
});

test("each zone has an enactor, a pool and load balancers, and the other roles are in the first zone", (t) => {
  const zones = [
    { name: "a", machines: 2 },
    { name: "b", machines: 1 },
  ];
  const { machines, entry } = dns2025().deploy({ zones, clients: 0 });
  t.deepEqual(
    machines.map(({ name, zone }) => `${name} in ${zone}`),
    [
      "dns in a",
      "planner in a",
      "operator in a",
      "table in a",
      "enactor-a in a",
      "enactor-b in b",
      "balancer-a-1 in a",
      "balancer-a-2 in a",
      "balancer-b-1 in b",
      "pool-a in a",
      "pool-b in b",
    ],
  );
  t.deepEqual(entry as Record<string, string>, { a: "pool-a", b: "pool-b" });
});
