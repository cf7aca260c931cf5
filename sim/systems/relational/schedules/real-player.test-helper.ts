/**
 * Plays schedules on a real server. Each transaction has its own connection, and a step is sent
 * only when every earlier statement has finished or waits for a lock.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { parseSchedule, type StatementStep } from "./notation.ts";
import {
  formatRows,
  formatSuccess,
  initialRows,
  type Transcript,
} from "./random-schedules.test-helper.ts";
import {
  type Connection,
  deadlockTimeoutMs,
  type LockWait,
  type RealServer,
} from "./real-servers.test-helper.ts";

export type RealPlayer = (isolation: string, schedule: string) => Promise<Transcript>;

const concurrentSchedules = 8;
const maxTransactions = 3;

/** Calls `work` from several workers, each with a player that has its own table. */
export async function withRealPlayers(
  server: RealServer,
  work: (play: RealPlayer) => Promise<void>,
): Promise<void> {
  const workers = Array.from({ length: concurrentSchedules }, async (_, index) => {
    const connections = await Promise.all(
      Array.from({ length: 1 + maxTransactions }, server.connect),
    );
    const table = `rows${index}`;
    await connections[0]!.query(`CREATE TABLE ${table} (k varchar(9) PRIMARY KEY, v int NOT NULL)`);
    await work((isolation, schedule) => play(server, connections, table, isolation, schedule));
  });
  await Promise.all(workers);
}

interface Session {
  readonly connection: Connection;
  /** Resolves when the running statement finishes. */
  running: Promise<void> | undefined;
  /** MySQL has rolled back the transaction and would run later statements in autocommit mode. */
  isAborted: boolean;
}

async function play(
  server: RealServer,
  connections: readonly Connection[],
  table: string,
  isolation: string,
  schedule: string,
): Promise<Transcript> {
  const admin = connections[0]!;
  // Unlike DELETE, TRUNCATE leaves no deleted records that the next schedule could lock.
  await admin.query(`TRUNCATE ${table}`);
  const values = [...initialRows].map(([key, value]) => `('${key}', ${value})`);
  await admin.query(`INSERT INTO ${table} VALUES ${values}`);
  // An open snapshot holds back InnoDB's background purge, whose timing would otherwise decide
  // whether a deleted row can still be locked.
  if (server.engine === "mysql") await admin.query("START TRANSACTION WITH CONSISTENT SNAPSHOT");
  const steps = parseSchedule(schedule) as readonly StatementStep[];
  const results = steps.map((): string[] => []);
  const sessions = new Map<number, Session>();
  const heldBack: number[] = [];
  const level = `ISOLATION LEVEL ${isolation.replace("-", " ")}`;
  const runStep = async (index: number): Promise<void> => {
    const step = steps[index]!;
    let session = sessions.get(step.transaction);
    if (session === undefined) {
      session = {
        connection: connections[1 + sessions.size]!,
        running: undefined,
        isAborted: false,
      };
      sessions.set(step.transaction, session);
      if (server.engine === "mysql") await session.connection.query(`SET TRANSACTION ${level}`);
      await session.connection.query(server.engine === "mysql" ? "BEGIN" : `BEGIN ${level}`);
    }
    session.running = execute(session, step, table).then((result) => {
      results[index]!.push(result);
      session.isAborted ||= server.engine === "mysql" && result === "deadlock";
      session.running = undefined;
    });
    await settle(server, [...sessions.values()]);
    if (session.running !== undefined) results[index]!.push("waits");
  };
  const findReady = (): number =>
    heldBack.findIndex((index) => sessions.get(steps[index]!.transaction)?.running === undefined);
  for (const index of steps.keys()) {
    heldBack.push(index);
    while (findReady() >= 0) await runStep(heldBack.splice(findReady(), 1)[0]!);
  }
  if (heldBack.length > 0) throw new Error(`${isolation}: ${schedule} did not finish`);
  if (server.engine === "mysql") await admin.query("COMMIT");
  const { rows } = await admin.query(`SELECT k, v FROM ${table} ORDER BY k`);
  return { results: results.map((each) => each.join(", ")), rows: formatRows(rows) };
}

/**
 * Returns when every running statement waits for a lock and the server has had time to detect a
 * deadlock. The lock tables must show the same waits twice, because reading them is not atomic.
 */
async function settle(server: RealServer, sessions: readonly Session[]): Promise<void> {
  const listRunning = () => sessions.filter(({ running }) => running !== undefined);
  const confirmMs = server.engine === "postgresql" ? 3 * deadlockTimeoutMs : 2;
  let previous = "";
  let confirmations = 0;
  while (listRunning().length > 0) {
    const pause = sleep(confirmations > 0 ? confirmMs : 2);
    await Promise.race([pause, Promise.all(listRunning().map(({ running }) => running))]);
    const ids = listRunning().map(({ connection }) => connection.id);
    if (ids.length === 0) return;
    const waits = await server.listWaits(ids);
    const isBlocked =
      listRunning().length === ids.length && ids.every((id) => waits.some(([each]) => each === id));
    const current = isBlocked ? waits.toSorted().join(" ") : "";
    confirmations = current === "" ? 0 : current === previous ? confirmations + 1 : 1;
    previous = current;
    // InnoDB follows one blocker per waiter, so it can leave a cycle in place for now.
    if (confirmations >= (hasCycle(waits) ? 60 : 2)) return;
  }
}

function hasCycle(waits: readonly LockWait[]): boolean {
  const remaining = waits.filter(([, blocker]) => waits.some(([waiter]) => waiter === blocker));
  return remaining.length === waits.length ? waits.length > 0 : hasCycle(remaining);
}

const errors: Readonly<Record<string, string>> = {
  "40001": "serialization-failure",
  "40P01": "deadlock",
  "25P02": "transaction-aborted",
  "23505": "duplicate-key",
  ER_LOCK_DEADLOCK: "deadlock",
  ER_DUP_ENTRY: "duplicate-key",
};

async function execute(session: Session, step: StatementStep, table: string): Promise<string> {
  if (session.isAborted && step.request.kind !== "abort") return "transaction-aborted";
  try {
    const { rows, count } = await session.connection.query(step.sql.replace(/\bt\b/, table));
    return formatSuccess(step.text, rows, count);
  } catch (error) {
    const name = errors[(error as { code?: string }).code ?? ""];
    if (name === undefined) throw error;
    return name;
  }
}
