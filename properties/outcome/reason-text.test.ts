import { testRule } from "../metrics/rule-table.test-helper.ts";
import type { OutageCause, OutageReason } from "../results/incident.ts";
import { span } from "./cases.test-helper.ts";
import { describeReason } from "./reason-text.ts";

testRule(
  "a reason names the machines that were missing",
  (reason: OutageReason, rest: Partial<OutageCause>) =>
    describeReason({ reason, ...span(1, 2), ...rest }),
  [
    ["takeover", {}, "taking over"],
    ["takeover", { activity: "catching up" }, "catching up"],
    ["yielding", { machines: ["a"] }, /did not take over$/],
    [
      "synchronous-standby",
      { machines: ["a", "b"] },
      "waiting for the synchronous standbys a and b",
    ],
    ["not-synchronous", { machines: ["a"] }, /\(the synchronous standby a was unavailable\)$/],
    [
      "write-quorum",
      { machines: ["a", "b"] },
      "waiting for the write quorum (a and b were unreachable)",
    ],
  ],
);

testRule(
  "each reason names what the writes waited for",
  (reason: OutageReason) => describeReason({ reason, ...span(1, 2) }),
  [
    ["lock-expiry", /lock to expire/],
    ["leaderless", /stepped down/],
    ["leader-away", /the leader to return/],
    ["all-down", /any replica/],
    ["no-majority", /majority/],
    ["lock-service", /lock service/],
    ["standby-quorum", /enough standbys/],
    ["recovery", /to recover/],
    ["lag", /could take over .*maximum_lag_on_failover/],
    ["not-synchronous", /no synchronous standby/],
    ["never-promoted", /allowed to take over/],
    ["handover", /handing over/],
    ["synchronous-standby", /a synchronous standby/],
    ["replication", /replication/],
    ["disk", /disk/],
    ["replicas-down", /too few replicas/],
    ["replicas-silent", /did not respond/],
    ["contention", /lightweight transactions/],
    ["rollback", /rolled back/],
  ],
);
