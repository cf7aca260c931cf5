/** Starts real PostgreSQL and MySQL servers that listen only on a local socket. */

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import mysql from "mysql2/promise";
import pg from "pg";
import type { Engine } from "../isolation.ts";
import type { TableRow } from "./player.ts";

export interface Connection {
  /** The ID of this session in the server's lock tables. */
  readonly id: number;
  /** `count` is the number of rows that a write matched. */
  query(sql: string): Promise<{ readonly rows: readonly TableRow[]; readonly count: number }>;
}

export interface RealServer {
  readonly engine: Engine;
  readonly version: string;
  connect(): Promise<Connection>;
  /** Returns who waits for whom among these sessions, from the server's lock tables. */
  listWaits(ids: readonly number[]): Promise<readonly LockWait[]>;
  stop(): Promise<void>;
}

export type LockWait = readonly [waiter: number, blocker: number];

export const serverPrograms = { postgresql: "postgres", mysql: "mysqld" } as const;

export const deadlockTimeoutMs = 10;

export async function startRealServer(engine: Engine): Promise<RealServer> {
  const found = spawnSync(serverPrograms[engine], ["--version"], { encoding: "utf8" });
  if (found.error !== undefined) throw found.error;
  const directory = mkdtempSync(join(tmpdir(), `quorate-${engine}-`));
  const { child, open } = { postgresql: startPostgres, mysql: startMysql }[engine](directory);
  const exited = once(child, "exit");
  const stop = async (): Promise<void> => {
    // SIGQUIT makes PostgreSQL end its child processes too.
    child.kill(engine === "postgresql" ? "SIGQUIT" : "SIGKILL");
    await exited;
    rmSync(directory, { recursive: true, force: true });
  };
  try {
    return { engine, version: found.stdout.trim(), ...(await open()), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

interface Started {
  readonly child: ChildProcess;
  open(): Promise<Pick<RealServer, "connect" | "listWaits">>;
}

/** Starts PostgreSQL, which does not run as root. */
function startPostgres(directory: string): Started {
  const isRoot = process.getuid?.() === 0;
  const [uid, gid] = ["-u", "-g"].map((which) =>
    Number(spawnSync("id", [which, "nobody"], { encoding: "utf8" }).stdout),
  );
  const as = { cwd: directory, ...(isRoot && { uid: uid!, gid: gid! }) };
  if (isRoot) spawnSync("chown", ["nobody", directory]);
  const data = join(directory, "data");
  spawnSync(
    "initdb",
    ["--pgdata", data, "--username", "tester", "--auth", "trust", "--no-sync"],
    as,
  );
  const settings = [
    "listen_addresses=",
    `unix_socket_directories=${directory}`,
    "fsync=off",
    "autovacuum=off",
    "jit=off",
    `deadlock_timeout=${deadlockTimeoutMs}ms`,
    // Otherwise a small table is scanned sequentially, and serializable transactions conflict on
    // the whole table.
    "enable_seqscan=off",
    "enable_bitmapscan=off",
  ];
  const options = ["-D", data, ...settings.flatMap((each) => ["-c", each])];
  const child = spawn("postgres", options, { ...as, stdio: "ignore" });
  const openClient = async (): Promise<pg.Client> => {
    const client = new pg.Client({ host: directory, user: "tester", database: "postgres" });
    client.on("error", () => {});
    await client.connect();
    return client;
  };
  const connect = async (): Promise<Connection> => {
    const client = await openClient();
    return {
      id: (await client.query("SELECT pg_backend_pid() AS id")).rows[0].id,
      async query(text) {
        const { command, rows, rowCount } = await client.query({ text, rowMode: "array" });
        if (text === "COMMIT" && command === "ROLLBACK") throw { code: "25P02" };
        return { rows: rows as unknown as TableRow[], count: rowCount ?? 0 };
      },
    };
  };
  return {
    child,
    async open() {
      await retry(connect);
      const watcher = new pg.Pool({
        host: directory,
        user: "tester",
        database: "postgres",
        max: 2,
      });
      watcher.on("error", () => {});
      const text = "SELECT id, unnest(pg_blocking_pids(id)) FROM unnest($1::int[]) AS id";
      return {
        connect,
        listWaits: async (ids) =>
          (await watcher.query({ name: "waits", text, values: [ids], rowMode: "array" }))
            .rows as unknown as LockWait[],
      };
    },
  };
}

function startMysql(directory: string): Started {
  chmodSync(directory, 0o755);
  const socketPath = join(directory, "socket");
  const common = [
    "--no-defaults",
    `--datadir=${join(directory, "data")}`,
    "--user=root",
    "--mysqlx=OFF",
    // The binary log stays on, as by default. Without it, an update that changes nothing writes.
    "--sync-binlog=0",
    "--innodb-doublewrite=OFF",
    "--innodb-flush-method=nosync",
    "--innodb-flush-log-at-trx-commit=0",
    "--innodb-file-per-table=OFF",
  ];
  spawnSync("mysqld", [...common, "--initialize-insecure"]);
  const options = [...common, "--skip-networking", `--socket=${socketPath}`];
  const child = spawn("mysqld", options, { stdio: "ignore" });
  const connectTo = async (database: string): Promise<Connection> => {
    const client = await mysql.createConnection({
      socketPath,
      user: "root",
      database,
      rowsAsArray: true,
    });
    client.on("error", () => {});
    const query: Connection["query"] = async (sql) => {
      const [result] = await client.query(sql);
      return Array.isArray(result)
        ? { rows: result as unknown as TableRow[], count: 0 }
        : { rows: [], count: result.affectedRows };
    };
    return { id: Number((await query("SELECT PS_CURRENT_THREAD_ID()")).rows[0]![0]), query };
  };
  return {
    child,
    async open() {
      const watcher = await retry(() => connectTo("performance_schema"));
      await watcher.query("CREATE DATABASE schedules");
      await watcher.query("ALTER INSTANCE DISABLE INNODB REDO_LOG");
      const select = "SELECT requesting_thread_id, blocking_thread_id FROM data_lock_waits";
      return {
        connect: () => connectTo("schedules"),
        listWaits: async (ids) =>
          (await watcher.query(`${select} WHERE requesting_thread_id IN (${ids})`))
            .rows as unknown as LockWait[],
      };
    },
  };
}

async function retry<T>(open: () => Promise<T>): Promise<T> {
  for (let attempts = 0; ; attempts += 1) {
    try {
      return await open();
    } catch (error) {
      if (attempts === 600) throw error;
      await sleep(100);
    }
  }
}
