/** Histories that a check must not pass merely because it does not look at the relevant part. */

import test from "ava";
import { ms } from "../../../sim/kernel/time.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { acknowledgedWritesSurvive } from "./acknowledged-writes-survive.ts";
import { answeredWithin } from "./answered-within.ts";
import { linearizable } from "./linearizable.ts";
import { recoversAfterHealing } from "./recovers-after-healing.ts";
import { totalBalanceIsConstant } from "./total-balance-is-constant.ts";

const history = (...lines: string[]) => readSample(["# sample", ...lines].join("\n")).history;

test("blind writes and weak reads give no evidence of linearizability", (t) => {
  const found = linearizable.check(
    history("client-1 put k=1 0..1 ok", "client-1 get k -> 7 eventual 2..3 ok"),
  );
  t.like(found, { verdict: "unknown", checked: 0 });
});

test("an item that cannot be read at the end fails recovery and leaves durability unknown", (t) => {
  const start = [
    "client-1 put j=1 0..1 ok",
    "client-1 put k=1 2..3 ok",
    "audit get j -> 1 90..91 ok",
    "audit get k 92..93 fail",
  ];
  t.is(recoversAfterHealing.check(history(...start)).verdict, "broken");
  t.like(acknowledgedWritesSurvive.check(history(...start)), {
    verdict: "unknown",
    isIncomplete: true,
  });

  const retried = history(...start, "audit get k -> 1 94..95 ok");
  t.like(recoversAfterHealing.check(retried), { verdict: "holds", checked: 2 });
  t.like(acknowledgedWritesSurvive.check(retried), { verdict: "holds", checked: 2 });
});

test("a request that fails quickly was not answered in time", (t) => {
  t.is(answeredWithin(ms(10)).check(history("client-1 put k=1 0..1 fail")).verdict, "broken");
  t.is(answeredWithin(ms(10)).check(history("client-1 put k=1 0..1 ok")).verdict, "holds");
});

test("an account that vanishes changes the total", (t) => {
  const vanished = history(
    "client-1 put account-0=100 if absent 0..1 ok",
    "client-1 put account-1=100 if absent 2..3 ok",
    "audit get account-0 -> 100 90..91 ok",
    "audit get account-1 -> nothing 92..93 ok",
  );
  t.like(totalBalanceIsConstant.check(vanished), {
    verdict: "broken",
    reason: "the total of 1 account was 100 at 0.093 s, but 200 was deposited",
  });
});

test("final reads can refute linearizability, but cannot confirm it", (t) => {
  const check = (value: number) =>
    linearizable.check(history("client-1 put k=1 0..1 ok", `audit get k -> ${value} 8..9 ok`));
  t.like(check(1), { verdict: "unknown", checked: 0 });
  t.is(check(2).verdict, "broken");
});

test("a request is evidence only if its response depends on a write of the workload", (t) => {
  for (const [request, verdict] of [
    ["get j 6..7 ok", "unknown"],
    ["get k 0..1 ok", "unknown"],
    ["get k 3..4 ok", "unknown"],
    ["put j=2 if absent 6..7 ok", "unknown"],
    ["get k -> 1 3..4 ok", "holds"],
    ["get k -> 1 6..7 ok", "holds"],
    ["put k=2 if absent 3..4 ok", "holds"],
  ] as const) {
    const found = linearizable.check(history("client-1 put k=1 2..5 ok", `client-2 ${request}`));
    t.is(found.verdict, verdict, request);
  }
});
