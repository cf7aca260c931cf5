import { request } from "node:http";
import type { AddressInfo } from "node:net";
import { gzipSync } from "node:zlib";
import test, { type ExecutionContext } from "ava";
import { isAllowed } from "./origin-check.ts";
import { serveApi } from "./serve-api.ts";

/** Starts a test server that echoes each request. */
async function start(t: ExecutionContext, pick = (count: number) => count - 1): Promise<number> {
  const server = await serveApi(
    {
      call: async (operation, input) => ({ status: 200, body: { operation, input } }),
      pick,
      control: async (method, path) => (path === "/clock" ? { method } : undefined),
      onError: (error) => t.fail(String(error)),
    },
    0,
    "127.0.0.1",
  );
  t.teardown(() => server.close());
  return (server.address() as AddressInfo).port;
}

interface Reply {
  readonly status: number | undefined;
  readonly headers: Readonly<Record<string, unknown>>;
  readonly text: string;
}

const ask = (
  port: number,
  body: string | Buffer | undefined,
  headers: Readonly<Record<string, string>> = {},
  path = "/",
): Promise<Reply> =>
  new Promise((resolve, reject) => {
    const method = body === undefined ? "GET" : "POST";
    const sent = request(
      { port, host: "127.0.0.1", method, path, headers, agent: false },
      (answer) => {
        let text = "";
        answer.on("data", (piece) => (text += piece));
        answer.on("end", () =>
          resolve({ status: answer.statusCode, headers: answer.headers, text }),
        );
      },
    );
    sent.on("error", reject);
    sent.end(body);
  });

const api = {
  "content-type": "application/x-amz-json-1.0",
  "x-amz-target": "DynamoDB_20120810.GetItem",
};

test("a response includes the headers that SDKs check", async (t) => {
  const port = await start(t);
  const { status, headers, text } = await ask(port, '{"TableName":"a"}', api);
  t.is(status, 200);
  t.deepEqual(JSON.parse(text), { operation: "GetItem", input: { TableName: "a" } });
  t.regex(String(headers["x-amzn-requestid"]), /^[0-9A-Z]{52}$/);
  t.regex(String(headers["x-amz-crc32"]), /^\d+$/);
  t.is((await ask(port, "{", api)).status, 400);
  t.is((await ask(port, "{}")).status, 404);
  t.regex((await ask(port, undefined)).text, /^healthy: /);
  t.is((await ask(port, undefined, {}, "/_quorate/clock")).text, '{\n  "method": "GET"\n}\n');
  t.is((await ask(port, undefined, {}, "/_quorate/clocks")).status, 404);
});

test("a request ID starts with two random numbers of five digits in base 36", async (t) => {
  const numbers = [36 + 10, 36 ** 5 - 2];
  const { headers } = await ask(await start(t, () => numbers.shift()!), "{}", api);
  t.is(headers["x-amzn-requestid"], "0001AZZZZY0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ012345");
});

test("a request from a web page with a foreign origin is rejected", async (t) => {
  const port = await start(t);
  t.is((await ask(port, "{}", { ...api, origin: "https://shop.example" })).status, 403);
  t.is((await ask(port, "{}", { ...api, host: "shop.example" })).status, 403);
  t.is((await ask(port, "{}", { ...api, host: "localhost:8000" })).status, 200);
  t.false(isAllowed({ host: "localhost", origin: "null" }, "127.0.0.1"));
  t.true(isAllowed({ host: "[::1]:8000", origin: "http://localhost:3000" }, "127.0.0.1"));
  t.true(isAllowed({ host: "build-7:8000" }, "0.0.0.0"));
  t.false(isAllowed({ host: "build-7:8000", origin: "https://shop.example" }, "0.0.0.0"));
});

test("a body over 16 MB is rejected, and the server keeps running", async (t) => {
  const port = await start(t);
  const large = await ask(port, `{"a":"${"x".repeat(17 * 1024 * 1024)}"}`, api);
  t.is(large.status, 413);
  t.is((await ask(port, "{}", api)).status, 200);
});

test("a gzip request is decompressed, within the size limit", async (t) => {
  const port = await start(t);
  const headers = { ...api, "content-encoding": "gzip" };
  const { text } = await ask(port, gzipSync('{"TableName":"a"}'), headers);
  t.deepEqual(JSON.parse(text).input, { TableName: "a" });
  t.is((await ask(port, "{}", headers)).status, 400);
  t.is((await ask(port, gzipSync(Buffer.alloc(17_000_000)), headers)).status, 413);
});

test("only web pages on this machine get CORS headers", async (t) => {
  const port = await start(t);
  const preflight = (origin: string) =>
    fetch(`http://127.0.0.1:${port}`, {
      method: "OPTIONS",
      headers: { origin, "access-control-request-headers": "x-amz-target" },
    });
  const { status, headers } = await preflight("http://localhost:3000");
  t.is(status, 200);
  t.is(headers.get("access-control-allow-origin"), "http://localhost:3000");
  t.is(headers.get("access-control-allow-headers"), "x-amz-target");
  const other = await preflight("https://example.com");
  t.deepEqual([other.status, other.headers.get("access-control-allow-origin")], [403, null]);
});

test("a request for another host name is told about --address", async (t) => {
  const { status, text } = await ask(await start(t), "{}", {
    ...api,
    host: "host.docker.internal:8000",
  });
  t.is(status, 403);
  t.regex(text, /--address/);
});
