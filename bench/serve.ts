/** Measures whole `quorate serve` processes beside dynalite, a DynamoDB emulator without replication. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { Agent, request } from "node:http";
import { createRequire } from "node:module";
import { type AddressInfo, createServer } from "node:net";
import { type Benchmark, type BenchmarkResult, scaled } from "./benchmark.ts";
import { median, medianRatio } from "./measure.ts";
import { program } from "./process-usage.ts";

const dynalite = createRequire(import.meta.url).resolve("dynalite/cli.js");
const servers = {
  calm: [program, "serve", "--seed", "1", "--calm"],
  standard: [program, "serve", "--seed", "1"],
  dynalite: [dynalite, "--host", "127.0.0.1", "--createTableMs", "0"],
};

/** Makes the server report its CPU time in milliseconds whenever it receives a message. */
const reportHook = `process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send((user + system) / 1000);
})`;

const connections = 8;
const defaultCalls = 10_000;

interface ServerUsage {
  /** The CPU milliseconds until the first response. */
  readonly startup: number;
  /** Calls per CPU second of the server. */
  readonly puts: number;
  readonly gets: number;
}

export const serve: Benchmark = {
  name: "serve",
  about: "startup, puts and gets of the HTTP server, beside dynalite",
  async run(effort) {
    const { repetitions } = effort;
    const rounds: Record<keyof typeof servers, ServerUsage>[] = [];
    const calls = scaled(defaultCalls, effort);
    while (rounds.length < repetitions) {
      rounds.push({
        calm: await measureServer(servers.calm, calls),
        dynalite: await measureServer(servers.dynalite, calls),
        standard: await measureServer(servers.standard, calls),
      });
    }
    const compare = (server: "calm" | "standard", metric: keyof ServerUsage): BenchmarkResult => {
      const values = rounds.map((round) => round[server][metric]);
      const baselines = rounds.map((round) => round.dynalite[metric]);
      const isStartup = metric === "startup";
      return {
        name: `${server === "calm" ? "serve --calm" : "serve"}: ${metric}`,
        value: median(values),
        unit: isStartup ? "ms of CPU time" : "calls per CPU second",
        ratio: medianRatio(values, baselines),
        ratioTo: "dynalite",
        goal: isStartup ? { of: "ratio", atMost: 2 } : { of: "ratio", atLeast: 1 },
        repetitions,
      };
    };
    return (["calm", "standard"] as const).flatMap((server) =>
      (["startup", "puts", "gets"] as const).map((metric) => compare(server, metric)),
    );
  },
};

async function measureServer(args: readonly string[], calls: number): Promise<ServerUsage> {
  const port = await findFreePort();
  const hook = `data:text/javascript,${encodeURIComponent(reportHook)}`;
  const child = spawn(process.execPath, ["--import", hook, ...args, "--port", `${port}`], {
    stdio: ["ignore", "pipe", "inherit", "ipc"],
  });
  const agent = new Agent({ keepAlive: true });
  const send = (operation: string, input: object) => post(agent, port, operation, input);
  const readCpuMs = async (): Promise<number> => {
    child.send("report");
    return (await once(child, "message"))[0] as number;
  };
  const measureRate = async (operation: string, input: (id: object) => object): Promise<number> => {
    const before = await readCpuMs();
    let sent = 0;
    const client = async (): Promise<void> => {
      while (sent < calls) {
        sent += 1;
        await send(operation, { TableName: "orders", ...input({ S: `order-${sent}` }) });
      }
    };
    await Promise.all(Array.from({ length: connections }, client));
    return (1_000 * calls) / ((await readCpuMs()) - before);
  };
  try {
    await Promise.race([
      once(child.stdout!, "data"),
      once(child, "exit").then(() => Promise.reject(new Error(`${args[0]} did not start`))),
    ]);
    await send("ListTables", {});
    const startup = await readCpuMs();
    await send("CreateTable", table);
    while (!(await send("DescribeTable", table)).includes('"TableStatus":"ACTIVE"'))
      await new Promise((resolve) => setTimeout(resolve, 100));
    const note = { S: "x".repeat(200) };
    const puts = await measureRate("PutItem", (id) => ({ Item: { id, total: { N: "42" }, note } }));
    return { startup, puts, gets: await measureRate("GetItem", (id) => ({ Key: { id } })) };
  } finally {
    agent.destroy();
    child.kill("SIGKILL");
  }
}

const table = {
  TableName: "orders",
  BillingMode: "PAY_PER_REQUEST",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
};

/** Rejects unless the call succeeds, so that a throttled call does not count as a fast one. */
const post = (agent: Agent, port: number, operation: string, input: object): Promise<string> =>
  new Promise((resolve, reject) => {
    const headers = {
      "content-type": "application/x-amz-json-1.0",
      "x-amz-target": `DynamoDB_20120810.${operation}`,
      "x-amz-date": "20260101T000000Z",
      authorization:
        "AWS4-HMAC-SHA256 Credential=dummy/20260101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0",
    };
    request({ host: "127.0.0.1", port, method: "POST", agent, headers }, (response) => {
      let body = "";
      response.on("data", (chunk: Buffer) => {
        body += chunk;
      });
      response.on("end", () =>
        response.statusCode === 200 ? resolve(body) : reject(new Error(`${operation}: ${body}`)),
      );
    })
      .on("error", reject)
      .end(JSON.stringify(input));
  });

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
