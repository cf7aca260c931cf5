import test from "ava";
import { type NamedReport, sentenceOf, verdictOf } from "./bugs-verdict.ts";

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

test("a canary that is not caught breaks everything, whatever else was caught", (t) => {
  t.is(verdictOf(undetected, [caught]), "broken");
  t.is(
    sentenceOf(undetected, []),
    "the canary loses-most was not caught by counts-agree: the checks do not work.",
  );
});

test("a check that breaks without a bug breaks everything, too", (t) => {
  t.is(verdictOf(detected, [caught, alarming]), "broken");
  t.is(
    sentenceOf(detected, [caught, alarming]),
    "logs-agree breaks in the reproduction scenario of one-too-few without the bug; 2 of 2 bugs were caught.",
  );
});

test("a bug that was not found in time leaves it unknown", (t) => {
  t.is(verdictOf(detected, [caught, missed]), "unknown");
  t.is(
    sentenceOf(detected, [caught, missed]),
    "1 of 2 bugs were caught, and no check broke without a bug.",
  );
  t.is(verdictOf(detected, [caught]), "holds");
});
