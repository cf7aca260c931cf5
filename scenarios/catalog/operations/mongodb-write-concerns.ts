import { within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { hotSpot, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { mongodb } from "../../systems/mongodb.ts";

/** 460 of 6,000 writes had been made when the article's network was split. */
const split = cut({ groups: [["a"], ["b"]], from: seconds(1.74), until: seconds(20) });

const lost = (published: string) => [
  breaks(acknowledgedWritesSurvive, "the primary is in the smaller half, and undoes them"),
  holds(
    within(
      "lost",
      { atLeast: 750, atMost: 1_500 },
      "Of some 3,000 writes a quarter to a half are lost, all of them written during the split.",
      published,
    ),
  ),
  reached("rolled-back"),
];

const counting = (writeConsistency: string) =>
  closedLoop({
    mix: { update: 1 },
    writeConsistency,
    keys: hotSpot({ share: 1, of: ["document"], others: uniformKeys({ keys: 1 }) }),
    think: constant(ms(38)),
  });

/**
 * Five clients, who reach every machine, count up one document, half as often as the article's. The primary and
 * one secondary are cut off from the three others, and it takes writes until it steps down after ten seconds. By
 * then the three have a primary of their own.
 */
export default scenario({
  name: "mongodb-write-concerns",
  topic: "operations",
  question: "MongoDB is split in two: how many acknowledged writes does each write concern lose?",
  answer: ({ figure }) => [
    `If the primary or two members acknowledge, ${figure("lost", "the primary acknowledges")} or ${figure("lost", "two members acknowledge")}; if a majority does, ${figure("lost", "a majority acknowledges")}.`,
    "The primary is in the smaller half, and undoes what the larger one never had.",
  ],
  source: "K. Kingsbury, Call me maybe: MongoDB, 2013",
  claims: [],
  figures: { "–": ["acknowledged", "lost", "acknowledgedRolledBack"] },

  topology: {
    zones: [
      { name: "a", machines: 2 },
      { name: "b", machines: 3 },
      { name: "outside", machines: 0, clients: 5 },
    ],
    ...region,
  },
  workload: counting("w:1"),
  faults: [split],
  duration: seconds(24),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "nobody acknowledges",
      system: mongodb(),
      workload: counting("w:0"),
      expect: lost("5,700 acknowledged, 2,381 lost: 42 %"),
    },
    {
      name: "the primary acknowledges",
      system: mongodb(),
      expect: lost("5,900 acknowledged, 2,208 lost: 37 %"),
    },
    {
      name: "two members acknowledge",
      system: mongodb(),
      workload: counting("w:2"),
      expect: lost("5,695 acknowledged, 1,927 lost: 34 %"),
    },
    {
      name: "a majority acknowledges",
      system: mongodb(),
      workload: counting("majority"),
      expect: [holds(acknowledgedWritesSurvive), reached("rolled-back")],
    },
  ],
});
