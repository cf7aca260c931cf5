import test from "ava";
import { ms } from "../../kernel/time.ts";
import { getResponseValue, replicaSet } from "./replica-set.test-helper.ts";

/** Sends 250 writes per second and returns how many were acknowledged in each second. */
function answeredBySecond(set: ReturnType<typeof replicaSet>, length: number): readonly number[] {
  const answers: (() => unknown)[] = [];
  let before = 0;
  return Array.from({ length }, () => {
    for (let turn = 0; turn < 250; turn += 1) {
      const ask = set.ask("a", { kind: "put", value: 1, consistency: "w:1" });
      answers.push(() => getResponseValue(ask()));
      set.run(0.004);
    }
    const now = answers.filter((answer) => answer() === 1).length;
    const those = now - before;
    before = now;
    return those;
  });
}

test("a primary slows writes while the majority lags by more than half of 10 s, and accepts them all later", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: {} });
  set.run(3);
  t.deepEqual(answeredBySecond(set, 3), [250, 250, 250]);
  for (const member of ["b", "c"]) set.lose("batch", member);
  const slowed = answeredBySecond(set, 14);
  t.deepEqual(slowed.slice(0, 5), [250, 250, 250, 250, 250]);
  t.deepEqual(slowed.slice(-3), [100, 100, 100]);
  for (const member of ["b", "c"]) set.find("batch", member);
  set.run(5);
  t.deepEqual(answeredBySecond(set, 2), [250, 250]);
});

test("without flow control, majority lag is unbounded", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: {} }, { flowControl: false });
  set.run(3);
  for (const member of ["b", "c"]) set.lose("batch", member);
  t.true(answeredBySecond(set, 14).every((answered) => answered === 250));
});

test("tickets go only to writes whose clients are still waiting", (t) => {
  const set = replicaSet({ a: {}, b: {}, c: {} }, { maxTime: ms(900) });
  set.run(3);
  for (const member of ["b", "c"]) set.lose("batch", member);
  answeredBySecond(set, 14);
  const asked = Array.from({ length: 500 }, () => {
    const answer = set.ask("a", { kind: "put", value: 1, consistency: "w:1" });
    set.run(0.004);
    return answer;
  });
  const served = asked.filter((answer) => getResponseValue(answer()) === 1).length;
  t.true(served >= 90, `${served} of 500`);
  t.true(asked.some((answer) => getResponseValue(answer()) === "max-time-expired"));
});
