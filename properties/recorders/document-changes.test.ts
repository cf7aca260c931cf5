import test from "ava";
import type { Completed, Invoked } from "../../sim/client/facts.ts";
import type { Step, World } from "../../sim/kernel/observer.ts";
import type { Address } from "../../sim/kernel/role.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Value } from "../../sim/parts/requests/condition.ts";
import type { Change, RequestId } from "../../sim/parts/requests/operation.ts";
import { linearizable } from "../checks/histories/linearizable.ts";
import type { CommittedWrite } from "../contracts/system-checks.ts";
import { documentSize } from "../systems/dynamodb/rules/document-size.ts";
import { recordHistory } from "./history-recorder.ts";

const client = "client" as Address;
const item = (count: number): string =>
  JSON.stringify({ id: { S: "x" }, count: { N: `${count}` } });

/** Records a sequence of changes to one item, with their log entries. */
function createChangeRecorder() {
  let committed: readonly CommittedWrite[] = [];
  const recorder = recordHistory(() => committed, undefined, undefined, documentSize);
  let [request, now] = [0, 0];
  const note = (fact: Invoked | Completed): void => {
    now += 1;
    recorder.observer.onNote?.(client, fact, now as SimTime);
  };
  return {
    ask(): RequestId {
      request += 1;
      const asked = {
        kind: "change-document",
        key: "x",
        change: { write: { kind: "update" } },
        bytes: 1,
      } as const;
      const change: Change = { request: request as RequestId, ...asked };
      const first = { client: 0, attempt: 0, retryOf: undefined, phase: "load" } as const;
      note({ kind: "invoked", request: change, ...first });
      return change.request;
    },
    commit(of: RequestId, value: Value | undefined): void {
      committed = [{ request: of, position: of, value }];
      recorder.observer.onStep?.({} as Step, {} as World);
    },
    answer(of: RequestId, answer: Partial<Completed>): void {
      const plain = { result: undefined, version: of, units: 0, error: undefined } as const;
      note({ kind: "completed", request: of, outcome: "ok", ...plain, ...answer });
    },
    verdict: () => linearizable.check(recorder.history()).verdict,
    operations: () => recorder.history().operations,
  };
}

test("a change is recorded as a write that is conditional on the old item", (t) => {
  const { ask, answer, verdict, operations } = createChangeRecorder();
  answer(ask(), { result: item(1) });
  answer(ask(), { found: item(1), result: item(2) });
  t.like(operations()[1], {
    kind: "put",
    condition: { kind: "equals", value: item(1) },
    bytes: 10,
  });
  t.is(verdict(), "holds");
  // The response ignores the second change.
  answer(ask(), { found: item(1), result: item(2) });
  t.is(verdict(), "broken");
});

test("a failed condition reveals whether the item existed", (t) => {
  const { ask, answer, verdict } = createChangeRecorder();
  answer(ask(), { result: item(1) });
  const refused = { outcome: "fail", error: "condition-failed" } as const;
  answer(ask(), { ...refused, found: item(1) });
  t.is(verdict(), "holds");
  answer(ask(), refused);
  t.is(verdict(), "broken");
});

test("a change without a response can have taken effect only if it is in the log", (t) => {
  const lost = createChangeRecorder();
  lost.ask();
  lost.answer(lost.ask(), { result: item(1) });
  lost.answer(lost.ask(), { found: item(1), result: item(2) });
  t.is(lost.verdict(), "holds");
  const kept = createChangeRecorder();
  kept.commit(kept.ask(), item(1));
  kept.answer(kept.ask(), { found: item(1), result: item(2) });
  kept.answer(kept.ask(), { found: item(2), result: item(3) });
  t.is(kept.verdict(), "holds");
  // The change reports an old item that was never written.
  lost.answer(lost.ask(), { found: item(7), result: item(8) });
  t.is(lost.verdict(), "broken");
});
