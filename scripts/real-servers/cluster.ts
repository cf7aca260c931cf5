/** What a trial needs from a real database. */

import type { ChildProcess } from "node:child_process";
import { once } from "node:events";
import type { Operation } from "../../sim/client/history.ts";
import type { Host } from "./network.ts";
import type { TrialPlan } from "./plan.ts";

/** A database server or a member of etcd. */
export interface ServerProcess {
  readonly host: Host;
  /** The name of the processes that a kill stops. A supervisor such as Patroni survives. */
  readonly program: string;
  /** Sends SIGTERM and waits until the server has shut down. */
  stop(): Promise<void>;
  /** Starts the server unless it is running. */
  start(): Promise<void>;
  isPrimary?(): Promise<boolean>;
  stepDown?(): Promise<void>;
}

export function createServer(
  host: Host,
  program: string,
  spawn: () => ChildProcess,
): ServerProcess {
  let child: ChildProcess | undefined;
  const isRunning = (): boolean => child?.exitCode === null && child.signalCode === null;
  return {
    host,
    program,
    async stop() {
      if (!isRunning()) return;
      child!.kill("SIGTERM");
      await once(child!, "exit");
    },
    async start() {
      if (!isRunning()) child = spawn();
    },
  };
}

export interface ClientRequest {
  readonly client: number;
  readonly kind: "get" | "put";
  readonly key: string;
  /** The ID of the request, which a put writes. */
  readonly value: number;
}

export interface ClientResponse {
  /** The value that a get found. */
  readonly result?: number | undefined;
  /** The error after the client's last attempt. */
  readonly error?: Operation["error"];
  readonly message?: string;
}

/** The clients of a trial, in all zones. */
export interface Clients {
  send(request: ClientRequest): Promise<ClientResponse>;
  close(): Promise<void>;
}

/** One client of a Node.js driver. An item keeps the values of all its puts, to reveal lost ones. */
export interface Session {
  get(key: string): Promise<number | undefined>;
  put(key: string, value: number): Promise<void>;
}

export interface RoleReport {
  /** Empty if the client finds no single primary. */
  readonly roles: readonly string[];
  /** The servers that did not deny being the primary. */
  readonly possiblePrimaries: readonly string[];
  /** If no synchronous standby was found, the other servers that did not deny being one. */
  readonly possibleStandbys?: readonly string[];
}

/** Roles are lists of host names: the primary, then a synchronous standby if there is one. */
export interface PrimaryAccess {
  /** Waits until there is one primary and all other servers replicate, and returns the roles. */
  waitUntilHealthy(): Promise<readonly string[]>;
  /** Waits until all other servers accept one primary, and returns it. They need not replicate. */
  waitForPrimary(): Promise<string>;
  /** Gives each server `roleTimeoutMs` to respond. */
  findRoles(): Promise<RoleReport>;
  /** Reads the values of all puts that took effect. */
  readWriteIds(primary: string): Promise<readonly number[]>;
}

export interface Cluster {
  readonly versions: Readonly<Record<string, string>>;
  readonly servers: readonly ServerProcess[];
  /** Absent for a database without a primary. */
  readonly primary?: PrimaryAccess;
  /** How long a new process takes to contact its peers, if a fault's length includes that time. */
  readonly launchMs?: number;
  /** Returns clients of an empty table. */
  connect(plan: TrialPlan): Promise<Clients>;
  /** Whether another trial can follow. By default, it needs a new cluster. */
  isReusable?(): boolean;
}

export const roleTimeoutMs = 500;

export type LogEvent = (message: string) => void;

/** Starts a cluster on the hosts and runs `use`. Removing the network ends its processes. */
export type WithCluster = (
  plan: TrialPlan,
  hosts: readonly Host[],
  log: LogEvent,
  use: (cluster: Cluster) => Promise<void>,
) => Promise<void>;
