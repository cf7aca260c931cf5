import test from "ava";
import { addressText, parseRedisUrl } from "./address.ts";

const nothing = { environment: {} };

test("a URL names host, port and database, and the text for people no password", (t) => {
  const address = parseRedisUrl("rediss://me:a%2Fb@queue:7000/2", nothing);
  const place = { host: "queue", port: 7000, db: 2, isSecure: true };
  t.deepEqual(address, { ...place, username: "me", password: "a/b" });
  t.is(addressText(address), "rediss://queue:7000/2");
  t.is(addressText(parseRedisUrl("redis://[::1]", nothing)), "redis://[::1]:6379");
});

test("a password may stand in the environment", (t) => {
  const io = { environment: { QUORATE_REDIS_PASSWORD: "hidden" } };
  t.is(parseRedisUrl("redis://queue", io).password, "hidden");
  t.is(parseRedisUrl("redis://:given@queue", io).password, "given");
});

for (const url of [
  "queue:6379",
  "http://me:secret@queue:6379",
  // Read as a URL, each of these has the host "me" and a part of the password as its port.
  "redis://me:12/secret@queue:6379",
  "redis://me:12?secret@queue:6379",
  "redis://me:12#secret@queue:6379",
]) {
  test(`${url} is refused without its password`, (t) => {
    t.throws(() => parseRedisUrl(url, nothing), {
      message:
        '--redis is "queue:6379": expected the URL of a redis server such as redis://localhost:6379',
    });
  });
}
