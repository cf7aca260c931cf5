import test from "ava";
import { type FixContext, listFixes } from "../../../scenarios/capacity/fixes.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import type { Advice } from "./advice.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

const load = ["--seed", "1", "--wcu", "5", "--rate", "30/s", "--writes", "1", "--length", "6s"];

test("each fix is tried on the same workload, and its command reproduces the trial", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { code, out } = await type("advise", ...load, "--json");
  t.is(code, 0);
  const { asItIs, cures } = JSON.parse(out) as Advice;
  t.true(asItIs.served < asItIs.requests);
  const onDemand = cures.find(({ what }) => what === "on-demand mode")!;
  t.is(onDemand.served, onDemand.requests);
  t.is(onDemand.requests, asItIs.requests);
  t.true(onDemand.month! > asItIs.month!);
  const words = onDemand.replay.split(" ").slice(2);
  const again = JSON.parse((await type(...words, "--json", "--no-report")).out);
  const { requests, requestsServed } = again.cases[0].measures;
  t.is(requests.value * requestsServed.value, onDemand.served);
});

test("advice is available at the end of a run and for a stored run [long]", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const during = await type("run", "my-table", ...load, "--out", "here", "--advise");
  t.regex(during.out, /\npossible fixes\n[\s\S]+--on-demand[\s\S]+\nverdict: holds — /);
  const afterwards = await type("advise", "here");
  t.is(afterwards.code, 0);
  t.true(during.out.includes(afterwards.out));
});

test("a run that advise does not support is rejected with the reason", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const other = await type("run", "leader-crash", "--seed", "1", "--advise");
  t.deepEqual(
    [other.code, other.err],
    [254, "quorate: --advise works only with my-table: leader-crash defines its own tables\n"],
  );
  const none = await type("advise", "nowhere.csv");
  t.is(none.code, 254);
  t.regex(none.err, /nowhere\.csv: no such file or directory/);
});

const told = (about: Partial<FixContext["table"]>, flags: FixContext["load"] = {}): FixContext => ({
  table: { name: "t", capacity: { mode: "on-demand" }, indexes: [], ...about },
  load: flags,
  isDrawn: true,
});

/** The reasons are the throttling reasons that DynamoDB reports. */
for (const [reason, asked, expected] of [
  [
    "TableWriteProvisionedThroughputExceeded",
    told({ capacity: { mode: "provisioned" } }),
    "onDemand",
  ],
  [
    "TableWriteMaxOnDemandThroughputExceeded",
    told({ capacity: { mode: "on-demand", maxWrite: 5 } }),
    "onDemand",
  ],
  ["TableWriteKeyRangeThroughputExceeded", told({}), "warmWcu"],
  ["TableWriteKeyRangeThroughputExceeded", told({}), "shards"],
  ["TableReadKeyRangeThroughputExceeded", told({}, { reads: "strong" }), "reads"],
  [
    "IndexWriteKeyRangeThroughputExceeded",
    told(
      { indexes: [{ name: "i", kind: "global", partitionKey: "state", projection: "all" }] },
      { attributes: "state=1" },
    ),
    "attributes",
  ],
  [
    "IndexWriteProvisionedThroughputExceeded",
    told({
      capacity: { mode: "provisioned" },
      indexes: [{ name: "i", kind: "global", partitionKey: "state", projection: "all" }],
    }),
    "indexWcu",
  ],
] as const) {
  test(`${expected} is tried as a fix for ${reason}`, (t) => {
    const needs = new Map([["t", { read: 20_000, write: 6_000 }]]);
    const cures = listFixes({ refused: new Map([[reason, 1]]), needs }, asked);
    t.true(cures.some(({ flags }) => expected in flags));
  });
}
