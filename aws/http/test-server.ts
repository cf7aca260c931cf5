/**
 * The server for one run of `quorate test`. Its responses depend on nothing but its options, the
 * calls, which of them overlap, and the sleeps between them.
 */

import type { AddressInfo } from "node:net";
import { asObject } from "../../scenarios/inputs/parsing.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { type Duration, toMs } from "../../sim/kernel/time.ts";
import { findLag, type ProgramFault } from "../calls/call-fault.ts";
import { CallInterceptor, type CallingProcess } from "../calls/call-interceptor.ts";
import type { SeedRun } from "../calls/seed-search.ts";
import { noteTableReliance } from "../calls/table-reliance.ts";
import { realNow } from "../clock/real.ts";
import { StaleReadDetector } from "../failure-text/stale-reads.ts";
import { BackgroundFaults } from "../live/background-faults.ts";
import { toServerSettings } from "../live/consistency-options.ts";
import { openRegion } from "../live/open-region.ts";
import { createInitialTables } from "../live/tables.ts";
import { forCaller } from "../operations/account.ts";
import { call } from "../operations/call.ts";
import type { Leniency } from "../operations/leniency.ts";
import { isChangingTables } from "../operations/tables/status.ts";
import { CallScheduler } from "./call-scheduler.ts";
import { ClientClock } from "./client-clock.ts";
import { SleepDetector, type SleepOptions, type SleepReport } from "./client-sleeps.ts";
import { type ApiBackend, serveApi } from "./serve-api.ts";
import { parseClockSkip } from "./served-region.ts";
import { CallPacing } from "./test-pacing.ts";

export interface TestServerOptions extends SleepOptions {
  readonly seed: number;
  /** Tables in `CreateTable` format. */
  readonly tables: readonly object[];
  readonly faults: readonly ProgramFault[];
  readonly lag: Duration | undefined;
  readonly calm: boolean;
  readonly leniency?: Leniency;
  /** Gives each Region its own tables and, without `calm`, makes table changes take time. */
  readonly isStrict?: boolean;
  /** Defaults to 0, which selects a free port. */
  readonly port?: number;
  /** The time at which the simulated clock starts, in Unix milliseconds. */
  readonly start: number;
  /** The machine's time when the run starts, in Unix milliseconds. */
  readonly machineTime?: number;
  /** True if an earlier run had no concurrent calls, so the server need not wait for any. */
  readonly isSequential?: boolean;
  /** Returns the real time in milliseconds since an arbitrary origin. */
  readonly realNow?: () => number;
}

export interface ServedCalls extends Pick<SeedRun, "calls" | "appliedFaults">, SleepReport {
  readonly start: number;
  /** Whether a table had TTL enabled, or the program read stream records, which have timestamps. */
  readonly dependsOnDate: boolean;
  /** Whether a call arrived while another was in progress. */
  readonly hasOverlap: boolean;
  /** The hosts that the program tried to reach with the server as its HTTPS proxy. */
  readonly blockedHosts: readonly string[];
}

export interface TestServer {
  readonly url: string;
  /** Rejects if the server had an internal error. */
  close(): Promise<ServedCalls>;
}

const processName = "program";
const address = "127.0.0.1";

/**
 * Returns a function that replaces each idempotency token with its number. SDKs generate tokens at
 * random, and a token selects a partition of the transaction ledger, which would change the timing.
 */
function createTokenNumbering(): (input: unknown) => unknown {
  const numbers = new Map<string, number>();
  return (input) => {
    const { ClientRequestToken: token } = asObject(input);
    if (typeof token !== "string" || token.length < 1 || token.length > 36) return input;
    if (!numbers.has(token)) numbers.set(token, numbers.size + 1);
    return { ...asObject(input), ClientRequestToken: `token-${numbers.get(token)}` };
  };
}

interface TestBackend extends Omit<ApiBackend, "onError"> {
  finish(): Promise<Omit<ServedCalls, "blockedHosts">>;
}

async function openTestRegion(options: TestServerOptions) {
  const { seed, tables, start: startTime, lag, calm, leniency, isStrict = false } = options;
  // By default, table changes are immediate, because suites written for DynamoDB Local do not wait.
  const tableOptions = { calm: calm || !isStrict, separatesRegions: isStrict, seed, leniency };
  const { account, specs } = await createInitialTables(tables, startTime, tableOptions);
  const system = { tables: specs, ...toServerSettings({ lag, calm }) };
  return {
    account,
    region: openRegion({ seed, startTime, processes: [processName], system, calm }),
  };
}

async function openTestBackend(
  options: TestServerOptions,
  getEndpoint: () => string,
): Promise<TestBackend> {
  const { seed, faults, start, isSequential = false, realNow: now = realNow } = options;
  const lag = options.lag ?? findLag(faults);
  const { account, region } = await openTestRegion({ ...options, lag });
  const apiRegion = region.createApiRegion(region.processes.get(processName)!);
  const { wait } = apiRegion;
  const interceptor = new CallInterceptor(faults);
  const staleReads = new StaleReadDetector(account);
  const pacing = new CallPacing(lag === undefined ? 0 : toMs(lag), () =>
    isChangingTables(account, apiRegion.now()),
  );
  const sleeps = new SleepDetector(options);
  const clientClock = new ClientClock({ ...options, realNow: now }, sleeps);
  const scheduler = new CallScheduler({ region, pacing, sleeps, isSequential, wait, realNow: now });
  const replaceToken = createTokenNumbering();
  const requestIds = createStreams(seed)("request-ids");
  let dependsOnDate = false;
  const background = new BackgroundFaults(faults, region, account, () => clientClock.elapsedMs);

  const program: CallingProcess = {
    name: processName,
    elapsed: () => toMs(region.simulation.now),
    wait,
    send: (operation, input, partialResults, record) => {
      // DescribeEndpoints must lead back to this server.
      const caller = { ...forCaller(account, record.region), endpoint: getEndpoint() };
      return background.send(apiRegion, record, (inner, listings) => {
        const watched = staleReads.watch(inner, record);
        const options = { ...listings, ...partialResults };
        return call(operation, replaceToken(input), watched, caller, options);
      });
    },
  };

  return {
    async call(operation, input, details) {
      const execute = async () => {
        const hasTtl = [...account.tables.values()].some(({ expiry }) => expiry?.isOn);
        dependsOnDate ||= hasTtl || operation === "GetRecords";
        const isRetry = (details?.attempt ?? 1) > 1;
        const clientTime = hasTtl ? clientClock.observe({ operation, input }, isRetry) : undefined;
        if (clientTime !== undefined && clientTime > apiRegion.now())
          await wait(clientTime - apiRegion.now());
        const response = interceptor.call(program, operation, input, {
          ...(details?.attempt !== undefined && { attempt: details.attempt }),
          ...(details?.region !== undefined && { region: details.region }),
        });
        const record = interceptor.calls.at(-1)!;
        return response.then(() => record);
      };
      return (await scheduler.call({ operation, input, execute })).response!;
    },
    pick: (count) => requestIds.below(count),
    async control(method, path, body) {
      const isSkip = method === "POST" && path === "/clock";
      if (!isSkip && (method !== "GET" || (path !== "" && path !== "/"))) return undefined;
      clientClock.followsServer ||= !isSkip;
      const length = isSkip ? toMs(parseClockSkip(body)) : 0;
      await scheduler.skip(length);
      clientClock.skip(length);
      return { now: new Date(apiRegion.now()).toISOString() };
    },
    async finish() {
      await scheduler.finish();
      const calls = noteTableReliance(interceptor.calls);
      const appliedFaults = [...interceptor.appliedFaults, ...background.appliedFaults];
      const { hasOverlap } = scheduler;
      const timing = { hasOverlap, start, dependsOnDate, ...sleeps.report };
      return { calls, appliedFaults, ...timing };
    },
  };
}

/**
 * @param onBlocked called with the host of each proxy request, all of which are rejected
 * @throws RangeError for a table that DynamoDB would reject
 */
export async function startTestServer(
  options: TestServerOptions,
  onBlocked: (host: string) => void = () => {},
): Promise<TestServer> {
  const backend = await openTestBackend(options, () => endpoint);
  const errors: unknown[] = [];
  const onError = (error: unknown): void => {
    // A command that exits in the middle of a request resets its connection.
    if ((error as NodeJS.ErrnoException | undefined)?.code !== "ECONNRESET") errors.push(error);
  };
  const server = await serveApi({ ...backend, onError }, options.port ?? 0, address);
  const blockedHosts = new Set<string>();
  server.on("connect", ({ url = "" }, socket) => {
    const host = url.replace(/:\d+$/, "");
    blockedHosts.add(host);
    socket.on("error", () => {});
    socket.end("HTTP/1.1 403 Blocked by quorate test\r\n\r\n", () => socket.destroy());
    onBlocked(host);
  });
  const endpoint: string = `${address}:${(server.address() as AddressInfo).port}`;
  return {
    url: `http://${endpoint}`,
    async close() {
      server.close();
      server.closeAllConnections();
      const served = await backend.finish();
      if (errors.length > 0) throw errors[0];
      return { ...served, blockedHosts: [...blockedHosts] };
    },
  };
}
