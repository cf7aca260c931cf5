import test from "ava";
import type { StatusInterval } from "../../properties/result.ts";
import { getBallotClass, listBallots, selectDrawableStatuses } from "./status-strip.ts";

const stay = (from: number, until: number, ballot = 1): StatusInterval => ({
  role: "storage-a",
  from,
  until,
  as: "follower",
  look: "standby",
  ballot,
  label: "",
});

test("consecutive ballots have different colors", (t) => {
  const ballots = listBallots([stay(0, 1, 9), stay(1, 2, 3), stay(2, 3, 9), stay(3, 4, 0)]);
  t.deepEqual(ballots, [3, 9]);
  t.not(getBallotClass(3, ballots), getBallotClass(9, ballots));
  t.is(getBallotClass(0, ballots), "ballot none");
});

test("a strip shows every status, even a short one", (t) => {
  const statuses = [stay(0, 400), stay(400, 401), stay(401, 1_000)];
  t.deepEqual(selectDrawableStatuses(statuses, { from: 0, until: 1_000 }), statuses);
});

test("a strip reduces thousands of changes to a few hundred, without gaps", (t) => {
  const statuses = Array.from({ length: 5_000 }, (_, index) => stay(index * 10, index * 10 + 10));
  const drawn = selectDrawableStatuses(statuses, { from: 0, until: 50_000 });
  t.true(drawn.length <= 160);
  t.true(drawn.every(({ from }, index) => index === 0 || from === drawn[index - 1]!.until));
});
