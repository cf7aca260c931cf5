import test from "ava";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../sim/parts/replication/region.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { scenario } from "../scenario.ts";
import { simulate } from "../testing/simulate.ts";

const add = (region: string, at: number) => ({
  ...{ at, client: 0 },
  call: { kind: "update", key: "k", bytes: 50, add: 1, table: `${region}:t`, condition: undefined },
});
const put = {
  ...{ at: 100_000, client: 0 },
  call: { kind: "put", key: "k", bytes: 50, value: 7, table: "us:t", condition: undefined },
};

/** Stores 7 in an item of a global table, then adds 1 to it in each of two Regions. */
function added(atUs: number, atEu: number, before: readonly unknown[] = [put]) {
  const tenant = (name: string, requests: readonly unknown[]) => ({
    name,
    workload: scriptedWorkload(requests as Parameters<typeof scriptedWorkload>[0]),
    zones: { [`${name}-a`]: 1 },
  });
  const tables = [
    {
      name: "t",
      capacity: { mode: "on-demand" },
      stream: { view: "new-and-old-images" },
      regions: ["us", "eu"],
    },
  ] as const;
  const twoRegions = scenario({
    ...{ name: "two-regions-add", question: "Is the lost addition counted?", source: "a test" },
    ...{ claims: [], faults: [], duration: seconds(12), settle: seconds(6) },
    topology: createMultiRegionTopology({
      us: ["us-a", "us-b", "us-c"],
      eu: ["eu-a", "eu-b", "eu-c"],
    }),
    tenants: [tenant("us", [...before, add("us", atUs)]), tenant("eu", [add("eu", atEu)])],
    seeds: { first: 1, count: 1 },
    cases: [{ system: fleet({ tables }), expect: [] }],
  });
  return simulate(twoRegions).cases[0]!;
}

test("an increment overwritten by another Region is reported but violates no guarantee", (t) => {
  const { measures, sentence, verdict } = added(6_000_000, 6_000_000);
  t.is(measures.overwrittenUpdates?.value, 1);
  t.is(measures.lost?.value, 1);
  t.regex(sentence, /^1 update overwritten/);
  t.not(verdict, "broken");
});

test("sequential increments are all applied", (t) => {
  const { measures, sentence } = added(5_000_000, 10_000_000);
  t.is(measures.overwrittenUpdates?.value, 0);
  t.is(measures.lost?.value, 0);
  t.regex(sentence, /^Available, no violation seen; not guaranteed/);
});

test("an overwritten increment is a lost write, whether or not a put preceded it", (t) => {
  const { measures } = added(6_000_000, 6_000_000, []);
  t.is(measures.overwrittenUpdates?.value, 1);
  t.is(measures.lost?.value, 1);
});
