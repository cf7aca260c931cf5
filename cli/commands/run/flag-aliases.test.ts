import test from "ava";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);

test("--bug runs the same simulation as --set bug=NAME", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const run = async (...flags: readonly string[]): Promise<RunResult> => {
    const common = ["--seed", "1", "--for", "1s", "--no-report", "--json"];
    return JSON.parse((await type("run", "leader-crash", ...common, ...flags)).out);
  };
  const withBug = await run("--bug", "ack-before-quorum");
  t.is(withBug.verdict, "broken");
  t.is(withBug.fingerprint, (await run("--set", "bug=ack-before-quorum")).fingerprint);
  t.not(withBug.fingerprint, (await run()).fingerprint);
});

test("--bug rejects an unknown bug, and a second bug from --set", async (t) => {
  const { type } = createTestCli(t);
  const unknown = await type("run", "all-well", "--bug", "ack-before-quorom");
  t.is(unknown.code, 254);
  t.regex(unknown.err, /ack-before-quorom.*ack-before-quorum/);
  const twice = await type("run", "all-well", "--bug", "old-terms", "--set", "bug=old-terms");
  t.is(twice.code, 254);
  t.regex(twice.err, /specifies bug twice/);
});
