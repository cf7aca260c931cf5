import test from "ava";
import type { Invariant } from "../../../../properties/contracts/property.ts";
import { backfillsAreComplete } from "../../../../properties/systems/dynamodb/detailed-invariants/backfills-are-complete.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { checkBackfillRun } from "./backfill-run.test-helper.ts";

/** Sees the run as if the GSI had never committed an entry. */
const withoutIndexCommits: Invariant = {
  ...backfillsAreComplete,
  name: "without-index-commits",
  appliesTo: (step) => step.by(replica)?.actor.state.setup.table === "orders",
};

test("a backfill passes its check only if the index has committed the entries", (t) => {
  t.deepEqual(checkBackfillRun([backfillsAreComplete, withoutIndexCommits]), ["holds", "broken"]);
});
