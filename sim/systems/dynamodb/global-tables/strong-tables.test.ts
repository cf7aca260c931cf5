import test from "ava";
import { acknowledgedWritesSurvive } from "../../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { holds, reached, scenario } from "../../../../scenarios/engine/scenario.ts";
import { fleet } from "../../../../scenarios/systems/dynamodb.ts";
import { poisson } from "../../../client/workload/arrivals.ts";
import { uniformKeys } from "../../../client/workload/keys.ts";
import { openLoop } from "../../../client/workload/workload.ts";
import { zoneOutage } from "../../../faults/zone-outage.ts";
import { seconds } from "../../../kernel/time.ts";
import { createMultiRegionTopology } from "../../../parts/replication/region.ts";
import { layOut } from "../layout.ts";
import { getHostAddress, type TableSpec } from "../tables.ts";
import { crossRegionTimeouts } from "./strong-tables.ts";

const regions = { us: ["us-a"], eu: ["eu-a"], ap: ["ap-a"] };
const { zones } = createMultiRegionTopology(regions);

const orders: TableSpec = {
  name: "orders",
  capacity: { mode: "on-demand" },
  strong: { witness: "ap" },
};

test("each partition has a member in every Region, and its leader is never in the witness Region", (t) => {
  const many = ["us-a", "us-b", "eu-a", "eu-b", "ap-a", "ap-b"].map((name) => ({
    name,
    machines: 2,
  }));
  const { routes, witnesses } = layOut(many, [{ ...orders, partitions: 12 }]);
  for (const { id, members, leader = "" } of routes) {
    const there = members.map((member) => getHostAddress(member).split("-")[1]);
    t.deepEqual(there.toSorted(), ["ap", "eu", "us"]);
    t.true(getHostAddress(witnesses.get(id) ?? "").startsWith("storage-ap-"));
    t.false(getHostAddress(leader).startsWith("storage-ap-"));
  }
});

test("unsupported features are rejected with an explanatory error", (t) => {
  t.throws(() => fleet({ tables: [{ ...orders, expiry: { attribute: "until" } }] }), {
    message: "table orders: multi-Region strong consistency does not support TTL",
  });
  t.throws(() => fleet({ tables: [orders], transactions: true }), {
    message: "table orders: multi-Region strong consistency does not support transactions",
  });
  const two = fleet({ tables: [orders] });
  t.throws(
    () => two.deploy({ zones: [...zones.slice(0, 2), { name: "us-b", machines: 1 }], clients: 1 }),
    {
      message:
        "multi-Region strong consistency requires three Regions with the same number of zones in each, got 2 in us, 1 in eu",
    },
  );
  const elsewhere = fleet({ tables: [{ ...orders, strong: { witness: "sa" } }] });
  t.throws(() => elsewhere.deploy({ zones, clients: 1 }), {
    message: 'unknown witness Region "sa": expected one of the Regions in the topology',
  });
});

test("one of two concurrent writes from different Regions is rejected, and a Region outage loses no data", (t) => {
  const tenants = ["us-a", "eu-a"].map((zone) => ({
    name: zone,
    workload: openLoop({
      arrivals: poisson({ perSecond: 30 }),
      mix: { put: 0.6, get: 0.4 },
      reads: "strong",
      keys: uniformKeys({ keys: 5 }),
      table: "orders",
    }),
    zones: { [zone]: 1 },
  }));
  const { result } = runScenario(
    scenario({
      name: "strong",
      question: "Is a table over three Regions with a witness as good as one of one Region?",
      source: "developer guide, global tables",
      claims: [],
      topology: createMultiRegionTopology(regions),
      client: { timeout: seconds(3) },
      tenants,
      faults: [zoneOutage({ zone: "us-a", from: seconds(3), until: seconds(8) })],
      duration: seconds(8),
      settle: seconds(4),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({ tables: [orders], ...crossRegionTimeouts }),
          expect: [
            holds(linearizable),
            holds(acknowledgedWritesSurvive),
            reached("replicated-write-conflict", 10),
            reached("election-won"),
          ],
        },
      ],
    }),
    { seed: 1, mode: "fast", record: false },
  ).recording;
  t.is(result.verdict, "holds", result.sentence);
});
