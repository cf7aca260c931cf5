import test from "ava";
import { formatRedisAddress, parseRedisUrl } from "./address.ts";

const nothing = { environment: {} };

test("a URL specifies host, port and database, and its display form omits the password", (t) => {
  const address = parseRedisUrl("rediss://me:a%2Fb@queue:7000/2", nothing);
  const place = { host: "queue", port: 7000, db: 2, isSecure: true };
  t.deepEqual(address, { ...place, username: "me", password: "a/b" });
  t.is(formatRedisAddress(address), "rediss://queue:7000/2");
  t.is(formatRedisAddress(parseRedisUrl("redis://[::1]", nothing)), "redis://[::1]:6379");
});

test("the password can come from the environment", (t) => {
  const io = { environment: { QUORATE_REDIS_PASSWORD: "hidden" } };
  t.is(parseRedisUrl("redis://queue", io).password, "hidden");
  t.is(parseRedisUrl("redis://:given@queue", io).password, "given");
});

for (const url of [
  "queue:6379",
  "http://me:secret@queue:6379",
  // A URL parser would read each of these as host "me" with part of the password as the port.
  "redis://me:12/secret@queue:6379",
  "redis://me:12?secret@queue:6379",
  "redis://me:12#secret@queue:6379",
]) {
  test(`${url} is rejected without showing its password`, (t) => {
    t.throws(() => parseRedisUrl(url, nothing), {
      message:
        'invalid --redis "queue:6379": expected the URL of a Redis server, such as redis://localhost:6379',
    });
  });
}
