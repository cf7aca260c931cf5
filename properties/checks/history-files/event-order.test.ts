import test from "ava";
import { precedes } from "../../../sim/client/event-order.ts";
import { historyLines } from "../../export/history-lines.ts";
import { RowFormat } from "../../recorders/operation-row.ts";
import { readQuorateHistory } from "./quorate-history.ts";

/** All in one microsecond, a day into the run. A negative number is that request's response. */
const events = [1, 2, -1, 3, -2, -3, 4, -4].map((id, index) => ({
  case: "one",
  index,
  time: 86_400e6,
  type: id > 0 ? "invoke" : "ok",
  client: "a",
  f: "get",
  key: "k",
  request: Math.abs(id),
}));

const read = (lines: readonly object[]) =>
  readQuorateHistory(lines.map((line) => JSON.stringify(line)).join("\n"))[0]!.operations;

const listOrder = (operations: ReturnType<typeof read>) =>
  operations.flatMap((first) =>
    operations
      .filter((second) => precedes(first, second))
      .map(({ request }) => `${first.request}<${request}`),
  );

const order = ["1<3", "1<4", "2<4", "3<4"];

test("the order within a microsecond survives files and rows", (t) => {
  const operations = read(events);
  t.deepEqual(listOrder(operations), order);
  t.like(
    [...historyLines("one", operations, 0)].map((line) => JSON.parse(line)),
    events,
  );
  const format = new RowFormat();
  const rows = operations.map((each, index) => [...format.rowOf(each, index)]);
  const at = (row: number, column: number) => rows[row]![column]!;
  t.deepEqual(listOrder(rows.map((_, row) => format.operationIn({ at }, row))), order);
});

test("lines that were moved or have no index imply no false order", (t) => {
  t.deepEqual(listOrder(read(events.map(({ index: _, ...event }) => event))), []);
  const moved = events.toSorted((one, other) => one.request - other.request);
  t.deepEqual(listOrder(read(moved)), ["1<4", "2<4", "3<4"]);
});
