/** Measures the CPU time and memory of a whole Node.js process. */

import { spawnSync } from "node:child_process";
import { lstatSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { median } from "./measure.ts";

/** Locates the compiled CLI, whether the benchmarks run from source or compiled. */
const root = extname(import.meta.url) === ".ts" ? "../" : "../../";
export const program = fileURLToPath(new URL(`${root}dist/cli/main.js`, import.meta.url));

/** The child reports its own usage, because Node.js cannot query that of a single child. */
const reportHook = `const fs = process.getBuiltinModule("fs");
const { writeSync } = fs;
let firstOutputMs;
fs.writeSync = (file, ...rest) => {
  if (file === 1) firstOutputMs ??= performance.now();
  return writeSync(file, ...rest);
};
process.on("exit", () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const values = [(userCPUTime + systemCPUTime) / 1000, maxRSS, firstOutputMs ?? performance.now()];
  process.stderr.write("usage " + values.join(" ") + "\\n");
})`;

export interface ProcessUsage {
  readonly cpuMs: number;
  readonly wallMs: number;
  /** The wall time until the CLI first wrote to standard output, or else until it ended. */
  readonly firstOutputMs: number;
  /** The peak resident set size. */
  readonly megabytes: number;
  readonly stdout: string;
}

/** @throws Error if the process fails */
export function measureProcess(
  args: readonly string[],
  cwd?: string,
  node = process.execPath,
): ProcessUsage {
  const started = performance.now();
  const { stdout, stderr, status } = spawnSync(
    node,
    ["--import", `data:text/javascript,${encodeURIComponent(reportHook)}`, ...args],
    { encoding: "utf8", cwd },
  );
  const [, cpuMs, kilobytes, firstOutputMs] = /^usage ([\d.]+) (\d+) ([\d.]+)$/m.exec(stderr) ?? [];
  if (status !== 0 || cpuMs === undefined)
    throw new Error(
      `the child process failed with exit code ${status}: ${args.join(" ")}\n${stderr}`,
    );
  const wallMs = performance.now() - started;
  return {
    cpuMs: Number(cpuMs),
    wallMs,
    firstOutputMs: Number(firstOutputMs),
    megabytes: Number(kilobytes) / 1_024,
    stdout,
  };
}

/** Each measurement gets an empty folder, because `run` reads the results of earlier runs. */
export function measureInEmptyFolder(args: readonly string[], node?: string) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-"));
  try {
    return { ...measureProcess(args, folder, node), writtenBytes: measureSize(folder) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Does not follow symbolic links, such as `latest`, so each file counts once. */
function measureSize(path: string): number {
  const stats = lstatSync(path);
  if (!stats.isDirectory()) return stats.size;
  return readdirSync(path).reduce((sum, name) => sum + measureSize(join(path, name)), 0);
}

/** The CPU time of `node -e 0` in milliseconds, as the median of five. */
export const measureEmptyProcess = (): number =>
  median(Array.from({ length: 5 }, () => measureProcess(["--eval", "0"]).cpuMs));
