/** Connects the seed search to a command that runs against a fresh server each time. */

import { devNull } from "node:os";
import type { ProgramFault } from "../../../aws/calls/call-fault.ts";
import { addBackgroundFaults } from "../../../aws/calls/draw-background-faults.ts";
import { planSuiteFaults } from "../../../aws/calls/draw-suite-faults.ts";
import {
  type SeedRun,
  type SeedSearchResult,
  searchSeeds,
} from "../../../aws/calls/seed-search.ts";
import { type ServedCalls, startTestServer } from "../../../aws/http/test-server.ts";
import {
  describeSystemError,
  isSystemError,
  toUsageError,
  UsageError,
} from "../../process/usage-error.ts";
import type { Io } from "../../terminal/io.ts";
import { type ChildResult, runChild } from "./child-process.ts";
import type { TestPlan } from "./options.ts";
import { mayComeFromStaleReads } from "./own-writes.ts";
import { RunTiming, type Timing } from "./run-timing.ts";
import { Coverage, type Untested } from "./untested.ts";

export interface CommandRun extends SeedRun, ServedCalls, ChildResult {
  readonly seed: number;
  readonly faults: readonly ProgramFault[];
}

export type TestOutcome =
  | (SeedSearchResult<CommandRun> & {
      readonly timing: RunTiming;
      readonly untested: readonly Untested[];
      /** The differences from AWS that the command relied on. */
      readonly reliedOn: readonly string[];
      /** Whether a failure without faults passed with `--calm`. Absent if that was not tried. */
      readonly passesCalm: boolean | undefined;
    })
  /** The run timed out, was interrupted, used another endpoint, or passed without a call. */
  | {
      readonly inconclusive: CommandRun;
      readonly timing: RunTiming;
      /** The failure that was being replayed or shrunk, if any. */
      readonly failedRun: CommandRun | undefined;
    };

/** Ends the seed search early. */
class InconclusiveRun extends Error {
  readonly run: CommandRun;

  constructor(run: CommandRun) {
    super("the result of the run is unknown");
    this.run = run;
  }
}

export async function runSeeds(io: Io, plan: TestPlan): Promise<TestOutcome> {
  const { seeds, mode, calm, lag } = plan;
  const interrupt = new AbortController();
  void io.askedToEnd().then(() => {
    // A second Ctrl-C must not end this process before it has killed the command.
    void io.askedToEnd();
    interrupt.abort();
  });
  const timing = new RunTiming(plan, io.now);
  /** The last run that failed, while the search is replaying and shrinking it. */
  let failedRun: CommandRun | undefined;
  const coverage = new Coverage();

  const runOnce = async (seed: number, faults: readonly ProgramFault[]): Promise<CommandRun> => {
    const step = failedRun === undefined ? `of ${seeds.first}..${seeds.last}` : "failed; shrinking";
    io.showProgress?.(`seed ${seed} ${step}`);
    const run = await timing.run(seed, (runTiming) =>
      runCommand(io, { ...plan, ...runTiming }, seed, faults, interrupt.signal),
    );
    if (run.failure !== undefined) failedRun = run;
    else if (run.calls.length === 0 && failedRun === undefined) throw new InconclusiveRun(run);
    coverage.add(run);
    return run;
  };

  const tryCalm = async (seed: number): Promise<boolean | undefined> => {
    io.showProgress?.(`seed ${seed} failed; trying --calm`);
    const runCalm = (runTiming: Timing) =>
      runCommand(
        io,
        { ...plan, ...runTiming, calm: true, lag: undefined },
        seed,
        [],
        interrupt.signal,
      );
    try {
      return (await timing.run(seed, runCalm)).failure === undefined;
    } catch (error) {
      // The failure is established, and is still worth reporting.
      if (error instanceof InconclusiveRun) return undefined;
      throw error;
    }
  };

  try {
    const result = await searchSeeds({
      seeds: listSeeds(plan),
      runOnce,
      planFaults: ({ calls }) =>
        mode === "none"
          ? () => []
          : addBackgroundFaults(
              planSuiteFaults(calls, { mode, calm, hasFixedLag: lag !== undefined }),
              calls,
              { mode, calm },
            ),
    });
    const { failure } = result;
    const suspectsStaleReads = failure !== undefined && !calm && mayComeFromStaleReads(failure);
    const passesCalm = suspectsStaleReads ? await tryCalm(failure.seed) : undefined;
    const reliedOn = coverage.reliance.list(calm || mode !== "strict", mode === "strict");
    return { ...result, timing, untested: coverage.listUntested(plan), reliedOn, passesCalm };
  } catch (error) {
    if (error instanceof InconclusiveRun) return { inconclusive: error.run, timing, failedRun };
    throw error;
  } finally {
    io.showProgress?.();
  }
}

function* listSeeds({ seeds }: TestPlan): Generator<number> {
  for (let seed = seeds.first; seed <= seeds.last; seed += 1) yield seed;
}

async function runCommand(
  { directory, environment }: Io,
  plan: TestPlan & Timing,
  seed: number,
  faults: readonly ProgramFault[],
  interrupt: AbortSignal,
): Promise<CommandRun> {
  const stop = new AbortController();
  const abort = (): void => stop.abort();
  const onBlocked = (host: string): void => void (isDynamoDbHost(host) && abort());
  const server = await startTestServer({ ...plan, seed, faults }, onBlocked).catch(
    (error: unknown) => {
      if (isSystemError(error) && error.syscall === "listen") {
        const reason =
          error.code === "EADDRINUSE"
            ? "it is in use; stop the server that listens there, or choose another --port"
            : describeSystemError(error);
        throw new UsageError(`cannot listen on port ${plan.port}: ${reason}`);
      }
      throw toUsageError(error);
    },
  );
  interrupt.addEventListener("abort", abort);
  if (interrupt.aborted) abort();
  const child = await runChild(plan.command, {
    directory,
    environment: createTestEnvironment(environment, server.url),
    timeoutMs: plan.timeoutMs,
    interrupt: stop.signal,
  }).catch(async (error: unknown) => {
    await server.close();
    throw error;
  });
  interrupt.removeEventListener("abort", abort);
  const failure = child.exitCode === 0 ? undefined : { error: describeExit(child) };
  const run = { ...child, ...(await server.close()), failure, seed, faults };
  if (run.stoppedBy !== undefined || stop.signal.aborted) throw new InconclusiveRun(run);
  return run;
}

export const isDynamoDbHost = (host: string): boolean =>
  /(^|\.)(dynamodb(-fips)?|ddb)\./.test(host);

const describeExit = ({ exitCode, signal }: ChildResult): string =>
  signal === null ? `exited with code ${exitCode}` : `was killed by ${signal}`;

// The environment that points every AWS SDK at the test server and away from real accounts.

/** Variables that select credentials, endpoints or proxies. Others, such as retries, are kept. */
const removed =
  /^(AWS_(\w*PROFILE|\w*(ACCESS|SECRET)_KEY|\w*TOKEN|ROLE_|CONTAINER_|CREDENTIAL|ACCOUNT_ID|\w*ENDPOINT|EC2_METADATA|CSM_)|AMAZON_\w*(KEY|TOKEN)|BOTO_PATH$|(HTTPS?|ALL|NO)_PROXY$)/i;

/** The endpoint of another emulated service on this machine, such as S3. */
const isLocalEndpoint = (name: string, value: string): boolean =>
  name.startsWith("AWS_ENDPOINT_URL_") &&
  /^https?:\/\/(localhost|127\.0\.0\.1|\[::1\])(:\d+)?(\/|$)/.test(value);

export function createTestEnvironment(
  inherited: Io["environment"],
  url: string,
): Io["environment"] {
  const retained = Object.entries(inherited).filter(
    ([name, value = ""]) => !removed.test(name) || isLocalEndpoint(name, value),
  );
  return {
    ...Object.fromEntries(retained),
    AWS_ENDPOINT_URL: url,
    AWS_ENDPOINT_URL_DYNAMODB: url,
    AWS_ENDPOINT_URL_DYNAMODB_STREAMS: url,
    AWS_ACCESS_KEY_ID: "quorate",
    AWS_SECRET_ACCESS_KEY: "quorate",
    AWS_REGION: "us-east-1",
    AWS_DEFAULT_REGION: "us-east-1",
    AWS_EC2_METADATA_DISABLED: "true",
    // The files can hold credentials, and settings that make an SDK ignore the endpoint.
    AWS_CONFIG_FILE: devNull,
    AWS_SHARED_CREDENTIALS_FILE: devNull,
    BOTO_CONFIG: devNull,
    // An older SDK ignores the endpoint variables. As its proxy, the server rejects the connection.
    HTTPS_PROXY: url,
    https_proxy: url,
    NO_PROXY: "127.0.0.1,localhost",
    no_proxy: "127.0.0.1,localhost",
  };
}
