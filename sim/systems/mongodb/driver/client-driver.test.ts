/** Tests the driver's server selection: read preferences, maximum staleness and sessions. */

import test from "ava";
import type { Address, Event } from "../../../kernel/role.ts";
import { type LocalTime, seconds } from "../../../kernel/time.ts";
import type { Request } from "../../../parts/requests/operation.ts";
import type { MongoMessage, RoutedMongoRequest } from "../messages.ts";
import { createOpTime, type OpTime } from "../optime.ts";
import { type Config, configure } from "../settings.ts";
import { clientDriver } from "./client-driver.ts";

const members = ["a", "b", "c"] as Address[];
const client = "client" as Address;

/**
 * `behind` gives each member's lag, with a as the primary. A member that is not listed does not
 * respond.
 */
function createDriver(behind: Readonly<Record<string, number>>, changes: Partial<Config>) {
  const sent: { readonly to: Address; readonly message: MongoMessage }[] = [];
  const effects = {
    send: (to: Address, message: MongoMessage) => void sent.push({ to, message }),
    setTimer: () => {},
    pick: () => 0,
  } as unknown as Parameters<typeof clientDriver.handle>[2];
  const at = seconds(100) as number as LocalTime;
  const disk = { records: [], torn: undefined, restarted: false };
  const setup = { members, config: configure(changes) };
  const state = clientDriver.start("driver" as Address, setup, disk, at, effects);
  const tell = (from: Address, message: MongoMessage): void =>
    clientDriver.handle(
      state,
      { kind: "message", from, message, at } as Event<MongoMessage, never>,
      effects,
    );
  for (const [member, length] of Object.entries(behind)) {
    tell(member as Address, {
      kind: "hello-reply",
      processId: 0,
      term: 1,
      isPrimary: member === "a",
      isReadable: true,
      lastAt: (at - seconds(length)) as LocalTime,
    });
  }
  let request = 0;
  return {
    tell,
    sent,
    /** Sends a request and returns the selected member and the message. */
    ask(
      asked: Partial<Request>,
    ): { readonly to: Address; readonly message: RoutedMongoRequest } | undefined {
      sent.length = 0;
      request += 1;
      const whole = { key: "x", kind: "get", consistency: "eventual", ...asked, request };
      tell(client, whole as unknown as Request);
      return sent.find(({ message }) => message.kind === "ask") as never;
    },
  };
}

test("each read preference selects the matching members", (t) => {
  const whom = (readPreference: Config["readPreference"], behind: Record<string, number>) =>
    createDriver(behind, { readPreference }).ask({})?.to as string | undefined;
  const all = { a: 0, b: 0, c: 0 };
  const noPrimary = { b: 0, c: 0 };
  const primaryAlone = { a: 0 };
  const expected = [
    ["primary", "a", undefined, "a"],
    ["primaryPreferred", "a", "b", "a"],
    ["secondary", "b", "b", undefined],
    ["secondaryPreferred", "b", "b", "a"],
    ["nearest", "a", "b", "a"],
  ] as const;
  for (const [preference, ...asked] of expected) {
    const found = [all, noPrimary, primaryAlone].map((behind) => whom(preference, behind));
    t.deepEqual(found, asked, preference);
  }
});

test("a secondary is not selected if its lag, plus heartbeatFrequency, exceeds the maximum staleness", (t) => {
  const whom = (behind: Record<string, number>) =>
    createDriver(behind, { readPreference: "secondary", maxStaleness: seconds(90) }).ask({})?.to as
      | string
      | undefined;
  t.is(whom({ a: 0, b: 79.9, c: 0 }), "b");
  t.is(whom({ a: 0, b: 80.1, c: 0 }), "c");
  t.is(whom({ a: 0, b: 100, c: 100 }), undefined);
  // With no known primary, lag is measured against the most advanced member.
  t.is(whom({ b: 120, c: 20 }), "c");
  t.is(whom({ b: 120, c: 100 }), "b");
});

test("writes and linearizable reads always go to the primary", (t) => {
  const asking = createDriver({ a: 0, b: 0, c: 0 }, { readPreference: "secondary" });
  t.is(asking.ask({ consistency: "linearizable" })?.to, members[0]);
  t.is(asking.ask({ kind: "put", value: 1, bytes: 1 })?.to, members[0]);
});

test("a session's reads require everything that its earlier responses showed", (t) => {
  const asking = createDriver(
    { a: 0, b: 0 },
    { readPreference: "secondary", causalSessions: true },
  );
  const answered = (at: OpTime) => {
    const { to, message } = asking.ask({})!;
    const response = { kind: "done", request: message.request.request, value: 1 } as const;
    asking.tell(to, { kind: "answer", client, response, at, turn: message.turn });
  };
  t.is(asking.ask({})?.message.after, undefined);
  answered(createOpTime(1, 7));
  answered(createOpTime(1, 5));
  t.is(asking.ask({})?.message.after, createOpTime(1, 7));
  t.true(asking.ask({})?.message.isInSession);
});
