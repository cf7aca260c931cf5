import test from "ava";
import { addStoredDescription } from "../../cli/migrations/results/stored-checks.ts";
import { toPropertyResult } from "../../scenarios/engine/runner/evaluate/check-result.ts";
import { acknowledgedWritesSurvive } from "../checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../checks/histories/linearizable.ts";
import { noStaleReads } from "../checks/histories/no-stale-reads.ts";
import { transactionsSerializable } from "../checks/histories/transactions-serializable.ts";
import type { Finding } from "../contracts/property.ts";
import { getCheckLabel } from "../results/lead.ts";
import type { PropertyResult, SettingUsed } from "../results/run-result.ts";
import { leaseExclusion } from "../systems/dynamodb/invariants/lease-exclusion.ts";
import { mongodbMajorityWritesSurvive } from "../systems/mongodb/invariants/mongodb-majority-writes-survive.ts";
import { listViolations } from "./violations.ts";

const fail = (
  check: Parameters<typeof toPropertyResult>[0],
  finding: Partial<Finding> = {},
  expected: "holds" | "broken" = "broken",
): PropertyResult =>
  toPropertyResult(check, { verdict: "broken", checked: 9, reason: "", ...finding }, expected, "");

const describe = (properties: readonly PropertyResult[], settings: readonly SettingUsed[] = []) =>
  listViolations({ properties, settings }).map(
    ({ aspect, tone, text }) => `${aspect}, ${tone}: ${text}`,
  );

const unnamed = { kind: "history", statement: "", source: "" } as const;

test("a violation is worded from the check's declaration and the finding's fields", (t) => {
  t.deepEqual(describe([fail(mongodbMajorityWritesSurvive)]), [
    "loss, bad: majority-committed writes lost",
  ]);
  const lost = fail(acknowledgedWritesSurvive, { count: 1_200, reason: "lost 3 of 9" });
  t.deepEqual(describe([lost]), ["loss, bad: 1,200 writes lost"]);
  const anomaly = { name: "G2-item", commonName: "write skew" };
  t.deepEqual(describe([fail(linearizable), fail(transactionsSerializable, { anomaly })]), [
    "consistency, bad: write skew",
    "consistency, bad: not linearizable",
  ]);
});

test("a user's check needs no description, and may have one", (t) => {
  const own = { ...unnamed, name: "stock-is-positive" };
  t.deepEqual(describe([fail(own)]), ['other, bad: check "stock-is-positive" failed']);
  const described = { ...own, aspect: "consistency", violation: "oversold" } as const;
  t.deepEqual(describe([fail(described)]), ["consistency, bad: oversold"]);
  t.is(getCheckLabel(own), "stock-is-positive");
  t.is(getCheckLabel(noStaleReads), "no stale reads");
  t.is(getCheckLabel(noStaleReads, { labels: { "no-stale-reads": "fresh" } }), "fresh");
});

test("a result of an earlier release is classified by its check's name", (t) => {
  const stored = ["no-stale-reads", "acknowledged-writes-survive", "outage at most 500 ms"];
  t.deepEqual(describe(stored.map((name) => addStoredDescription(fail({ ...unnamed, name })))), [
    "staleness, degraded: stale reads",
    "loss, bad: writes lost",
    "availability, degraded: write outage above the limit",
  ]);
});

test("a level that does not promise linearizability looks no worse than a weaker level", (t) => {
  const getTone = (properties: readonly PropertyResult[], settings: readonly SettingUsed[] = []) =>
    listViolations({ properties, settings })[0]?.tone;
  t.is(getTone([fail(noStaleReads)]), "degraded");
  t.is(getTone([fail(linearizable)]), "degraded");
  t.is(getTone([fail(linearizable, {}, "holds")]), "bad", "it was promised");
  t.is(getTone([fail(linearizable), fail(leaseExclusion)]), "bad", "the protocol failed");
  t.is(getTone([fail(linearizable)], [{ name: "bug" } as SettingUsed]), "bad");
});
