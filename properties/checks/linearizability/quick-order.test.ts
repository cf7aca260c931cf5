import test from "ava";
import { createStreams, type RandomStream } from "../../../sim/kernel/random/random.ts";
import { isLinearizable } from "./brute-force.test-helper.ts";
import { checkLinearizable } from "./check.ts";
import { createMultiObjectModel } from "./models/multi-object.ts";
import { type RegisterCall, register } from "./models/register.ts";
import { createPart, type Part } from "./part.ts";
import { guessOrder } from "./quick-order.ts";
import { replay } from "./replay.ts";

/** Draws up to seven calls at random times. No value is written twice. */
function randomPart(random: RandomStream): Part<RegisterCall> {
  const count = 1 + random.below(7);
  const calls = Array.from({ length: count }, (_, index) => {
    const invoked = random.below(14);
    const isRead = random.below(2) === 0;
    const value = isRead ? random.below(count + 1) || undefined : index + 1;
    const call: RegisterCall = { kind: isRead ? "read" : "write", value };
    const isOpen = random.below(5) === 0;
    return { call, invoked, returned: isOpen ? Infinity : invoked + random.below(8) };
  });
  // A read without a response has no known result.
  return createPart(
    "k",
    calls.filter(({ call, returned }) => call.kind === "write" || returned < Infinity),
  );
}

const rounds = 8_000;

test(`with unique values, finds a legal order whenever one exists in ${rounds} histories`, (t) => {
  const random = createStreams(20_170_101)("quick order");
  const count = { holds: 0, broken: 0 };
  for (let round = 0; round < rounds; round += 1) {
    const part = randomPart(random);
    const order = guessOrder(part, register);
    const isRight = order !== undefined && replay(part, register, order) === undefined;
    if (isRight !== isLinearizable(part, register)) t.fail(`round ${round}: found ${isRight}`);
    count[isRight ? "holds" : "broken"] += 1;
  }
  t.log(JSON.stringify(count));
  t.true(count.holds > rounds / 10 && count.broken > rounds / 10);
});

test("returns no order if a value is written twice", (t) => {
  const write = { call: { kind: "write", value: 1 }, invoked: 0, returned: 1 } as const;
  t.is(guessOrder(createPart<RegisterCall>("k", [write, write]), register), undefined);
});

test("several objects combined into one get the same verdict as when checked separately", (t) => {
  const random = createStreams(20_170_102)("several");
  const seen = { holds: 0, broken: 0, unknown: 0 };
  for (let round = 0; round < 1_000; round += 1) {
    const parts = [randomPart(random), randomPart(random)];
    const together = parts.flatMap(({ calls, invoked, returned }, object) =>
      calls.map((call, index) => ({
        ...{ call: { object, call } },
        ...{ invoked: invoked[index]!, returned: returned[index]! },
      })),
    );
    const { verdict } = checkLinearizable(
      [createPart("both", together)],
      createMultiObjectModel(register, 2),
    );
    t.is(verdict, checkLinearizable(parts, register).verdict, `round ${round}`);
    seen[verdict] += 1;
  }
  t.true(seen.holds > 100 && seen.broken > 100);
});
