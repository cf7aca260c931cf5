import test from "ava";
import { headline } from "../../../properties/dynamodb/headline.ts";
import type { Measure } from "../../../properties/result.ts";
import type { Headline } from "../../../properties/system-checks.ts";
import { summarizeCase } from "./result-summary.ts";

const fine = { verdict: "holds", properties: [] } as const;

const say = (
  values: Readonly<Record<string, number>>,
  told: readonly Headline[] = [headline],
): string => {
  const measures = Object.entries(values).map(([name, value]): [string, Measure] => [
    name,
    { value, unit: "" },
  ]);
  return summarizeCase(fine, Object.fromEntries(measures), ...told);
};

test("the summary of a passing run reports its writes and elections", (t) => {
  t.is(
    say({ writeAttempts: 1_234, acknowledged: 1_234, lost: 0, longestOutage: 1_500, elections: 1 }),
    "1,234 writes acknowledged, none lost; longest write outage 1.50 s; 1 election won.",
  );
});

test("the summary omits elections for a system that has none", (t) => {
  t.is(
    say({ writeAttempts: 2, acknowledged: 2, lost: 0, longestOutage: 1_500 }, []),
    "2 writes acknowledged, none lost; longest write outage 1.50 s.",
  );
});

test("the summary reports how many transactions were canceled and their latency", (t) => {
  const transactions = { transactWrites: 290, transactWritesCancelledShare: 0.0593 };
  t.is(say(transactions), "290 write transactions, 5.93 % canceled.");
  const both = { ...transactions, writeAttempts: 9, acknowledged: 9, transactWriteToWrite: 3.62 };
  t.is(
    say({ ...both, longestOutage: 3.4, transactGets: 2 }),
    "9 writes acknowledged, none lost; longest write outage 3.40 ms; 290 write transactions, " +
      "3.6 times the latency of single writes, 5.93 % canceled; 2 read transactions, none canceled.",
  );
});

test("the summary starts with unserved requests and the reasons for them", (t) => {
  const well = {
    writeAttempts: 9_000,
    acknowledged: 8_132,
    lost: 0,
    longestOutage: 3.4,
    elections: 1,
  };
  const told =
    "8,132 writes acknowledged, none lost; longest write outage 3.40 ms; 1 election won.";
  const asked = { requests: 9_000, requestsServed: 8_132 / 9_000 };
  const reason = "TableWriteKeyRangeThroughputExceeded";
  t.is(
    say({ ...well, ...asked, requestsRefused: 868, [`refused${reason}`]: 868 }),
    `8,132 of 9,000 requests served, 868 rejected (${reason}); ${told}`,
  );
  const refused = { requestsRefused: 866, [`refused${reason}`]: 860, refusedNoLeader: 6 };
  t.is(
    say({ ...well, ...asked, ...refused, requestsUnanswered: 2, unansweredTimeOut: 2 }),
    `8,132 of 9,000 requests served, 866 rejected (860 ${reason}, 6 no-leader), 2 unanswered (time-out); ${told}`,
  );
});
