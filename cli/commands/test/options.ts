/** Reads the flags of `quorate test`, and formats the command that replays one seed. */

import { formatMilliseconds } from "../../../aws/calls/call-fault.ts";
import { formatShellWords } from "../../../aws/failure-text/replay-command.ts";
import type { Sleeps } from "../../../aws/http/client-sleeps.ts";
import type { TestServerOptions } from "../../../aws/http/test-server.ts";
import type { ParameterValues } from "../../../scenarios/inputs/tables/parameters.ts";
import { type Duration, toMs } from "../../../sim/kernel/time.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import type { SeedRange } from "../../formats/run-types.ts";
import { type ParameterFlag, parseParameters } from "../../options/parameter-flag.ts";
import { parsePort } from "../../options/port.ts";
import { chooseSeed, parseSeedRange } from "../../options/seed.ts";
import { UsageError } from "../../process/usage-error.ts";
import { formatParameterArgs } from "../../run-store/replay-command.ts";
import { readTableShapes, reduceShapeParameters } from "../../tables/read-table.ts";
import type { Io } from "../../terminal/io.ts";
import type { Timing, TimingPlan } from "./run-timing.ts";

export interface TestFlags extends ParameterFlag {
  readonly seeds?: string;
  readonly seed?: string;
  readonly table?: readonly string[];
  readonly faults?: string;
  readonly lag?: string;
  readonly calm?: true;
  readonly lenient?: true;
  readonly port?: string;
  readonly start?: string;
  readonly sleep?: readonly string[];
  readonly timeout?: string;
  /** False for `--no-page`. */
  readonly page?: string | false;
  readonly json?: true;
}

const faultModes = ["random", "strict", "none"] as const;

export interface TestPlan
  extends Omit<TestServerOptions, "seed" | "faults" | keyof Timing>,
    TimingPlan {
  readonly command: readonly string[];
  readonly mode: (typeof faultModes)[number];
  readonly timeoutMs: number;
  /** The values of `--parameter` that the tables depend on, without secrets. */
  readonly parameters?: ParameterValues;
}

export function readTestPlan(io: Io, command: readonly string[], flags: TestFlags): TestPlan {
  const { faults = "random", lag, timeout = "10min" } = flags;
  if (!command[0])
    throw new UsageError("test requires a command: expected `quorate test [options] -- pytest`");
  const mode = faultModes.find((each) => each === faults);
  if (mode === undefined) {
    throw new UsageError(
      `invalid --faults "${faults}": expected random, strict or none${didYouMean(faults, faultModes)}`,
    );
  }
  if (flags.page === "") throw new UsageError('invalid --page "": expected the path of a file');
  const { table: files = [] } = flags;
  const parameters = parseParameters(flags);
  return {
    command,
    seeds: readSeeds(io, flags),
    mode,
    isStrict: mode === "strict",
    tables: files.flatMap((file) => readTableShapes(io, file, { parameters })),
    ...(parameters && { parameters: reduceShapeParameters(io, files, parameters) }),
    lag: lag === undefined ? undefined : parseLength("--lag", lag),
    calm: flags.calm ?? false,
    port: parsePort(flags.port ?? "0"),
    givenStart: flags.start === undefined ? undefined : parseStart(flags.start),
    sleeps: new Map((flags.sleep ?? []).map(parseSleep)),
    timeoutMs: toMs(parseLength("--timeout", timeout)),
  };
}

function readSeeds(io: Io, { seeds, seed }: TestFlags): SeedRange {
  if (seeds !== undefined) return parseSeedRange(seeds);
  const chosen = chooseSeed(io, seed);
  return chosen.seedFrom === "drawn"
    ? { first: 1, last: 50 }
    : { first: chosen.seed, last: chosen.seed };
}

const oneDayMs = 86_400_000;

function parseLength(flag: string, text: string): Duration {
  const length = parseDuration(text);
  if (length !== undefined && length > 0 && toMs(length) <= oneDayMs) return length;
  throw new UsageError(
    `invalid ${flag} "${text}": expected a duration above 0 and up to 1d, such as 500ms or 2s`,
  );
}

const formatStart = (time: number): string => new Date(time).toISOString().replace(".000", "");

function parseStart(text: string): number {
  const time = /^2\d{3}-\d\d-\d\d(T\d\d:\d\d:\d\dZ)?$/.test(text) ? Date.parse(text) : Number.NaN;
  // Date.parse accepts February 30.
  if (!Number.isNaN(time) && formatStart(time).startsWith(text)) return time;
  throw new UsageError(
    `invalid --start "${text}": expected a date or a UTC time from the year 2000 on, such as 2026-01-01 or 2026-01-01T09:30:00Z`,
  );
}

function parseSleep(text: string): readonly [request: number, milliseconds: number] {
  const [, request, length = ""] = /^([1-9]\d{0,8})=(.*)$/.exec(text) ?? [];
  if (request !== undefined) return [Number(request), toMs(parseLength("--sleep", length))];
  throw new UsageError(
    `invalid --sleep "${text}": expected the number of a request and a duration, such as 3=2s`,
  );
}

/** Without a seed, the command runs the range of seeds in `flags`. */
export function formatReplayCommand(
  { command, parameters }: Pick<TestPlan, "command" | "parameters">,
  flags: TestFlags,
  {
    seed,
    start,
    sleeps,
  }: { readonly seed?: number; readonly start?: number; readonly sleeps: Sleeps },
): string {
  const seeds = flags.seeds === undefined ? [] : ["--seeds", flags.seeds];
  const words = [
    ...["npx", "quorate", "test", ...(seed === undefined ? seeds : ["--seed", String(seed)])],
    ...(flags.table ?? []).flatMap((file) => ["--table", file]),
    ...formatParameterArgs(parameters),
    ...(["faults", "lag", "port", "timeout"] as const).flatMap((name) =>
      flags[name] === undefined ? [] : [`--${name}`, flags[name]],
    ),
    ...(flags.calm ? ["--calm"] : []),
    ...(flags.lenient ? ["--lenient"] : []),
    ...(start === undefined ? [] : ["--start", formatStart(start)]),
    ...[...sleeps].flatMap(([request, ms]) => ["--sleep", `${request}=${formatMilliseconds(ms)}`]),
    "--",
    ...command,
  ];
  return formatShellWords(words);
}
