import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { MembershipFacts } from "../results/case-facts.ts";
import { fromFacts, lag, span } from "./cases.test-helper.ts";
import { describeUntestedEvent, listTopologyRows } from "./topology-text.ts";

const change = (kind: string, machine: string, rest: Partial<MembershipFacts> = {}) =>
  ({ kind, machine, ...rest }) as MembershipFacts;

testRule("similar changes of the topology share a clause", fromFacts(listTopologyRows), [
  [{}, []],
  [{ voters: { a: 2, b: 1 } }, [["voters", "2 in a, 1 in b"]]],
  [
    { regionSwitches: [{ region: "eu", count: 3, first: 1e6, last: 2e6 }] },
    [["routing", "3 client switches to eu from 1 s to 2 s"]],
  ],
  [
    {
      membership: [
        change("join", "a", { completedAt: 5e6 }),
        change("join", "b", { completedAt: 2e6 }),
        change("join", "c"),
      ],
    },
    [["membership", "a and b joined from 2 s to 5 s; c had not joined when the workload ended"]],
  ],
  [
    {
      membership: [
        change("remove", "a", { completedAt: 5e6, streaming: true }),
        change("remove", "b", { completedAt: 2e6, streaming: false }),
      ],
    },
    [["membership", "a left after streaming at 5 s; b left without streaming at 2 s"]],
  ],
]);

const joined = change("join", "a", { completedAt: 1e6 });

testRule("a planned event that did not happen is untested", fromFacts(describeUntestedEvent), [
  [{ membership: [joined], lags: [lag("index", 1, { backfill: span(1, 2) })] }, undefined],
  [{ ineffectiveFaults: 2 }, "2 faults had no effect"],
  [
    { lags: [lag("region", 1), lag("index", 1, { backfill: { from: 1 } })] },
    /before a GSI's backfill was complete/,
  ],
  [{ membership: [joined, change("join", "b")] }, /before a join or removal was complete/],
]);
