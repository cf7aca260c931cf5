import test from "ava";
import type { Finding } from "../../contracts/property.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { crossCheckLinearizability } from "./linearizability-cross-check.ts";
import { linearizable } from "./linearizable.ts";
import { checkLogOrder } from "./log-order-is-linearizable.ts";

const opinionOn = (text: string, searched?: Finding) => {
  const { history } = readSample(`# by hand\n${text}`);
  return crossCheckLinearizability(searched ?? linearizable.check(history), checkLogOrder(history));
};

const fine = "client-1 put k=1 0..1 ok at 1\nclient-2 get k -> 1 2..3 ok at 1";
const claimsBroken: Finding = { verdict: "broken", checked: 2, reason: "k has no legal order" };

test("two checkers that agree give two rows with the same verdict", (t) => {
  const opinion = opinionOn(fine);
  t.is(opinion?.property.name, "log-order-is-linearizable");
  t.is(opinion?.finding.verdict, "holds");
});

test("a violation that clients cannot detect is reported as such", (t) => {
  const opinion = opinionOn("client-1 put k=1 0..1 ok at 1\nclient-2 get k -> 1 2..3 ok at 9");
  t.is(opinion?.finding.verdict, "broken");
  t.regex(opinion?.finding.reason ?? "", /clients cannot detect this/);
});

test("a failed search despite a valid log order is reported as a checker bug", (t) => {
  const opinion = opinionOn(fine, claimsBroken);
  t.is(opinion?.property.name, "linearizability-checkers-agree");
  t.is(opinion?.finding.verdict, "broken");
  t.regex(opinion?.finding.reason ?? "", /a bug in Quorate's checkers or recorder/);
});

test("nothing is reported if the log check is inconclusive", (t) => {
  t.is(opinionOn("client-1 put k=1 0.. info"), undefined);
  const { history } = readSample(`# by hand\n${fine}`);
  const partial = { ...checkLogOrder(history), isComplete: false };
  t.is(crossCheckLinearizability(claimsBroken, partial), undefined);
});
