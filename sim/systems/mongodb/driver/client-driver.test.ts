/** Tests the driver's server selection: read preferences, maximum staleness and sessions. */

import test from "ava";
import type { ReportingRequest } from "../../../client/driver.ts";
import type { Address, Event } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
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
function createDriver(
  behind: Readonly<Record<string, number>>,
  changes: Partial<Config>,
  roundTripsMs: Readonly<Record<string, number>> = {},
) {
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
  const reply = (member: string, roundTripMs?: number) =>
    tell(member as Address, {
      kind: "hello-reply",
      processId: 0,
      term: 1,
      isPrimary: member === "a",
      isReadable: true,
      lastAt: (at - seconds(behind[member] ?? 0)) as LocalTime,
      ...(roundTripMs !== undefined && { sentAt: at - ms(roundTripMs) }),
    });
  for (const member of Object.keys(behind)) reply(member, roundTripsMs[member] ?? 1);
  let request = 0;
  return {
    tell,
    reply,
    sent,
    /** Sends a request and returns the selected member and the message. */
    ask(
      asked: Partial<ReportingRequest>,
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

const current = { a: 0, b: 0, c: 0 };

/** The members of three reads in a row, none of which gets a response. */
const listTargets = (driver: ReturnType<typeof createDriver>) =>
  [1, 2, 3].map(() => driver.ask({})?.to).join("");

test("reads go to the less busy member within localThreshold of the nearest suitable one", (t) => {
  const select = (changes: Partial<Config>, roundTrips: Record<string, number>) =>
    listTargets(createDriver(current, changes, roundTrips));
  const nearest = { readPreference: "nearest" } as const;
  t.is(select(nearest, { a: 80, b: 1, c: 16 }), "bcb");
  t.is(select(nearest, { a: 80, b: 1, c: 16.1 }), "bbb");
  t.is(select({ ...nearest, localThreshold: ms(79) }, { a: 80, b: 1, c: 81 }), "aba");
  t.is(select({ readPreference: "secondary" }, { a: 1, b: 120, c: 80 }), "ccc");
});

test("a new round-trip time has a weight of 20% in the average", (t) => {
  const afterSample = (roundTripMs: number) => {
    const driver = createDriver(current, { readPreference: "secondary" });
    driver.reply("b", roundTripMs);
    return listTargets(driver);
  };
  t.deepEqual([afterSample(75), afterSample(77)], ["bcb", "ccc"]);
});

test("a member serves reads only after its round-trip time has been measured", (t) => {
  const driver = createDriver({}, { readPreference: "nearest" });
  driver.reply("a");
  t.is(driver.ask({}), undefined);
  driver.reply("b", 1);
  t.is(driver.sent.find(({ message }) => message.kind === "ask")?.to, members[1]);
});

test("a read that timed out at its client no longer counts as busy, but a write does", (t) => {
  const afterTimeout = (first: Partial<Request>) => {
    const driver = createDriver({ a: 0, b: 0 }, { readPreference: "nearest" });
    const { request } = driver.ask(first)!.message.request;
    const at = 0 as LocalTime;
    return driver.ask({ report: { outcomes: [{ request, kind: "time-out", at }], sentAt: at } })
      ?.to;
  };
  t.is(afterTimeout({}), members[0]);
  t.is(afterTimeout({ kind: "put", value: 1, bytes: 1 }), members[1]);
});
