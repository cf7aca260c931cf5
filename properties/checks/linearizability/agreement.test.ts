import test from "ava";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { isLinearizable } from "./brute-force.test-helper.ts";
import { checkLinearizable } from "./check.ts";
import { illegal } from "./model.ts";
import { hiddenSum, keyValue } from "./models/key-value.ts";
import { randomPart } from "./random-part.test-helper.ts";
import { replay } from "./replay.ts";

const rounds = 8_000;

test(`the fast checker agrees with brute force on ${rounds} random histories [slow]`, (t) => {
  const random = createStreams(20_220_711)("agreement");
  const count = { holds: 0, broken: 0, open: 0, conditional: 0, refused: 0 };
  for (let round = 0; round < rounds; round += 1) {
    const part = randomPart(random);
    const expected = isLinearizable(part, keyValue) ? "holds" : "broken";
    const { verdict } = checkLinearizable([part], keyValue);
    if (verdict !== expected) t.fail(`round ${round}: ${verdict}, expected ${expected}`);
    count[expected] += 1;
    if (part.calls.some(({ outcome }) => outcome === "info")) count.open += 1;
    if (part.calls.some(({ condition }) => condition !== undefined)) count.conditional += 1;
    if (part.calls.some(({ outcome }) => outcome === "fail")) count.refused += 1;
  }
  t.log(JSON.stringify(count));
  for (const [what, times] of Object.entries(count))
    t.true(times > rounds / 5, `${what}: ${times}`);
});

test("the fast checker agrees with brute force if increments return no sum", (t) => {
  const random = createStreams(20_220_713)("hidden sums");
  const count = { holds: 0, broken: 0 };
  for (let round = 0; round < 2_000; round += 1) {
    const drawn = randomPart(random);
    const calls = drawn.calls.map((call) =>
      call.kind === "update" && call.outcome === "ok" ? { ...call, result: hiddenSum } : call,
    );
    const part = { ...drawn, calls };
    const expected = isLinearizable(part, keyValue) ? "holds" : "broken";
    if (checkLinearizable([part], keyValue).verdict !== expected) t.fail(`round ${round}`);
    count[expected] += 1;
  }
  t.true(count.holds > 300 && count.broken > 300, JSON.stringify(count));
});

test("found orders pass replay, and swapping their first two calls passes only if that is legal", (t) => {
  const random = createStreams(20_220_712)("orders");
  let spoilt = 0;
  for (let round = 0; round < 1_000; round += 1) {
    const part = randomPart(random);
    const answer = checkLinearizable([part], keyValue);
    if (answer.verdict !== "holds") continue;
    const [order] = answer.orders;
    t.is(replay(part, keyValue, order!), undefined);
    if (order!.length < 2) continue;
    const other = [order![1]!, order![0]!, ...order!.slice(2)];
    const isRight = isLegal(part, other);
    t.is(replay(part, keyValue, other) === undefined, isRight, `round ${round}`);
    if (!isRight) spoilt += 1;
  }
  t.true(spoilt > 100, `${spoilt} orders were spoilt`);
});

test("only the non-linearizable parts of a history are reported as broken", (t) => {
  const random = createStreams(20_220_713)("parts");
  const parts = Array.from({ length: 40 }, () => randomPart(random));
  const expected = [...parts.keys()].filter((index) => !isLinearizable(parts[index]!, keyValue));
  const answer = checkLinearizable(parts, keyValue);
  t.is(answer.verdict, "broken");
  t.deepEqual(answer.verdict === "broken" ? answer.broken : [], expected);
});

test("a check with no budget is undecided and lists the undecided parts", (t) => {
  const part = randomPart(createStreams(1)("budget"));
  t.deepEqual(checkLinearizable([part, part], keyValue, { steps: 0, words: 0 }), {
    verdict: "unknown",
    open: [0, 1],
  });
});

/**
 * Applies the definition to each pair: no call precedes one that returned before it was invoked.
 */
function isLegal(part: ReturnType<typeof randomPart>, order: readonly number[]): boolean {
  let item = keyValue.initial;
  for (const [place, index] of order.entries()) {
    const later = order.slice(place + 1);
    if (later.some((other) => part.returned[other]! < part.invoked[index]!)) return false;
    const next = keyValue.step(item, part.calls[index]!);
    if (next === illegal) return false;
    item = next;
  }
  return true;
}
