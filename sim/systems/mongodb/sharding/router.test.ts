import test from "ava";
import type { Address, Event } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { keyHash } from "../../../parts/items/key-hash.ts";
import type {
  Page,
  PageItem,
  Request,
  RequestId,
  Response,
} from "../../../parts/requests/operation.ts";
import type { MongoMessage, RoutedMongoRequest } from "../messages.ts";
import type { OpTime } from "../optime.ts";
import { configure } from "../settings.ts";
import { type ClusterMap, createInitialMap, findShardForHash } from "./cluster-map.ts";
import { router } from "./router.ts";

const names = ["one", "two", "three"];
const client = "client" as Address;

/** Creates a router and three shards, each with one member named after its shard. */
function createRouter(map: ClusterMap = createInitialMap(names)) {
  let sent: { readonly to: string; readonly message: MongoMessage }[] = [];
  const effects = {
    send: (to: Address, message: MongoMessage) => void sent.push({ to, message }),
    setTimer: () => {},
    mark: () => {},
    pick: () => 0,
  } as unknown as Parameters<typeof router.handle>[2];
  const at = 1_000 as LocalTime;
  const shards = names.map((name) => ({ name, members: [name as Address] }));
  const setup = { shards, configServers: ["config" as Address], config: configure() };
  const disk = { records: [], torn: undefined, restarted: false };
  const state = router.start("router" as Address, setup, disk, at, effects);
  /** Delivers a message and returns what the router sends. */
  const tell = (from: string, message: MongoMessage): typeof sent => {
    sent = [];
    const event = { kind: "message", from: from as Address, message, at };
    router.handle(state, event as Event<MongoMessage, never>, effects);
    return sent;
  };
  for (const name of names) {
    const hello = {
      kind: "hello-reply",
      processId: 0,
      term: 1,
      isPrimary: true,
      isReadable: true,
    } as const;
    tell(name, { ...hello, lastAt: at });
  }
  tell("config", { kind: "cluster-map", map });
  let request = 0;
  return {
    tell,
    ask(asked: object) {
      request += 1;
      return tell(client, { key: "x", consistency: "strong", ...asked, request } as Request);
    },
  };
}

const byIndex = {
  kind: "query",
  key: "ann",
  index: "customer",
  wanted: { kind: "all" },
  backwards: false,
  limit: 2,
};

const item = (key: string): PageItem => ({
  key: "ann",
  sort: undefined,
  value: 1,
  bytes: 1,
  of: { key, sort: undefined },
});

/** Builds a shard's response to its request. */
const answerTo = ({ message }: { readonly message: MongoMessage }, page: Page): MongoMessage => {
  const { turn, request } = message as RoutedMongoRequest;
  const response: Response = { kind: "done", request: request.request, value: undefined, page };
  return { kind: "answer", client, response, at: 1 as OpTime, turn };
};

test("a request with a key goes to the shard that owns it, with the shard version", (t) => {
  const { ask } = createRouter();
  for (const key of ["a", "b", "c", "d", "e"]) {
    const [only, ...others] = ask({ kind: "get", key });
    t.deepEqual(others, []);
    t.is(only?.to, findShardForHash(createInitialMap(names), keyHash(key)));
    t.like(only?.message, { kind: "ask", shardVersion: 1 });
  }
});

test("an index query waits for all shards and returns the overall first documents", (t) => {
  const { ask, tell } = createRouter();
  const [one, two, three] = ask(byIndex);
  t.deepEqual(
    [one, two, three].map((each) => each?.to),
    names,
  );
  const keys = ["a", "b", "c", "d", "e"].sort((left, right) =>
    keyHash(left) < keyHash(right) ? -1 : 1,
  );
  const page = (...some: string[]): Page => ({ items: some.map(item), last: undefined });
  t.deepEqual(tell("one", answerTo(one!, page(keys[1]!, keys[4]!))), []);
  t.deepEqual(tell("three", answerTo(three!, page(keys[0]!))), []);
  // A network duplicate does not count as another shard's response.
  t.deepEqual(tell("three", answerTo(three!, page(keys[0]!))), []);
  const [answer] = tell("two", answerTo(two!, page(keys[2]!, keys[3]!)));
  const found = answer?.message as Response & { readonly page: Page };
  t.is(answer?.to, client);
  t.deepEqual(
    found.page.items.map(({ of }) => of?.key),
    keys.slice(0, 2),
  );
  t.not(found.page.last, undefined);
});

test("after a stale config error, the router waits for a newer map and resends to all shards", (t) => {
  const { ask, tell } = createRouter();
  const [one, two, three] = ask(byIndex);
  const page: Page = { items: [item("a")], last: undefined };
  tell("one", answerTo(one!, page));
  const refused = {
    ...(two!.message as RoutedMongoRequest),
    kind: "stale-config",
    known: 2,
  } as const;
  t.deepEqual(tell("two", refused), [{ to: "config", message: { kind: "ask-map" } }]);
  t.deepEqual(tell("three", answerTo(three!, page)), []);
  const old = createInitialMap(names);
  const known = { version: 2, term: 1 };
  const map = { ...old, version: 2, shards: { ...old.shards, one: known, two: known } };
  const again = tell("config", { kind: "cluster-map", map });
  t.deepEqual(
    again.map(({ to }) => to),
    names,
  );
  t.deepEqual(
    again.map(({ message }) => (message as RoutedMongoRequest).shardVersion),
    [2, 2, 1],
  );
});

test("a transaction that spans shards is rejected", (t) => {
  const { ask } = createRouter();
  const places = ["a", "b", "c", "d", "e", "f"].map((key) => ({ key }));
  const items = places.filter(
    ({ key }) => findShardForHash(createInitialMap(names), keyHash(key)) === "one",
  );
  const request = 1 as RequestId;
  t.true(items.length > 0 && items.length < places.length);
  t.like(ask({ kind: "transact-get", items })[0], { to: "one" });
  t.like(ask({ kind: "transact-get", items: places, request })[0]?.message, {
    kind: "rejected",
    reason: "unsupported",
  });
});
