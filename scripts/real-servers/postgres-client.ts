/** A PostgreSQL client with the timeout and retries of sim/systems/relational/driver.ts. */

import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { poll } from "../../scenarios/validation/mongodb/real-replica-set.test-helper.ts";
import type { LogEvent, Session } from "./cluster.ts";
import type { HostAddress } from "./network.ts";
import type { ClientOptions } from "./plan.ts";
import { PrimaryMonitor } from "./primary-monitor.ts";

const timeoutMs = 5_000;
const maxAttempts = 3;
const retryDelayMs = 50;
/** The SQLSTATE with which a standby rejects a write. */
const readOnlyTransaction = "25006";

const createConfig = ({ ip }: HostAddress, user: string): pg.ClientConfig => ({
  host: ip,
  port: 5432,
  user,
  database: "postgres",
  ssl: false,
  connectionTimeoutMillis: timeoutMs,
});

/** A connection error also rejects the running query, which is where it is handled. */
const ignoreError = (): void => {};

export async function queryAsSuperuser(
  host: HostAddress,
  sql: string,
): Promise<pg.QueryResultRow[]> {
  const client = new pg.Client({ ...createConfig(host, "postgres"), query_timeout: timeoutMs });
  await client.on("error", ignoreError).connect();
  try {
    return (await client.query(sql)).rows;
  } finally {
    await client.end();
  }
}

export const createTableSql = `
  CREATE TABLE trial (key text PRIMARY KEY, ids integer[], padding bytea);
  GRANT ALL ON trial TO application`;
const getSql = "SELECT ids[cardinality(ids)] AS id, padding FROM trial WHERE key = $1";
const putSql = `INSERT INTO trial VALUES ($1, $2, $3)
  ON CONFLICT (key) DO UPDATE SET ids = trial.ids || $2, padding = $3`;

export interface PostgresTarget {
  readonly servers: readonly HostAddress[];
}

export async function connectToPostgres(
  { servers: hosts }: PostgresTarget,
  zone: string,
  { settings, readLevel, valueBytes }: ClientOptions,
  log: LogEvent,
): Promise<Session> {
  const pools = new Map(hosts.map((host) => [host, createPool(host)]));
  const monitor = new PrimaryMonitor(hosts, log);
  const getPrimary = (): HostAddress => {
    if (monitor.primary === undefined) throw new Error("no primary");
    return monitor.primary;
  };
  await poll(async () => getPrimary());
  const nearest = hosts.find(({ name }) => name === `storage-${zone}-1`) ?? hosts[0]!;
  const readsNearest = readLevel === "eventual" && settings.standbyReads === "on";
  const query = async (getServer: () => HostAddress, text: string, values: unknown[]) => {
    for (let attempt = 1; ; attempt += 1) {
      const result = await attemptQuery(() => pools.get(getServer())!.connect(), { text, values });
      if (!(result instanceof Error)) return result;
      if (attempt === maxAttempts) throw result;
      await sleep(retryDelayMs);
    }
  };
  return {
    get: async (key) =>
      (await query(readsNearest ? () => nearest : getPrimary, getSql, [key]))[0]?.id,
    put: async (key, id) =>
      void (await query(getPrimary, putSql, [key, [id], randomBytes(valueBytes)])),
  };
}

/** The pool is so large that no write waits for another's connection, as in the model. */
const createPool = (host: HostAddress): pg.Pool =>
  new pg.Pool({ ...createConfig(host, "application"), max: 100 })
    .on("error", ignoreError)
    .on("connect", (client) => client.on("error", ignoreError));

/**
 * Returns the error if the server certainly did not run the statement, so that it can be retried.
 *
 * @throws after a timeout, or if the outcome is unknown
 */
async function attemptQuery(
  connect: () => Promise<pg.PoolClient>,
  statement: pg.QueryConfig,
): Promise<pg.QueryResultRow[] | Error> {
  const deadline = performance.now() + timeoutMs;
  let client: pg.PoolClient;
  try {
    client = await connect();
  } catch (error) {
    if (/timeout/.test(String(error))) throw error;
    return error as Error;
  }
  try {
    const query = { ...statement, query_timeout: Math.max(1, deadline - performance.now()) };
    const { rows } = await client.query(query);
    client.release();
    return rows;
  } catch (error) {
    client.release(true);
    if ((error as pg.DatabaseError).code === readOnlyTransaction) return error as Error;
    throw error;
  }
}
