import { spawn } from "node:child_process";
import { createSocket } from "node:dgram";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import https from "node:https";
import net, { type AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { DeleteItemCommand, DynamoDBClient } from "@aws-sdk/client-dynamodb";
import test, { type ExecutionContext } from "ava";
import { everySeedPasses } from "../sdk-programs/every-seed-passes.ts";

type Send = () => Promise<unknown>;

const run = (program: Send) => everySeedPasses(program, { seeds: 1, faults: "none", page: false });
const isBlocked = { message: /blocked in a simulated run.*simulatedDynamoDB\(\)/ };

/** A pre-shared key gives TLS without a certificate. */
const psk = Buffer.alloc(16, 1);
const cipher = { ciphers: "PSK+HIGH", maxVersion: "TLSv1.2" } as const;

async function listen(t: ExecutionContext, protocol: string) {
  const seen = { connections: 0, requests: 0 };
  const respond = (_: unknown, response: { end(text: string): unknown }): void => {
    seen.requests += 1;
    response.end("{}");
  };
  const servers: Record<string, () => net.Server> = {
    http: () => http.createServer(respond),
    https: () => https.createServer({ ...cipher, pskCallback: () => psk }, respond),
    http2: () => http2.createServer(respond),
    tcp: () =>
      net.createServer((socket) =>
        socket.on("data", () => respond(0, { end: (text) => socket.write(text) })),
      ),
  };
  const server = servers[protocol]!().on("connection", (socket) => {
    seen.connections += 1;
    socket.on("error", () => {});
    t.teardown(() => void socket.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.teardown(() => void server.close());
  const { port } = server.address() as AddressInfo;
  return {
    seen,
    server,
    url: new URL(`${protocol === "https" ? "https" : "http"}://127.0.0.1:${port}`),
  };
}

const sendWith =
  (get: typeof http.get, url: URL, agent: http.Agent): Send =>
  async () => {
    const [response] = await once(get(url, { agent }), "response");
    await once(response.resume(), "end");
  };

const clients: readonly (readonly [name: string, protocol: string, create: (url: URL) => Send])[] =
  [
    [
      "an unconfigured SDK client",
      "http",
      (url) => {
        Object.assign(process.env, {
          AWS_ENDPOINT_URL: url.origin,
          AWS_ENDPOINT_URL_DYNAMODB: url.origin,
          AWS_IGNORE_CONFIGURED_ENDPOINT_URLS: "false",
          AWS_PROFILE: "",
          AWS_REGION: "us-east-1",
          AWS_ACCESS_KEY_ID: "dummy",
          AWS_SECRET_ACCESS_KEY: "dummy",
          AWS_EC2_METADATA_DISABLED: "true",
        });
        const client = new DynamoDBClient({});
        return () =>
          client.send(new DeleteItemCommand({ TableName: "orders", Key: { id: { S: "1" } } }));
      },
    ],
    [
      "http",
      "http",
      (url) => sendWith(http.get, url, new http.Agent({ keepAlive: true, maxSockets: 1 })),
    ],
    [
      "https",
      "https",
      (url) => {
        const options = {
          ...cipher,
          keepAlive: true,
          pskCallback: () => ({ psk, identity: "test" }),
          checkServerIdentity: () => undefined,
        };
        return sendWith(https.get, url, new https.Agent(options));
      },
    ],
    ["fetch", "http", (url) => async () => (await fetch(url, { method: "PUT", body: "x" })).text()],
    [
      "http2",
      "http2",
      (url) => {
        let session: http2.ClientHttp2Session | undefined;
        return async () => {
          if (session?.destroyed !== false) session = http2.connect(url).on("error", () => {});
          await once(session.request().resume(), "end");
        };
      },
    ],
    [
      "a raw socket",
      "tcp",
      (url) => {
        let socket: net.Socket | undefined;
        return async () => {
          if (socket?.destroyed !== false) socket = net.connect(Number(url.port), url.hostname);
          socket.write("x");
          await once(socket, "data");
        };
      },
    ],
  ];

for (const [name, protocol, create] of clients) {
  for (const earlier of [0, 1]) {
    test.serial(
      `${name} sends nothing on a ${earlier ? "reused" : "new"} connection, and works after the run`,
      async (t) => {
        const { seen, url } = await listen(t, protocol);
        const send = create(url);
        if (earlier) await send().then(() => sleep(10));
        await t.throwsAsync(
          run(() => Promise.allSettled([send(), send(), send()])),
          isBlocked,
        );
        await t.throwsAsync(run(send), isBlocked);
        await sleep(50);
        t.deepEqual(seen, { connections: earlier, requests: earlier });
        await send();
        t.is(seen.requests, earlier + 1);
      },
    );
  }
}

// The check runs on the pinned Node version, which leaves the run's request in the queue.
test.serial("a run's queued fetch neither blocks a later one nor is sent [check]", async (t) => {
  const { seen, url, server } = await listen(t, "http");
  const send = async () => (await fetch(url, { method: "PUT", body: "x" })).text();
  await send().then(() => sleep(10));
  await t.throwsAsync(
    run(() => Promise.allSettled([send(), send()])),
    isBlocked,
  );
  await send();
  // The client reconnects for the queued request.
  (server as http.Server).closeAllConnections();
  await sleep(200);
  t.is(seen.requests, 2);
});

test.serial("code that continues after its run is still blocked", async (t) => {
  const { seen, url } = await listen(t, "http");
  const gate = new EventTarget();
  const late: Promise<unknown>[] = [];
  await run(async () =>
    late.push(once(gate, "open").then(sendWith(http.get, url, new http.Agent()))),
  );
  gate.dispatchEvent(new Event("open"));
  await Promise.all(late.map((request) => t.throwsAsync(request, isBlocked)));
  t.is(seen.connections, 0);
});

test.serial("a client that reconnects and resends on close is blocked", async (t) => {
  const { seen, url } = await listen(t, "tcp");
  const connect = () => net.connect(Number(url.port), url.hostname);
  const socket = connect().on("close", () => connect().end("x"));
  await once(socket, "connect");
  await t.throwsAsync(
    run(async () => socket.end("x")),
    isBlocked,
  );
  await sleep(50);
  t.deepEqual(seen, { connections: 1, requests: 0 });
});

test.serial("an endless retry loop stops", async (t) => {
  const { url } = await listen(t, "http");
  const send = sendWith(http.get, url, new http.Agent());
  const retry: Send = () => send().catch(retry);
  await t.throwsAsync(run(retry), isBlocked);
});

test.serial("datagrams, DNS queries and child processes are blocked", async (t) => {
  let received = 0;
  const socket = createSocket("udp4", () => {
    received += 1;
  });
  t.teardown(() => void socket.close());
  await once(socket.bind(0, "127.0.0.1"), "listening");
  const { port } = socket.address();
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${port}`]);
  await t.throwsAsync(
    run(async () => socket.send("x", port, "127.0.0.1")),
    isBlocked,
  );
  await t.throwsAsync(
    run(() => resolver.resolve4("orders.test")),
    isBlocked,
  );
  await t.throwsAsync(
    run(async () => spawn(process.execPath, ["--version"])),
    isBlocked,
  );
  await sleep(50);
  t.is(received, 0);
});

test.serial("standard output and data URLs are not blocked", async (t) => {
  await run(async () => {
    process.stdout.write("");
    t.is(await (await fetch("data:,text")).text(), "text");
  });
});
