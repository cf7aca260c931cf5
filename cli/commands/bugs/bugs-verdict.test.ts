import test from "ava";
import { computeBugsVerdict, describeBugsVerdict, type NamedReport } from "./bugs-verdict.ts";

const caught: NamedReport = {
  bug: "one-too-few",
  caughtBy: "counts-agree",
  reproduction: { seeds: 2, events: 100, seed: 2 },
  randomFaults: null,
  priorities: null,
  guided: null,
  everyOrder: null,
  alsoBroken: [],
  falseAlarms: [],
  shrunk: null,
};
const missed: NamedReport = { ...caught, reproduction: { seeds: null, events: null, seed: null } };
const alarming: NamedReport = { ...caught, falseAlarms: ["logs-agree"] };
const detected = [{ bug: "loses-all", caughtBy: "counts-agree", caught: true }];
const undetected = [...detected, { ...detected[0]!, bug: "loses-most", caught: false }];

test("a missed canary makes the verdict broken, regardless of other results", (t) => {
  t.is(computeBugsVerdict(undetected, [caught]), "broken");
  t.is(
    describeBugsVerdict(undetected, []),
    "the canary loses-most was not caught by counts-agree: the checks do not work.",
  );
});

test("a check that fails without a bug makes the verdict broken", (t) => {
  t.is(computeBugsVerdict(detected, [caught, alarming]), "broken");
  t.is(
    describeBugsVerdict(detected, [caught, alarming]),
    "logs-agree fails in the reproduction scenario of one-too-few even without the bug; 2 of 2 bugs were caught.",
  );
});

test("a bug that is not found within the limit makes the verdict unknown", (t) => {
  t.is(computeBugsVerdict(detected, [caught, missed]), "unknown");
  t.is(
    describeBugsVerdict(detected, [caught, missed]),
    "1 of 2 bugs were caught, and no check failed without a bug.",
  );
  t.is(computeBugsVerdict(detected, [caught]), "holds");
});
