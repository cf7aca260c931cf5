import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { LossKind, OutageFacts, OutageReason } from "../results/incident.ts";
import {
  failing,
  failure,
  fromFacts,
  requests,
  side,
  span,
  takeovers,
  writes,
  zones,
} from "./cases.test-helper.ts";
import {
  describeLoss,
  describeOutages,
  describePhases,
  describeReadOutage,
  describeReasons,
  describeRequests,
  describeStaleness,
  describeSurvivors,
} from "./fact-text.ts";

testRule(
  "failures are grouped by cause and reason, the largest first",
  fromFacts((facts) => describeRequests(facts.requests!)),
  [
    [{}, "1,000 of 1,000 served"],
    [
      failing(
        failure("aborted", 10, "deadlock"),
        failure("failed", 7),
        failure("failed", 9, "time-out"),
      ),
      "974 of 1,000 served, 16 failed (9 timeout, 7 no-leader), 10 aborted (deadlock)",
    ],
    [requests({ notSent: 5 }), "1,000 of 1,000 served, about 5 more not sent by stopped clients"],
  ],
);

const outage = (rest: Partial<OutageFacts> = {}) => ({ outage: { ...span(2, 5), ...rest } });
const partitions = { affected: 2, total: 4 };

testRule("an outage has its bounds, its keys and its recurrences", fromFacts(describeOutages), [
  [{}, undefined],
  [outage({ isLowerBound: true }), "writes unavailable for at least 3 s"],
  [outage({ hasRolledBackWrites: true }), "writes unavailable or rolled back for 3 s"],
  [outage({ isUnfinished: true }), /at least 3 s \(unfinished when the workload ended\)$/],
  [outage({ intermittent: span(2, 5.25) }), /for 3 s$/],
  [outage({ intermittent: span(1, 6) }), /3 s \(intermittently for 5 s\)$/],
  [outage({ series: { count: 2, total: 4e6 } }), /\(longest of 2 outages, 4 s in total\)$/],
  [outage({ series: { count: 2, total: 4e6, isLowerBound: true } }), /, at least 4 s in total/],
  [outage({ isPartial: true }), "writes to some keys unavailable for 3 s"],
  [outage({ partitions, maxLength: 9e6 }), "writes to some keys unavailable for 3 s to 9 s"],
  [
    { ...outage({ partitions }), ...takeovers(1, 2) },
    "writes to 2 of 4 written partitions unavailable for up to 3 s",
  ],
  [
    { ...outage({ partitions: { affected: 1, total: 4 } }), ...takeovers(1, 2) },
    "writes to at least 1 of 4 written partitions unavailable for 3 s",
  ],
  [
    { ...outage({ partitions: { affected: 4, total: 4 } }), ...takeovers() },
    /^writes to single partitions/,
  ],
  [
    { localOutage: { ...span(1, 8), places: zones("a") }, ...outage() },
    "writes from zone a unavailable for 7 s (starting at 1 s), and writes unavailable for 3 s",
  ],
  [
    {
      localOutage: {
        ...span(1, 8),
        places: zones("a", "b"),
        partitions,
        intermittent: span(1, 10),
      },
    },
    "writes from zones a and b to some keys unavailable for 7 s in the worst case (intermittently for 9 s)",
  ],
]);

const majority = side("majority", "a", outage());
const minorityOutage = span(1, 9);
const minority = side("minority", "b", { outage: minorityOutage });
const during = (from: number, until: number, outageCount = 1) =>
  side("minority", "b", { periods: [span(from, until)], outage: span(from, until), outageCount });

testRule(
  "each side of a network partition has one length",
  fromFacts((facts) => describeOutages(facts)?.replace("writes unavailable for ", "")),
  [
    [{ sides: [side("majority", "a"), side(undefined, "b", outage())] }, undefined],
    [
      { sides: [minority, majority], minorityOutage, ...outage() },
      "3 s on the majority side and 8 s on the minority side",
    ],
    [
      { sides: [majority], minorityOutage: span(10, 14), ...outage() },
      "3 s on the majority side and 4 s on the minority side",
    ],
    [{ sides: [minority], minorityOutage }, "8 s on the minority side only"],
    [{ minorityOutage }, "8 s on the minority side only"],
    [{ sides: [minority] }, "8 s on the minority side"],
    [{ sides: [minority, side("minority", "c", outage())] }, "8 s in zone b and 3 s in zone c"],
    [{ sides: [side("half", "a", outage())] }, "3 s in zone a"],
    [{ sides: [{ ...during(1, 3), position: "half" }] }, "2 s on one side of a network partition"],
    [
      { sides: [during(1, 3, 2), during(10, 15), during(11, 12)] },
      "5 s on the minority side (longest of 3 outages)",
    ],
    [{ sides: [during(1, 3, 2)] }, /longest of 2 outages/],
    [
      { minorityOutage, ...outage({ isOutsidePartition: true }) },
      "8 s on the minority side and 3 s in a separate outage at 2 s",
    ],
    [
      { sides: [majority], localOutage: { ...span(10, 14), places: zones("c") } },
      "3 s on the majority side and 4 s in a separate outage at 10 s (from zone c)",
    ],
    [
      { ...outage(), minorityOutage: { ...minorityOutage, hasRolledBackWrites: true } },
      "3 s on the majority side and unavailable or rolled back for 8 s on the minority side",
    ],
    [{ sides: [{ ...majority, ...outage({ places: zones("a") }) }] }, "3 s on the majority side"],
    [
      {
        sides: [
          {
            ...majority,
            places: zones("a", "b"),
            ...outage({ places: zones("a"), isUnfinished: true, intermittent: span(1, 9) }),
          },
        ],
      },
      "at least 3 s on the majority side (from zone a; unfinished when the workload ended; recurring)",
    ],
    [
      {
        sides: [{ ...majority, ...outage({ isPartial: true }) }],
        ...outage({ partitions }),
        ...takeovers(),
      },
      /\(2 of 4 written partitions\)$/,
    ],
    [
      {
        sides: [{ ...majority, ...outage({ isPartial: true }) }],
        ...outage({ partitions, until: 6e6 }),
        ...takeovers(),
      },
      /\(some keys\)$/,
    ],
  ],
);

testRule("a read outage names its keys and places", fromFacts(describeReadOutage), [
  [{}, undefined],
  [
    { readOutage: { ...span(2, 5), isPartial: true, places: zones("a") } },
    "some reads from zone a unavailable for 3 s",
  ],
]);
const cause = (reason: OutageReason, from: number, until: number) => ({
  reason,
  ...span(from, until),
});
const phases = {
  detection: 4e6,
  election: 0,
  takeover: 0,
  takeoverActivity: "waiting",
  retries: 0,
};

testRule(
  "phases are summed by reason, and those under 2% of the outage are left out",
  (rest: Partial<OutageFacts>) => describePhases({ ...span(0, 50), ...rest }),
  [
    [{}, undefined],
    [{ causes: [cause("unexplained", 0, 50)] }, undefined],
    [
      {
        causes: [cause("no-majority", 0, 20), cause("write-quorum", 20, 50)].map((each) => ({
          ...each,
          machines: ["a"],
        })),
      },
      "20 s of waiting for a majority of the replicas (a was unreachable) and 30 s of waiting for the write quorum",
    ],
    [
      {
        causes: [
          cause("election", 0, 2),
          cause("unexplained", 2, 3),
          cause("election", 3, 7),
          cause("disk", 7, 7.99),
        ],
      },
      "6 s of election and 1 s of unexplained delay",
    ],
    [{ causes: [cause("election", 0, 2)], phases, isLowerBound: true }, "election"],
    [
      { causes: [cause("detection", 0, 4)], phases: { ...phases, remaining: 999_999 } },
      "4 s of failure detection",
    ],
    [
      { causes: [cause("detection", 0, 4)], phases: { ...phases, remaining: 1e6 } },
      "4 s of failure detection (the failover finished 1 s after the last failed write)",
    ],
  ],
);

testRule("survival is claimed only for checked writes", fromFacts(describeSurvivors), [
  [{}, "no acknowledged writes lost"],
  [{ notGuaranteed: { durability: "w is 1" } }, "no acknowledged writes lost (not guaranteed)"],
  [writes({ checked: 399 }), "399 of 400 writes checked and intact"],
  [writes({ checked: 0 }), "durability not checked"],
]);

testRule("staleness names the reads that it covers", describeStaleness, [
  [{ share: 0, reads: "all" }, "no stale reads"],
  [{ share: 0.25, reads: "eventual" }, "25 % of eventual reads stale"],
]);

testRule(
  "each kind of loss says what became of which writes",
  (kind: LossKind) => describeLoss({ kind, count: 2 }),
  [
    ["rolled-back", "2 writes lost"],
    ["conditional-conflicts", "2 conditional writes lost to another Region"],
    ["lost-additions", "2 added items lost"],
  ],
);

testRule("an error whose name does not explain it gets a label", describeReasons, [
  [[failure("rejected", 1, "index-not-active")], /^ValidationException: the GSI/],
]);
