/**
 * Runs the schedules of `schedule.test-helper.ts` on real PostgreSQL and MySQL servers over a local
 * socket. Each transaction has its own session, which sends one statement at a time.
 */

import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import mysql from "mysql2/promise";
import pg from "pg";
import type { Engine } from "./isolation.ts";
import type { Played } from "./schedule.test-helper.ts";

type Row = Readonly<Record<string, unknown>>;

interface Session {
  ask(sql: string): Promise<readonly Row[]>;
  /** True if the session is waiting for another session's lock. */
  isBlocked(): Promise<boolean>;
}

interface Place {
  readonly sessions: readonly Session[];
  readonly table: string;
}

export interface RealServer {
  readonly version: string;
  play(level: string, schedule: string): Promise<Played>;
  stop(): Promise<void>;
}

/**
 * The number of concurrent schedules, each with its own table, and the number of transactions per
 * schedule.
 */
const places = 8;
const mostTransactions = 3;

export const serverPrograms = { postgresql: "postgres", mysql: "mysqld" } as const;

export async function startReal(engine: Engine): Promise<RealServer> {
  const program = serverPrograms[engine];
  const found = spawnSync(program, ["--version"], { encoding: "utf8" });
  if (found.error !== undefined) throw found.error;
  const directory = mkdtempSync(join(tmpdir(), `quorate-${engine}-`));
  const { child, connect } = await { postgresql: startPostgres, mysql: startMysql }[engine](
    directory,
  );
  const free: Place[] = [];
  for (let place = 0; place < places; place += 1) {
    const sessions: Session[] = [];
    for (let each = 0; each < mostTransactions; each += 1) sessions.push(await connect());
    const table = `rows${place}`;
    await sessions[0]!.ask(`CREATE TABLE ${table} (k varchar(9) PRIMARY KEY, v int NOT NULL)`);
    free.push({ sessions, table });
  }
  return {
    version: found.stdout.trim(),
    async play(level, schedule) {
      while (free.length === 0) await wait(5);
      const place = free.pop()!;
      const played = await playThere(engine, place, level, schedule);
      free.push(place);
      return played;
    },
    async stop() {
      const gone = once(child, "exit");
      child.kill("SIGKILL");
      await gone;
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

interface Started {
  readonly child: ChildProcess;
  connect(): Promise<Session>;
}

/** Starts PostgreSQL, which does not run as root. */
async function startPostgres(directory: string): Promise<Started> {
  const isRoot = process.getuid?.() === 0;
  const [uid, gid] = ["-u", "-g"].map((which) =>
    Number(spawnSync("id", [which, "nobody"], { encoding: "utf8" }).stdout),
  );
  const as = isRoot ? { uid: uid!, gid: gid! } : {};
  if (isRoot) spawnSync("chown", ["nobody", directory]);
  const data = join(directory, "data");
  spawnSync("initdb", ["--pgdata", data, "--username", "tester", "--auth", "trust", "--no-sync"], {
    ...as,
    cwd: directory,
  });
  const settings = ["listen_addresses=", `unix_socket_directories=${directory}`, "fsync=off"];
  const child = spawn("postgres", ["-D", data, ...settings.flatMap((each) => ["-c", each])], {
    ...as,
    cwd: directory,
    stdio: "ignore",
  });
  const place = { host: directory, user: "tester", database: "postgres" };
  const watcher = new pg.Pool(place);
  watcher.on("error", () => {});
  await retried(() => watcher.query("SELECT 1"));
  return {
    child,
    async connect() {
      const client = new pg.Client(place);
      client.on("error", () => {});
      await client.connect();
      const { rows } = await client.query("SELECT pg_backend_pid() AS id");
      // Otherwise a small table is scanned sequentially, and serializable transactions conflict on
      // the whole table.
      await client.query("SET enable_seqscan = off; SET enable_bitmapscan = off");
      return {
        async ask(sql) {
          const result = await client.query(sql);
          if (sql === "COMMIT" && result.command === "ROLLBACK") throw { code: "25P02" };
          return result.rows;
        },
        async isBlocked() {
          const asked = "SELECT cardinality(pg_blocking_pids($1)) > 0 AS blocked";
          return (await watcher.query(asked, [rows[0].id])).rows[0].blocked;
        },
      };
    },
  };
}

async function startMysql(directory: string): Promise<Started> {
  chmodSync(directory, 0o755);
  const data = join(directory, "data");
  const socketPath = join(directory, "socket");
  const common = ["--no-defaults", `--datadir=${data}`, "--user=root", "--mysqlx=OFF"];
  spawnSync("mysqld", [...common, "--initialize-insecure"]);
  const child = spawn(
    "mysqld",
    [
      ...common,
      "--skip-networking",
      `--socket=${socketPath}`,
      "--innodb-flush-log-at-trx-commit=0",
    ],
    { stdio: "ignore" },
  );
  const open = () => mysql.createConnection({ socketPath, user: "root", database: "mysql" });
  const watcher = await retried(open);
  await watcher.query("CREATE DATABASE schedules");
  return {
    child,
    async connect() {
      const client = await open();
      await client.query("USE schedules");
      const asked =
        "SELECT thread_id AS id FROM performance_schema.threads WHERE processlist_id = ?";
      const [[thread]] = await watcher.query<mysql.RowDataPacket[]>(asked, [client.threadId]);
      return {
        async ask(sql) {
          const [rows] = await client.query(sql);
          return Array.isArray(rows) ? (rows as Row[]) : [];
        },
        async isBlocked() {
          const waits =
            "SELECT 1 FROM performance_schema.data_lock_waits WHERE requesting_thread_id = ?";
          const [rows] = await watcher.query<mysql.RowDataPacket[]>(waits, [thread!.id]);
          return rows.length > 0;
        },
      };
    },
  };
}

async function retried<T>(open: () => Promise<T>): Promise<T> {
  for (let tries = 0; ; tries += 1) {
    try {
      return await open();
    } catch (error) {
      if (tries === 600) throw error;
      await wait(100);
    }
  }
}

interface Turn {
  readonly session: Session;
  readonly steps: string[];
  /** The statement that is waiting for a response. */
  asked: string | undefined;
  isToldToWait: boolean;
  /**
   * MySQL has rolled back the whole transaction and would run later statements in autocommit mode.
   */
  isOver: boolean;
}

async function playThere(
  engine: Engine,
  { sessions, table }: Place,
  level: string,
  schedule: string,
): Promise<Played> {
  const told: string[] = [];
  const turns = new Map<string, Turn>();
  await sessions[0]!.ask(`DELETE FROM ${table}`);
  await sessions[0]!.ask(`INSERT INTO ${table} VALUES ('x', 10), ('y', 20)`);
  const next = (turn: Turn): void => {
    const step = turn.steps.shift();
    if (step === undefined) return;
    turn.asked = step;
    turn.isToldToWait = false;
    void answerTo(turn, step, table).then((answer) => {
      told.push(`${step} ${answer}`);
      turn.asked = undefined;
      turn.isOver ||= engine === "mysql" && answer === "deadlock";
      next(turn);
    });
  };
  const settled = async (isLast: boolean): Promise<void> => {
    // Each completed statement can unblock other sessions.
    for (let isMoving = true; isMoving; ) {
      isMoving = false;
      for (const turn of turns.values()) {
        while (turn.asked !== undefined && (isLast || !(await turn.session.isBlocked()))) {
          isMoving = true;
          await wait(1);
        }
      }
    }
  };
  for (const step of schedule.split(" ")) {
    const number = /\d+/.exec(step)![0];
    let turn = turns.get(number);
    if (turn === undefined) {
      turn = {
        session: sessions[turns.size]!,
        steps: [],
        asked: undefined,
        isToldToWait: false,
        isOver: false,
      };
      turns.set(number, turn);
      const named = level.replace("-", " ").toUpperCase();
      if (engine === "mysql") await turn.session.ask(`SET TRANSACTION ISOLATION LEVEL ${named}`);
      await turn.session.ask(engine === "mysql" ? "BEGIN" : `BEGIN ISOLATION LEVEL ${named}`);
    }
    turn.steps.push(step);
    if (turn.asked === undefined) next(turn);
    await settled(false);
    for (const each of turns.values()) {
      if (each.asked === undefined || each.isToldToWait) continue;
      each.isToldToWait = true;
      told.push(`${each.asked} waits`);
    }
  }
  await settled(true);
  const rows = await sessions[0]!.ask(`SELECT k, v FROM ${table} ORDER BY k`);
  return { told, rows: Object.fromEntries(rows.map(({ k, v }) => [k, v])) };
}

async function answerTo({ session, isOver }: Turn, step: string, table: string): Promise<string> {
  if (isOver) return "transaction-aborted";
  const [, verb, rest = ""] = /^([a-z])\d+(?:\((.*)\))?$/.exec(step)!;
  try {
    const rows = await session.ask(sqlOf(verb!, rest, table));
    if (verb !== "r" && verb !== "f") return "done";
    if (rest !== "all") return String(rows[0]?.v ?? "nothing");
    return rows.map(({ k, v }) => `${k}=${v}`).join(",") || "nothing";
  } catch (error) {
    return reasonOf(error as { code?: string });
  }
}

function sqlOf(verb: string, rest: string, table: string): string {
  const [, key, sign, value] = /^(\w+)(?:([=+])(\d+))?$/.exec(rest) ?? [];
  const where = key === "all" ? "" : ` WHERE k = '${key}'`;
  if (verb === "c") return "COMMIT";
  if (verb === "a") return "ROLLBACK";
  if (verb === "r") return `SELECT k, v FROM ${table}${where} ORDER BY k`;
  if (verb === "f") return `SELECT k, v FROM ${table}${where} FOR UPDATE`;
  if (verb === "d") return `DELETE FROM ${table} WHERE v = ${rest}`;
  if (verb === "i") return `INSERT INTO ${table} VALUES ('${key}', ${value})`;
  return `UPDATE ${table} SET v = ${sign === "+" ? "v + " : ""}${value}${where}`;
}

const reasons: Readonly<Record<string, string>> = {
  "40001": "serialization-failure",
  "40P01": "deadlock",
  "25P02": "transaction-aborted",
  "23505": "condition-failed",
  ER_LOCK_DEADLOCK: "deadlock",
  ER_DUP_ENTRY: "condition-failed",
};

function reasonOf(error: { readonly code?: string }): string {
  const reason = reasons[error.code ?? ""];
  if (reason === undefined) throw error;
  return reason;
}
