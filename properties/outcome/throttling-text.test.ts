import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { SplitFacts, ThrottlingFacts } from "../results/table-facts.ts";
import { burst, gsi, limit, span, table } from "./cases.test-helper.ts";
import {
  describeBurst,
  describeHotKey,
  describeNoSplit,
  describeSplits,
  describeThrottling,
  describeThrottlingCauses,
  nameLimit,
} from "./throttling-text.ts";

const fromLimit = (rule: (facts: ThrottlingFacts) => unknown) => (rest: Partial<ThrottlingFacts>) =>
  rule(limit(rest));
const hot = (demand?: number) => ({
  hotKey: { key: "k", isSingleItem: true, ...(demand && { demand }) },
});

testRule("a limit has its owner and its amount", fromLimit(nameLimit), [
  [{ capacity: 1_000 }, "a partition's limit of 1,000 WCU"],
  [{ resource: { ...gsi, region: "eu" } }, "a partition's limit in GSI byDate in eu"],
  [
    { limit: "provisioned", access: "read", capacity: 5, laterCapacity: 8 },
    "the table's provisioned capacity of 5 RCU and later 8 RCU",
  ],
  [{ limit: "previous-peak" }, "the table's on-demand limit"],
  [{ limit: "maximum", resource: gsi }, "GSI byDate's on-demand maximum"],
  [{ limit: "quota", resource: gsi }, "the per-table quota on GSI byDate"],
  [{ limit: "backlog", resource: gsi }, "a full queue of updates for GSI byDate"],
  [{ limit: "fallback" }, /^the fallback rate/],
]);

testRule(
  "a headline names up to two limits with 10% of the throttled attempts",
  (all: Partial<ThrottlingFacts>[]) => describeThrottlingCauses(all.map(limit)),
  [
    [[{ affects: "index-updates" }], undefined],
    [[{ attempts: 91 }, { limit: "quota", attempts: 9 }], "at a partition's limit"],
    [
      [{ attempts: 90 }, { limit: "quota", attempts: 10 }],
      "at a partition's limit, and at the per-table quota",
    ],
    [
      [{ attempts: 1 }, { limit: "quota" }, { limit: "maximum" }],
      "at a partition's limit, at the per-table quota, and at other limits",
    ],
    [[{ affects: "back-pressure" }], "GSI back pressure from a partition's limit"],
    [[{ ...hot(101), capacity: 100 }], "k exceeded a partition's limit of 100 WCU"],
    [[{ ...hot(100), capacity: 100 }], "mostly k, at a partition's limit of 100 WCU"],
    [[hot(101)], "mostly k, at a partition's limit"],
  ],
);

const periods = [span(2, 3), span(4, 4), span(6, 7)];

testRule("throttling has its subject, its periods and its demand", fromLimit(describeThrottling), [
  [
    { demand: 154, resource: { ...table, region: "eu" } },
    "writes in eu at a partition's limit, from 2 s to 7 s",
  ],
  [{ access: "read", resource: { ...gsi, region: "eu" } }, /^reads at a/],
  [{ periods, isUnfinished: true }, /, from 2 s to 3 s and at 4 s and from 6 s to the end$/],
  [{ periods: [span(2, 2), ...periods] }, /, repeatedly from 2 s to 7 s$/],
  [
    { limit: "previous-peak", demand: 154 },
    /\(twice the previous peak, or the warm throughput\), .*first attempts requested about 150 WCU$/,
  ],
  [
    { limit: "backlog", affects: "back-pressure" },
    /^writes to the table, by GSI back pressure .*\(the GSI itself was not throttled\)/,
  ],
  [{ affects: "index-updates" }, /^GSI updates, but no requests, .* 7 s$/],
  [{ affects: "index-updates", isUnfinished: true }, /to the end; if this goes on/],
]);

testRule("a hot key has its index and its demand", fromLimit(describeHotKey), [
  [{}, undefined],
  [hot(), "k"],
  [{ ...hot(1_560), resource: gsi }, "k in GSI byDate, with a demand of about 1,600 WCU"],
]);

testRule("a burst names the limit that it exceeded", describeBurst, [
  [burst, /^about 150 WCU exceeded table orders's limit of 100 WCU for 5 s;/],
  [
    { ...burst, limit: "partition", key: "k" },
    /^about 150 WCU, mostly on k, exceeded a partition's limit/,
  ],
]);

testRule("a missing split has a reason", describeNoSplit, [
  [{ kind: "single-item" }, /a single item cannot be split/],
  [{ kind: "sequential-keys" }, /the keys are sequential/],
  [{ kind: "disabled" }, /turned off/],
  [{ kind: "in-progress" }, /had not finished/],
  [{ kind: "too-short", splitAfter: 9e6 }, /more than 9 s of high load/],
]);

testRule(
  "a split reduced throttling if less than half of it remained",
  (rest: Partial<SplitFacts>) =>
    describeSplits({ resource: table, times: [2e6], partitionsBefore: 4, ...rest }),
  [
    [{}, "at 2 s: table orders went from 4 to 5 partitions"],
    [
      { times: [2e6, 5e6, 9e6] },
      "3 splits from 2 s to 9 s: table orders went from 4 to 7 partitions",
    ],
    [{ throttledShare: { before: 0.4, after: 0 } }, /throttling stopped/],
    [
      { throttledShare: { before: 0.4, after: 0.19 } },
      /throttling fell \(40 % of first attempts before, 19 % after\)$/,
    ],
    [{ throttledShare: { before: 0.4, after: 0.2 } }, /throttling continued/],
  ],
);
