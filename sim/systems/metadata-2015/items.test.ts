import test from "ava";
import type { Request, RequestId } from "../../client/operation.ts";
import type { Address } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { serveItemRequest } from "./items.ts";
import { configure } from "./settings.ts";
import { createServerState, type ServerState } from "./state.ts";

const now = 1_000 as LocalTime;
const request = 1 as RequestId;
const put = { kind: "put", request, key: "k", value: 7, bytes: 900, condition: undefined } as const;
const get = { kind: "get", request, key: "k", consistency: "strong" } as const;

function serving(changes: Partial<ServerState> = {}): ServerState {
  const setup = { index: 0, service: "metadata" as Address, config: configure() };
  return Object.assign(createServerState(setup, now), { leaseEnd: 2_000 as LocalTime }, changes);
}

const answers = (state: ServerState, ...requests: readonly Request[]) =>
  requests.map((each) => serveItemRequest(state, each, now));

test("a put item can be read, and a deleted item is gone", (t) => {
  const remove = { kind: "delete", request, key: "k", condition: undefined } as const;
  t.deepEqual(answers(serving(), get, put, get, remove, get), [
    { kind: "done", request, value: undefined, version: 0, units: 1 },
    { kind: "done", request, value: 7, version: 1, units: 1 },
    { kind: "done", request, value: 7, version: 1, units: 1 },
    { kind: "done", request, value: undefined, version: 2, units: 1 },
    { kind: "done", request, value: undefined, version: 0, units: 1 },
  ]);
});

test("a write with a false condition changes nothing", (t) => {
  const onlyNew = { ...put, value: 8, condition: { kind: "absent" } } as const;
  const [, refused, read] = answers(serving(), put, onlyNew, get);
  t.like(refused, { kind: "rejected", reason: "condition-failed" });
  t.like(read, { kind: "done", value: 7 });
});

test("an update adds to a number and is rejected for a string", (t) => {
  const add = {
    kind: "update",
    request,
    key: "k",
    add: 3,
    bytes: 900,
    condition: undefined,
  } as const;
  const [first, second, , third] = answers(serving(), add, add, { ...put, value: "text" }, add);
  t.like(first, { kind: "done", value: 3 });
  t.like(second, { kind: "done", value: 6 });
  t.like(third, { kind: "rejected", reason: "unsupported" });
});

test("every request is rejected while out of service, starting the instant the lease ends", (t) => {
  const refusal = { kind: "rejected", request, reason: "out-of-service" } as const;
  t.deepEqual(answers(serving({ serving: false }), get, put), [refusal, refusal]);
  t.deepEqual(answers(serving({ leaseEnd: now }), get, put), [refusal, refusal]);
});
