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

type ServerName = keyof typeof servers;

const connections = 8;
const defaultCalls = 10_000;
/** The servers take turns, so that a change in the machine's load affects all of them alike. */
const turns = 10;

const note = { S: "x".repeat(200) };
const put = {
  operation: "PutItem",
  toInput: (id: object) => ({ Item: { id, total: { N: "42" }, note } }),
};
const get = { operation: "GetItem", toInput: (id: object) => ({ Key: { id } }) };

/** The first two phases include compiling the server's code. The others use new items. */
const phases = [
  { name: "puts", round: 0, ...put },
  { name: "gets", round: 0, ...get },
  { name: "puts, warm", round: 1, ...put },
  { name: "gets, warm", round: 1, ...get },
];
type Phase = (typeof phases)[number];

interface Server {
  readonly name: ServerName;
  /** The CPU milliseconds of `startup`, and the calls per CPU second of each phase. */
  readonly figures: Map<string, number>;
  send(operation: string, input: object): Promise<string>;
  readCpuMs(): Promise<number>;
}

export const serve: Benchmark = {
  name: "serve",
  about: "startup, puts and gets of the HTTP server, beside dynalite",
  async run(effort) {
    const { repetitions } = effort;
    const measured: Server[] = [];
    for (let count = 0; count < repetitions; count += 1)
      measured.push(...(await measureServers(scaled(defaultCalls / turns, effort))));
    const listValues = (server: ServerName, figure: string): number[] =>
      measured.filter(({ name }) => name === server).map(({ figures }) => figures.get(figure)!);
    const compare = (server: ServerName, figure: string): BenchmarkResult => {
      const values = listValues(server, figure);
      const isStartup = figure === "startup";
      return {
        name: `${server === "calm" ? "serve --calm" : "serve"}: ${figure}`,
        value: median(values),
        unit: isStartup ? "ms of CPU time" : "calls per CPU second",
        ratio: medianRatio(values, listValues("dynalite", figure)),
        ratioTo: "dynalite",
        goal: isStartup ? { of: "ratio", atMost: 2 } : { of: "ratio", atLeast: 1 },
        repetitions,
      };
    };
    return (["calm", "standard"] as const).flatMap((server) =>
      ["startup", ...phases.map(({ name }) => name)].map((figure) => compare(server, figure)),
    );
  },
};

async function measureServers(callsPerTurn: number): Promise<readonly Server[]> {
  using cleanup = new DisposableStack();
  const started: Server[] = [];
  for (const name of Object.keys(servers) as ServerName[])
    started.push(await startServer(name, cleanup));
  await Promise.all(started.map(createTable));
  const readCpuTimes = () => Promise.all(started.map((server) => server.readCpuMs()));
  for (const phase of phases) {
    // A server's time between its turns counts too, because it compiles code in the background.
    const before = await readCpuTimes();
    for (let turn = 0; turn < turns; turn += 1) {
      const firstId = (phase.round * turns + turn) * callsPerTurn;
      for (const server of started) await sendCalls(server, phase, firstId, callsPerTurn);
    }
    const after = await readCpuTimes();
    for (const [at, { figures }] of started.entries())
      figures.set(phase.name, (1_000 * turns * callsPerTurn) / (after[at]! - before[at]!));
  }
  return started;
}

async function startServer(name: ServerName, cleanup: DisposableStack): Promise<Server> {
  const port = await findFreePort();
  const hook = `data:text/javascript,${encodeURIComponent(reportHook)}`;
  const child = spawn(process.execPath, ["--import", hook, ...servers[name], "--port", `${port}`], {
    stdio: ["ignore", "pipe", "inherit", "ipc"],
  });
  cleanup.defer(() => child.kill("SIGKILL"));
  const agent = new Agent({ keepAlive: true });
  cleanup.defer(() => agent.destroy());
  const send = (operation: string, input: object) => post(agent, port, operation, input);
  const readCpuMs = async (): Promise<number> => {
    child.send("report");
    return (await once(child, "message"))[0] as number;
  };
  await Promise.race([
    once(child.stdout!, "data"),
    once(child, "exit").then(() => Promise.reject(new Error(`the server "${name}" did not start`))),
  ]);
  await send("ListTables", {});
  return { name, send, readCpuMs, figures: new Map([["startup", await readCpuMs()]]) };
}

async function createTable({ send }: Server): Promise<void> {
  await send("CreateTable", table);
  while (!(await send("DescribeTable", table)).includes('"TableStatus":"ACTIVE"'))
    await new Promise((resolve) => setTimeout(resolve, 100));
}

async function sendCalls(
  { send }: Server,
  { operation, toInput }: Phase,
  firstId: number,
  count: number,
): Promise<void> {
  let sent = 0;
  const runClient = async (): Promise<void> => {
    while (sent < count) {
      sent += 1;
      await send(operation, { TableName: "orders", ...toInput({ S: `order-${firstId + sent}` }) });
    }
  };
  await Promise.all(Array.from({ length: connections }, runClient));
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
