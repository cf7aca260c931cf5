import test from "ava";
import type { History, PartOperation } from "../../../sim/client/history.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { linearizable } from "./linearizable.ts";
import { checkLogOrder, logOrderIsLinearizable } from "./log-order-is-linearizable.ts";

const good = {
  "overlapping writes take the log's order, whichever began first": `
client-1 put k=1 0..9 ok at 2
client-2 put k=2 3..8 ok at 1
client-3 get k -> 1 10..11 ok at 2`,
  "what nobody was told of may be in the log and be read": `
client-1 put k=1 0.. info at 4
client-2 get k -> 1 5..6 ok at 4`,
  "what is not in the log need not have happened": `
client-1 put k=1 0.. info
client-2 get k 5..6 ok
client-3 put j=1 20..21 ok at 1
client-3 get j -> 1 22..23 ok at 1`,
  "a refusal is right if its condition was false at some instant of it": `
client-1 put k=1 0..4 ok at 1
client-2 put k=2 if absent 1..6 fail
client-3 get k 0..2 ok`,
  "a second delete finds nothing, at the position of the first": `
client-1 put k=1 0..1 ok at 1
client-1 delete k 2..3 ok at 2
client-2 delete k 4..5 ok at 2
client-1 put j=1 6..7 ok at 3
client-1 get j -> 1 8..9 ok at 3`,
};

const bad = {
  "a read behind a newer one shows an older position": [
    `
client-1 put k=1 0..1 ok at 1
client-1 put k=2 2..3 ok at 2
client-2 get k -> 1 4..5 ok at 1`,
    /read r3 .* is earlier in the log than an operation that completed before it began: put r2/,
  ],
  "two writes have one position": [
    `
client-1 put k=1 0..1 ok at 1
client-2 put k=2 2..3 ok at 1`,
    /put r2 .* has a result that is impossible at its log position/,
  ],
  "a read shows what no client wrote": [
    `
client-1 put k=1 0..1 ok at 1
client-2 get k -> 1 2..3 ok at 7`,
    /read r2 .* refers to a log position that no client wrote/,
  ],
  "a read shows another value than was written at its position": [
    `
client-1 put k=1 0..1 ok at 1
client-2 get k -> 2 2..3 ok at 1`,
    /read r2 .* does not match the write at that log position: put r1/,
  ],
  "a refusal has no instant at which its condition was false": [
    `
client-1 put k=1 0..1 ok at 1
client-2 put k=2 if exists 2..3 fail`,
    /put r2 .* has a result that was not valid at any time between its request and its response/,
  ],
  "two refusals saw the item come and go in the wrong order": [
    `
client-1 put k=1 0..20 ok at 1
client-2 put k=2 if absent 1..2 fail
client-2 put k=3 if exists 3..4 fail`,
    /put r3 .* has a result that was not valid at any time/,
  ],
} as const;

for (const [shows, text] of Object.entries(good)) {
  test(`holds: ${shows}`, (t) => {
    const { history } = readSample(`# ${shows}${text}`);
    const { verdict, reason } = logOrderIsLinearizable.check(history);
    t.is(verdict, "holds", reason);
    t.is(linearizable.check(history).verdict, "holds");
  });
}

for (const [shows, [text, expected]] of Object.entries(bad)) {
  test(`broken: ${shows}`, (t) => {
    const { verdict, reason } = logOrderIsLinearizable.check(
      readSample(`# ${shows}${text}`).history,
    );
    t.is(verdict, "broken");
    t.regex(reason, expected);
  });
}

test("the verdict is unknown without log positions", (t) => {
  const { history } = readSample("# nothing\nclient-1 put k=1 0.. info");
  t.is(logOrderIsLinearizable.check(history).verdict, "unknown");
});

/** Two puts, and a transaction that writes one of the items again. */
function withTransaction(part: Partial<PartOperation>): History {
  const { operations } = readSample(
    "# two items\nclient-1 put k=1 0..1 ok at 1\nclient-1 put j=1 0..1 ok at 2\nclient-1 get k -> 5 9..9 ok at 7",
  ).history;
  const put = {
    kind: "put",
    key: "k",
    item: { key: "k" },
    argument: 5,
    condition: undefined,
  } as const;
  const parts = [{ ...put, result: undefined, version: 0, ...part }];
  const transaction = { ...operations[0]!, kind: "transact-write", key: "", parts } as const;
  return { operations: [...operations, transaction] };
}

test("a transaction's write is ordered by its log position, even if no response reports it", (t) => {
  const { finding, isComplete } = checkLogOrder(withTransaction({ position: 7 }));
  t.true(isComplete);
  t.is(finding.verdict, "holds", finding.reason);
  t.is(finding.checked, 4);
});

test("an item that a transaction wrote at an unknown position is skipped and reported", (t) => {
  const { finding, isComplete } = checkLogOrder(withTransaction({}));
  t.false(isComplete);
  t.is(finding.checked, 1);
  t.regex(finding.reason, /keys skipped because a write's log position is unknown: 1$/);
});
