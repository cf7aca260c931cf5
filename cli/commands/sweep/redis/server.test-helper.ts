import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import type { ExecutionContext } from "ava";
import { Redis } from "ioredis";

export interface Server {
  readonly url: string;
  /** Kills the server abruptly and restarts it, with or without its data on disk. */
  killAndStart(given: { readonly keepsData: boolean }): Promise<void>;
}

/** Starts Redis on a free loopback port, for tests that are tagged `[needs redis-server]`. */
export async function startServer(t: ExecutionContext): Promise<Server> {
  const port = await freePort();
  const directory = mkdtempSync(join(tmpdir(), "quorate-redis-"));
  const launch = async (): Promise<ChildProcess> => {
    const place = ["--port", `${port}`, "--bind", "127.0.0.1", "--dir", directory];
    const child = spawn("redis-server", [...place, "--appendonly", "yes", "--save", ""], {
      stdio: "ignore",
    });
    await answers(port);
    return child;
  };
  let child = await launch();
  const kill = async (): Promise<void> => {
    const gone = once(child, "exit");
    child.kill("SIGKILL");
    await gone;
  };
  t.teardown(async () => {
    await kill();
    rmSync(directory, { recursive: true, force: true });
  });
  return {
    url: `redis://127.0.0.1:${port}`,
    async killAndStart({ keepsData }) {
      await kill();
      if (!keepsData) rmSync(join(directory, "appendonlydir"), { recursive: true });
      child = await launch();
    },
  };
}

async function answers(port: number): Promise<void> {
  const client = new Redis({ port, maxRetriesPerRequest: null, retryStrategy: () => 20 });
  client.on("error", () => {});
  await client.ping();
  client.disconnect();
}

/** Returns a port that was free a moment ago. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const address = server.address();
  server.close();
  await once(server, "close");
  if (address === null || typeof address === "string") throw new Error("expected a port");
  return address.port;
}

/** Waits until the condition is true. */
export async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await wait(5);
}
