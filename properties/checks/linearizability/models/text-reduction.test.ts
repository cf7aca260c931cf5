import test from "ava";
import { createStreams, type RandomStream } from "../../../../sim/kernel/random/random.ts";
import { isLinearizable } from "../brute-force.test-helper.ts";
import { checkLinearizable } from "../check.ts";
import { explainEarliestViolation } from "../explain.ts";
import { extractPrefix } from "../extract.ts";
import { createPart, type Part } from "../part.ts";
import { type TextCall, text } from "./text.ts";

const rounds = 2_500;
const kinds = ["get", "get", "put", "append", "append", "append"] as const;

/** Overlapping and repeated values can be split in several ways. Distinct values cannot. */
const valueGenerators: Record<string, (random: RandomStream, index: number) => string> = {
  distinct: (_, index) => `${index},`,
  repeated: (random) => "abc"[random.below(3)]!,
  overlapping: (random) => ["", "a", "b", "ab", "ba", "aa", "aba"][random.below(7)]!,
};

for (const [name, drawValue] of Object.entries(valueGenerators)) {
  test(`the checker agrees with brute force on ${rounds} histories that append ${name} values`, (t) => {
    const random = createStreams(20_261_226)(name);
    const count = { holds: 0, broken: 0 };
    for (let round = 0; round < rounds; round += 1) {
      // The search of a window starts from a value other than the empty string.
      const model = { ...text, initial: round % 3 === 0 ? drawValue(random, 9) : "" };
      const part = drawPart(random, model.initial, (index) => drawValue(random, index));
      const expected = isLinearizable(part, model) ? "holds" : "broken";
      const { verdict } = checkLinearizable([part], model);
      if (verdict !== expected) t.fail(`round ${round}: ${verdict}, expected ${expected}`);
      count[expected] += 1;
    }
    t.true(count.holds > rounds / 5 && count.broken > rounds / 10, JSON.stringify(count));
  });
}

test("30 concurrent appends are decided in a few thousand steps", (t) => {
  const values = Array.from({ length: 30 }, (_, index) => `${index},`);
  const reversed = values.toReversed();
  const build = (...results: readonly string[]) =>
    createPart<TextCall>("k", [
      ...values.map((value) => ({
        call: { kind: "append" as const, value },
        invoked: 0,
        returned: 10,
      })),
      ...results.map((value, index) => ({
        call: { kind: "get" as const, value },
        invoked: 11 + 2 * index,
        returned: 12 + 2 * index,
      })),
    ]);
  const budget = { steps: 5_000, words: 100_000 };
  t.is(checkLinearizable([build(reversed.join(""))], text, budget).verdict, "holds");
  const stale = build(reversed.join(""), reversed.slice(0, -1).join(""));
  t.is(checkLinearizable([stale], text, budget).verdict, "broken");
  const { stuck, core } = explainEarliestViolation([stale], text).breach;
  t.is(stuck, 31);
  t.true(core.length === 2 && core.includes(stuck));
  t.is(checkLinearizable([extractPrefix(stale, core).part], text).verdict, "broken");
});

/** Draws up to seven calls. A get returns the current value, an older one or an altered one. */
function drawPart(
  random: RandomStream,
  initial: string,
  drawValue: (index: number) => string,
): Part<TextCall> {
  const values = [initial];
  let point = 0;
  const timed = Array.from({ length: 2 + random.below(6) }, (_, index) => {
    const kind = kinds[random.below(kinds.length)]!;
    const isUnfinished = random.below(6) === 0;
    const current = values.at(-1)!;
    let value = drawValue(index);
    if (kind === "get") {
      const older = values[random.below(values.length)]!;
      value = [current, current, older, older + drawValue(random.below(7))][random.below(4)]!;
    } else if (!isUnfinished || random.below(2) === 0) {
      values.push(kind === "put" ? value : current + value);
    }
    point += random.below(3);
    const returned = isUnfinished ? Infinity : point + random.below(4);
    return { call: { kind, value }, invoked: point - random.below(4), returned };
  });
  return createPart("k", timed);
}
