import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { Batch, Batched, RequestId, Response } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { requestRouter } from "./request-router.ts";
import { createRoleHarness, get, halves, mapOf, put, sent } from "./role-harness.test-helper.ts";

const id = 100 as RequestId;

const router = () =>
  createRoleHarness(requestRouter, { config: configure({}), routes: mapOf(halves), metadata: [] });

const batch = (kind: Batch["kind"], requests: readonly Batched[]): Batch => ({
  ...{ kind, request: id, key: "" },
  requests: requests.map((request) => ({ ...request, batch: id })),
});

const writes = batch(
  "batch-write",
  Array.from({ length: 25 }, (_, number) => put(number, `key-${number}`)),
);

const done = (request: number): Response => ({
  ...{ kind: "done", request: request as RequestId },
  ...{ value: 7, version: 1, units: 1 },
});
const throttled = (request: number): Response => ({
  ...{ kind: "rejected", request: request as RequestId, reason: "throttled" },
  throttle: { exception: "ThrottlingException", reason: "TableWriteKeyRange", resource: "t" },
});

/** Returns what the client receives after these responses, which can arrive in any order. */
function collectClientResponses(
  batchRequest: Batch,
  answers: readonly Response[],
): readonly Response[] {
  const { deliver } = router();
  deliver("client", batchRequest);
  return answers.flatMap((answer) =>
    deliver("storage-a", answer).flatMap((effect) =>
      effect.kind === "send" && effect.to === "client" ? [effect.message as Response] : [],
    ),
  );
}

test("each request in a batch goes to the leader of its own partition", (t) => {
  const forwards = sent(router().deliver("client", writes), "forward");
  t.is(forwards.length, 25);
  const nodes = new Set(forwards.map(({ to }) => to));
  t.deepEqual(nodes, new Set(["storage-a", "storage-b"] as Address[]));
});

test("a batch with 3 of 25 requests throttled succeeds and returns those 3 as unprocessed", (t) => {
  const answers = writes.requests.map(({ request }) =>
    request % 10 === 4 ? throttled(request) : done(request),
  );
  t.deepEqual(collectClientResponses(writes, answers.toReversed()), [
    { kind: "done", request: id, value: undefined, answers },
  ]);
});

test("a fully throttled batch fails with a throttling error, which the SDK retries", (t) => {
  const answers = writes.requests.map(({ request }) => throttled(request));
  t.deepEqual(collectClientResponses(writes, answers), [{ ...throttled(0), request: id }]);
});

test("a batch with no successes and one unknown outcome has an unknown outcome", (t) => {
  const failed: Response = { kind: "failed", request: 1 as RequestId, reason: "no-answer" };
  const two = batch("batch-write", [put(0), put(1, "key-1")]);
  t.deepEqual(collectClientResponses(two, [throttled(0), failed]), [{ ...failed, request: id }]);
});

test("a network duplicate of a batch is ignored", (t) => {
  const { deliver } = router();
  const reads = batch("batch-get", [get(1), get(2, "key-1")]);
  t.is(sent(deliver("client", reads), "forward").length, 2);
  t.is(sent(deliver("client", reads), "forward").length, 0);
});
