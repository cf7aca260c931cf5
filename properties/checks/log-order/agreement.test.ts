import test from "ava";
import type { Operation } from "../../../sim/client/history.ts";
import { createStreams, type RandomStream } from "../../../sim/kernel/random/random.ts";
import { satisfies, type Value } from "../../../sim/parts/requests/condition.ts";
import { checkLogOrder } from "../histories/log-order-is-linearizable.ts";
import { isLinearizable } from "../linearizability/brute-force.test-helper.ts";
import { checkLinearizable } from "../linearizability/check.ts";
import { anyFootprint, illegal, type Model } from "../linearizability/model.ts";
import { keyValue } from "../linearizability/models/key-value.ts";
import { createPart, type Part } from "../linearizability/part.ts";
import { randomPart } from "../linearizability/random-part.test-helper.ts";

const rounds = 5_000;

interface Logged {
  readonly position: number;
  readonly item: Value | undefined;
}

/**
 * The reference model for brute force: an item with a log position, which writes raise and reads
 * report.
 */
const loggedItem: Model<Logged, Operation> = {
  ...{ name: "logged item", initial: { position: 0, item: undefined } },
  step(state, call) {
    const next = keyValue.step(state.item, call);
    if (next === illegal) return illegal;
    if (call.kind === "get" && call.result !== undefined) {
      return call.version === state.position ? state : illegal;
    }
    if (call.kind === "get" || call.outcome === "fail") return state;
    const { position = call.version ?? 0, condition, kind } = call;
    const isIdle = kind === "delete" && state.item === undefined;
    if (position === 0 || position === state.position) return isIdle ? state : illegal;
    const isAllowed = condition === undefined || satisfies(condition, state.item);
    return position > state.position && isAllowed ? { position, item: next } : illegal;
  },
  keyOf: ({ position, item }) => `${position} ${item}`,
  rank: () => 0,
  footprint: () => anyFootprint,
  signature: ({ request }) => `${request}`,
};

/** Treats the writes in the log as applied, and all other writes as never applied. */
function asLogged({ name, calls, invoked, returned }: Part<Operation>): Part<Operation> {
  const timed = calls.map((call, index) => ({
    ...{ call, invoked: invoked[index]! },
    returned: Math.min(returned[index]!, Number.MAX_SAFE_INTEGER),
  }));
  const isLogged = ({ outcome, position }: Operation) =>
    outcome !== "info" || position !== undefined;
  return createPart(
    name,
    timed.filter(({ call }) => isLogged(call)),
  );
}

/** Converts a part into operations that carry the part's times. */
const toOperations = ({ calls, invoked, returned }: Part<Operation>): Operation[] =>
  calls.map((call, index) => ({
    ...call,
    invoked: invoked[index] as Operation["invoked"],
    completed: Number.isFinite(returned[index]!)
      ? (returned[index] as Operation["invoked"])
      : undefined,
  }));

/** Occasionally makes the log positions disagree with the responses. */
function misplace(part: Part<Operation>, random: RandomStream): Part<Operation> {
  if (random.below(3) > 0) return part;
  const wrong = random.below(part.calls.length);
  const version = 1 + random.below(part.calls.length);
  const calls = part.calls.map((call, index): Operation => {
    if (index !== wrong || call.outcome !== "ok") return call;
    const { position: _, ...others } = call;
    return { ...others, version };
  });
  return { ...part, calls };
}

test(`the log order check agrees with brute force on ${rounds} random histories`, (t) => {
  const random = createStreams(19_900_701)("log order");
  const count = { holds: 0, broken: 0, hidden: 0, open: 0, loose: 0 };
  for (let round = 0; round < rounds; round += 1) {
    const part = misplace(randomPart(random), random);
    const { finding, isComplete } = checkLogOrder({ operations: toOperations(part) });
    if (!isComplete || finding.verdict === "unknown") continue;
    const expected = isLinearizable(asLogged(part), loggedItem) ? "holds" : "broken";
    if (finding.verdict !== expected) t.fail(`round ${round}: ${finding.reason}, but ${expected}`);
    count[expected] += 1;
    const { verdict: searched } = checkLinearizable([part], keyValue);
    if (expected === "holds" && searched !== "holds") t.fail(`round ${round}: the search errs`);
    if (expected === "broken" && searched === "holds") count.hidden += 1;
    if (part.calls.some(({ outcome }) => outcome === "info")) count.open += 1;
    if (part.calls.some(({ outcome }) => outcome === "fail")) count.loose += 1;
  }
  t.log(JSON.stringify(count));
  for (const [what, times] of Object.entries(count))
    t.true(times > rounds / 25, `${what}: ${times}`);
});
