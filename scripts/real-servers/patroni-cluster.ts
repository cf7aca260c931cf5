/** Patroni nodes with PostgreSQL, and etcd members on hosts of their own. */

import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { poll } from "../../scenarios/validation/mongodb/real-replica-set.test-helper.ts";
import {
  createServer,
  type RoleReport,
  roleTimeoutMs,
  type ServerProcess,
  type WithCluster,
} from "./cluster.ts";
import { Gateways, nodeGatewayCommand } from "./gateway.ts";
import type { Host } from "./network.ts";
import { callPatroni, restPort } from "./patroni-api.ts";
import type { TrialPlan } from "./plan.ts";
import { createTableSql, queryAsSuperuser } from "./postgres-client.ts";

/** PostgreSQL does not run as root. Debian's package creates this user. */
const user = "postgres";

export const withPatroniCluster: WithCluster = async (plan, hosts, _log, use) => {
  const etcdHosts = hosts.filter(({ name }) => name.startsWith("lock-"));
  const databaseHosts = hosts.filter(({ name }) => name.startsWith("storage-"));
  const [first, ...standbys] = databaseHosts.map((host) =>
    createPatroni(host, writeConfig(host, etcdHosts, plan)),
  );
  const etcd = etcdHosts.map((host) => createEtcd(host, etcdHosts));
  for (const server of [...etcd, first!]) await server.start();
  // In strict mode, a synchronous commit would wait for a standby that has not started yet.
  const createRoleSql = "SET synchronous_commit = local; CREATE ROLE application LOGIN";
  await poll(() => queryAsSuperuser(first!.host, createRoleSql));
  const isSynchronous = plan.settings.synchronous_mode === true;
  for (const [index, server] of standbys.entries()) {
    await server.start();
    // As in the model, the first standby becomes the synchronous one.
    if (isSynchronous && index === 0)
      await poll(() => readHealthyRoles([first!.host, server.host], true));
  }
  const waitUntilHealthy = () => poll(() => readHealthyRoles(databaseHosts, isSynchronous));
  await waitUntilHealthy();
  await use({
    versions: {
      patroni: readVersion("patroni"),
      postgresql: readVersion("postgres"),
      etcd: readVersion("etcd"),
    },
    servers: [first!, ...standbys, ...etcd],
    primary: {
      waitUntilHealthy,
      // If a stale server was promoted, it may reuse a timeline number, and its standbys never rejoin.
      waitForPrimary: async () => (await poll(() => readSettledRoles(databaseHosts))).primary,
      findRoles: () => findRoles(databaseHosts, isSynchronous),
      async readWriteIds(primary) {
        const host = databaseHosts.find(({ name }) => name === primary)!;
        const rows = await poll(() => queryAsSuperuser(host, "SELECT ids FROM trial"));
        return rows.flatMap(({ ids }) => ids);
      },
    },
    async connect() {
      await queryAsSuperuser(first!.host, createTableSql);
      const servers = databaseHosts.map(({ name, ip }) => ({ name, ip }));
      return new Gateways(hosts, nodeGatewayCommand).open(plan, { servers });
    },
  });
};

const readVersion = (program: string): string =>
  /\d+(\.\d+)+/.exec(execFileSync(program, ["--version"], { encoding: "utf8" }))![0];

function createEtcd(host: Host, members: readonly Host[]): ServerProcess {
  const options = {
    name: host.name,
    "enable-v2": true,
    "data-dir": join(tmpdir(), host.name),
    "listen-client-urls": `http://${host.ip}:2379`,
    "advertise-client-urls": `http://${host.ip}:2379`,
    "listen-peer-urls": `http://${host.ip}:2380`,
    "initial-advertise-peer-urls": `http://${host.ip}:2380`,
    "initial-cluster": members.map(({ name, ip }) => `${name}=http://${ip}:2380`).join(","),
  };
  const flags = Object.entries(options).map(([name, value]) => `--${name}=${value}`);
  return createServer(host, "etcd", () => host.spawn("etcd", flags));
}

/** Returns the path of the file. */
function writeConfig(
  host: Host,
  etcdHosts: readonly Host[],
  { settings, client: { writeLevel } }: TrialPlan,
): string {
  const directory = join(tmpdir(), host.name);
  const config = {
    scope: "quorate",
    name: host.name,
    // This level shows each renewal of the leader lock.
    log: { level: "DEBUG" },
    restapi: { listen: `${host.ip}:${restPort}`, connect_address: `${host.ip}:${restPort}` },
    // With etcd's v3 API, Patroni 3.0.2 renews the lock without comparing its owner. A primary that
    // resumes after a pause then takes the lock back, and its successor's writes are lost.
    etcd: { hosts: etcdHosts.map(({ ip }) => `${ip}:2379`) },
    bootstrap: {
      // Without pg_rewind, a former primary could not rejoin. The model has no connection limit.
      dcs: {
        ...settings,
        postgresql: { use_pg_rewind: true, parameters: { max_connections: 700 } },
      },
    },
    postgresql: {
      listen: `${host.ip}:5432`,
      connect_address: `${host.ip}:5432`,
      data_dir: join(directory, "data"),
      pgpass: join(directory, "pgpass"),
      authentication: { superuser: { username: user }, replication: { username: "replicator" } },
      // pg_rewind needs the WAL since the last common checkpoint.
      parameters: {
        unix_socket_directories: "",
        wal_keep_size: "1GB",
        ...(writeLevel && { synchronous_commit: writeLevel }),
      },
      pg_hba: ["host all all samenet trust", "host replication all samenet trust"],
      basebackup: { checkpoint: "fast" },
    },
    // A watchdog would reset the real machine when a node is paused.
    watchdog: { mode: "off" },
  };
  const path = join(directory, "patroni.yml");
  mkdirSync(directory);
  writeFileSync(path, JSON.stringify(config));
  execFileSync("chown", ["-R", user, directory]);
  return path;
}

function createPatroni(host: Host, configPath: string): ServerProcess {
  const identity = [`--reuid=${user}`, `--regid=${user}`, "--init-groups"];
  return {
    ...createServer(host, "postgres", () =>
      host.spawn("setpriv", [...identity, "patroni", configPath]),
    ),
    isPrimary: async () => (await checkHosts([host], "/primary", 2_000)).passed.length > 0,
    async stepDown() {
      const { status, text } = await callPatroni(host, "/switchover", 60_000, {
        leader: host.name,
      });
      if (status !== 200) throw new Error(`the switchover failed: ${text}`);
    },
  };
}

/** Returns the names of the hosts that pass one of Patroni's health checks, and of the silent ones. */
async function checkHosts(hosts: readonly Host[], path: string, timeoutMs: number) {
  const responses = await Promise.all(
    hosts.map((host) => callPatroni(host, path, timeoutMs).catch(() => undefined)),
  );
  const select = (status: number | undefined) =>
    hosts.filter((_, index) => responses[index]?.status === status).map(({ name }) => name);
  return { passed: select(200), silent: select(undefined) };
}

async function findRoles(hosts: readonly Host[], isSynchronous: boolean): Promise<RoleReport> {
  const check = (path: string) => checkHosts(hosts, path, roleTimeoutMs);
  const [primaries, standbys] = await Promise.all([check("/primary"), check("/synchronous")]);
  const rest = hosts.map(({ name }) => name).sort();
  const roles =
    primaries.passed.length === 1 ? [...primaries.passed, ...standbys.passed, ...rest] : [];
  const lacksStandby = isSynchronous && roles.length > 0 && standbys.passed.length === 0;
  return {
    roles,
    possiblePrimaries: [...primaries.passed, ...primaries.silent],
    possibleStandbys: lacksStandby ? standbys.silent.filter((name) => name !== roles[0]) : [],
  };
}

async function readSettledRoles(hosts: readonly Host[]) {
  const select = async (path: string) => (await checkHosts(hosts, path, 2_000)).passed;
  const [primary, ...otherPrimaries] = await select("/primary");
  const standbys = await select("/replica");
  if (primary === undefined || otherPrimaries.length > 0 || standbys.length < hosts.length - 1)
    throw new Error("the cluster does not have one primary and otherwise standbys");
  return { primary, standbys };
}

async function readHealthyRoles(hosts: readonly Host[], isSynchronous: boolean) {
  const { primary, standbys } = await readSettledRoles(hosts);
  const streams = await queryAsSuperuser(
    hosts.find(({ name }) => name === primary)!,
    `SELECT application_name, sync_state FROM pg_stat_replication
     WHERE state = 'streaming' AND pg_current_wal_lsn() - replay_lsn < 65536`,
  );
  const findStream = (name: string) => streams.find((stream) => stream.application_name === name);
  if (!standbys.every(findStream)) throw new Error("a standby is not streaming or is behind");
  if (!isSynchronous) return [primary, ...standbys];
  // Patroni promotes only a standby that etcd lists as synchronous.
  const [synchronous] = (await checkHosts(hosts, "/synchronous", 2_000)).passed;
  if (synchronous === undefined || findStream(synchronous)?.sync_state !== "sync")
    throw new Error("the cluster has no synchronous standby");
  return [...new Set([primary, synchronous, ...standbys])];
}
