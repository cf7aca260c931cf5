/** Checks that the adapters for released names work, not just that they exist. */

import { readFileSync } from "node:fs";
import test from "ava";
import leaderCrash from "../../scenarios/catalog/generated/leader-crash.generated.ts";
import { prepare } from "../../scenarios/engine/runner/prepare/prepare.ts";
import { rerunWithObservers } from "../../scenarios/engine/runner/record/rerun.ts";
import { formatScript, parseScript } from "../../scenarios/engine/step-scripts/script.ts";
import { type LocalTime, seconds } from "../../sim/kernel/time.ts";
import {
  applyTokenResponse,
  createRouterTable,
} from "../../sim/systems/dynamodb/admission/local-tokens.ts";
import type { TokenRequest, TokenResponse } from "../../sim/systems/dynamodb/admission/messages.ts";
import { configure } from "../../sim/systems/dynamodb/config.ts";
import { withConsistencyLevel } from "./comparison.ts";
import { explore, groupOf } from "./exploring.ts";
import { recordPostures } from "./recorders.ts";
import { partiesOf } from "./running.ts";
import { runScript } from "./steps.ts";

const assembleLeaderCrash = () => prepare(leaderCrash, { seed: 1, changes: {} })[0]!.assembled;

test("explore accepts a list of DynamoDB replicas and finds an injected bug", (t) => {
  const search = (changes: Readonly<Record<string, string>>) =>
    explore(groupOf(leaderCrash, 3, changes), {
      operations: 1,
      bounds: { crashes: 0, losses: 0, firings: 0 },
      limit: { depth: 1_000, states: 100_000 },
      order: "sent",
    });
  t.is(search({}).broken, undefined);
  t.truthy(search({ bug: "ack-before-quorum" }).broken);
});

test("runScript runs a DynamoDB step script without naming the system", (t) => {
  const text = readFileSync(
    new URL(
      "../../scenarios/systems/dynamodb/step-scripts/a-ballot-is-proposed-once.txt",
      import.meta.url,
    ),
    "utf8",
  );
  t.is(formatScript(runScript(parseScript(text))), text);
});

test("withConsistencyLevel sets the level of reads and leaves writes alone", (t) => {
  const calls = [{ kind: "get", consistency: "strong" }, { kind: "put" }];
  const script = { operations: calls.map((call) => ({ call })) } as never;
  const { operations } = withConsistencyLevel(script, { reads: "ONE" });
  t.deepEqual(
    operations.map(({ call }) => call),
    [{ kind: "get", consistency: "ONE" }, { kind: "put" }],
  );
});

test("partiesOf lists the clients as seats", (t) => {
  const [party] = partiesOf({
    zones: [{ name: "a", machines: 1, clients: 2 }],
    workload: leaderCrash.workload,
    tenants: [],
    settings: assembleLeaderCrash().clientSettings,
    loadEnds: seconds(1),
  });
  t.is(party?.seats.length, 2);
});

test("recordPostures reports the statuses of the replicas", (t) => {
  const assembled = assembleLeaderCrash();
  const recorder = recordPostures(assembled.system, assembled.deployment);
  rerunWithObservers(assembled, 1, [{ recorder, until: seconds(1) }]);
  t.true(recorder.postures(seconds(1)).some(({ as }) => as === "follower"));
});

test("the token types keep their released field `rates`, which a router ignores", (t) => {
  const table = createRouterTable("provisioned");
  const rates = { version: 1, read: 5, write: 5, partitions: 1 } satisfies TokenRequest["rates"];
  const grant = { spent: 0, granted: 3, share: 3, limit: table.read.limit, peak: 0 };
  const response: TokenResponse = {
    kind: "tokens",
    table: "t",
    ask: 1,
    rates,
    read: grant,
    write: grant,
  };
  applyTokenResponse(table, response, 0 as LocalTime, 0 as LocalTime, configure());
  t.deepEqual([table.write.upTo, table.rates], [3, undefined]);
});
