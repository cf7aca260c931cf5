/** Runs trials on clusters that each have a network of their own. */

import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, delimiter, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import type { Measurement } from "./measurements.ts";
import { createNetwork, Host, type NetworkLayout, removeNetwork } from "./network.ts";
import type { TrialPlan } from "./plan.ts";
import type { Summary } from "./summary.ts";

interface JobOptions {
  /** Each cluster keeps its logs in a new folder here. Without it, the logs are removed. */
  readonly logs: string | undefined;
  readonly signal: AbortSignal;
}

type JobResult = Pick<Measurement, "versions"> & {
  readonly trial: Summary;
  readonly isReusable: boolean;
};

export type WorkerReport = JobResult | { readonly problem: string };

/**
 * npm puts the programs of packages first, and one of them is also named `nft`. Debian keeps
 * PostgreSQL's server programs off the PATH, and for some users nftables too.
 */
export function toServerPath(path = ""): string {
  const parent = "/usr/lib/postgresql";
  const versions = existsSync(parent) ? readdirSync(parent) : [];
  return [
    ...path.split(delimiter).filter((folder) => !folder.includes("node_modules/.bin")),
    "/usr/sbin",
    ...versions.map((version) => `${parent}/${version}/bin`),
  ].join(delimiter);
}

/** Plans with the same key can run on the same cluster. */
const getClusterKey = ({ system, machines, settings }: TrialPlan): string =>
  JSON.stringify([system, machines, settings]);

/** Runs one trial at a time, and keeps a reusable cluster until `close` or a trial of another one. */
export class Job {
  private readonly options: JobOptions;
  private cluster: { key: string; directory: string; layout: NetworkLayout } | undefined;
  private worker: ChildProcess | undefined;

  constructor(options: JobOptions) {
    this.options = options;
  }

  hasClusterFor(plan: TrialPlan): boolean {
    return this.worker?.connected === true && this.cluster?.key === getClusterKey(plan);
  }

  async run(plan: TrialPlan): Promise<JobResult> {
    let isReusable = false;
    try {
      if (this.hasClusterFor(plan)) this.worker!.send(plan);
      else await this.startCluster(plan);
      const report = await this.receiveReport(plan.durationMs + 400_000);
      if ("problem" in report) throw new Error(`the trial was discarded: ${report.problem}`);
      isReusable = report.isReusable;
      return report;
    } finally {
      if (!isReusable) await this.close();
    }
  }

  async close(): Promise<void> {
    const { cluster, worker } = this;
    [this.cluster, this.worker] = [undefined, undefined];
    worker?.kill("SIGKILL");
    if (cluster === undefined) return;
    await removeNetwork(cluster.layout);
    rmSync(cluster.directory, { recursive: true, force: true });
  }

  private async receiveReport(limitMs: number): Promise<WorkerReport> {
    this.options.signal.throwIfAborted();
    const listeners = new AbortController();
    const { signal } = listeners;
    return Promise.race([
      once(this.worker!, "message", { signal }).then(([report]) => report),
      once(this.worker!, "exit", { signal }).then(() => ({ problem: "its process failed" })),
      once(this.options.signal, "abort", { signal }).then(() => ({ problem: "interrupted" })),
      sleep(limitMs, { problem: `it did not finish within ${limitMs / 1_000} s` }, { signal }),
    ]).finally(() => listeners.abort());
  }

  private async startCluster(plan: TrialPlan): Promise<void> {
    await this.close();
    const directory = mkdtempSync(join(tmpdir(), `quorate-${plan.system}-`));
    const prefix = basename(directory);
    const layout: NetworkLayout = {
      prefix,
      hostNames: plan.machines.map(({ name }) => name),
      logDirectory: join(this.options.logs ?? directory, prefix),
    };
    this.cluster = { key: getClusterKey(plan), directory, layout };
    // PostgreSQL runs as another user.
    chmodSync(directory, 0o755);
    mkdirSync(layout.logDirectory, { recursive: true });
    createNetwork(layout);
    const script = fileURLToPath(new URL("worker.ts", import.meta.url));
    const command = [
      process.execPath,
      ...process.execArgv,
      script,
      JSON.stringify({ plan, layout }),
    ];
    this.worker = spawn(
      "ip",
      ["netns", "exec", new Host(layout, layout.hostNames[0]!).namespace, ...command],
      {
        env: { ...process.env, TMPDIR: directory },
        stdio: ["ignore", "inherit", "inherit", "ipc"],
      },
    );
  }
}
