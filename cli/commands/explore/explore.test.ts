import test from "ava";
import leaderCrash from "../../../scenarios/catalog/generated/leader-crash.generated.ts";
import { singleCopy } from "../../../scenarios/systems/single-copy.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { readExploration } from "./explore-request.ts";

const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
const words = ["explore", "leader-crash", "--firings", "0"];

test("a completed search holds and reports its number of states", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { code, out } = await type(...words, "--machines", "3", "--operations", "2");
  t.is(code, 0);
  t.regex(out, /bound +completed\n/);
  t.regex(out, /states +106 distinct/);
  t.regex(out, /reached +(.*, )?write-acknowledged/);
  t.regex(out, /verdict: holds — no check fails in any of 106 states/);
});

test("a failed check is shown step by step, with the command that reproduces it", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { code, out } = await type(...words, "--bug", "ack-before-persist");
  t.is(code, 1);
  t.regex(out, / 1 +0\.000 +storage-a +put r0 x=0 from writer\n/);
  t.regex(out, / 4 +0\.000 +storage-a +append-ack 2 of 1\.a from storage-b\n/);
  t.regex(out, /verdict: broken — acknowledged-is-durable is violated after 4 steps/);
  const [, replay = ""] = /replay: npx quorate (.*)\n/.exec(out) ?? [];
  t.is((await type(...replay.split(" "))).out, out);
});

test("a search that stops at a limit has the verdict unknown", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  for (const [flag, most] of [
    ["--states", "50"],
    ["--depth", "3"],
  ] as const) {
    const { code, out } = await type(...words, flag, most, "--quiet");
    t.is(code, 2);
    t.regex(
      out,
      new RegExp(`verdict: unknown — .*the search is incomplete: it reached the ${flag} limit`),
    );
  }
});

test("--json reports the same result as one document", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const { out } = await type(...words, "--json");
  t.like(JSON.parse(out), { verdict: "holds", completed: true, states: 106, broken: null });
  const broken = JSON.parse((await type(...words, "--json", "--bug", "ack-before-quorum")).out);
  t.is(broken.verdict, "broken");
  t.is(broken.broken.steps.length, 2);
});

test("a request that cannot be explored is a usage error", async (t) => {
  const { type } = createTestCli(t).with({ scenarios });
  const wrong = [
    [["explore", "leader-crash", "--machines", "1"], /invalid --machines "1": expected an integer/],
    [["explore", "leader-crash", "--order", "none"], /--order/],
    [
      ["explore", "updating-a-fleet"],
      /cannot be explored: expected a scenario with a single replication group/,
    ],
    [["explore", "leader-crash", "--bug", "no-such"], /no-such/],
  ] as const;
  for (const [typed, sentence] of wrong) {
    const { code, err } = await type(...typed);
    t.is(code, 254, typed.join(" "));
    t.regex(err, sentence);
  }
});

test("a system with a fixed number of machines rejects a different --machines", (t) => {
  const alone = { ...leaderCrash, faults: [], cases: [{ system: singleCopy(), expect: [] }] };
  const flags = { order: "sent", color: false } as const;
  const { group, replay } = readExploration(alone, flags);
  t.is(group.players.length, 1);
  t.is(replay, "npx quorate explore leader-crash --operations 2 --firings 1");
  t.throws(() => readExploration(alone, { ...flags, machines: "5" }), {
    message:
      /^invalid --machines "5": the system in leader-crash always has 1 machine; omit --mach/,
  });
});
