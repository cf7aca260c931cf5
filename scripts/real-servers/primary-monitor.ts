/** Finds Patroni's primary by the rules of the simulated proxy, sim/systems/relational/proxy.ts. */

import type { LogEvent } from "./cluster.ts";
import type { HostAddress } from "./network.ts";
import { callPatroni } from "./patroni-api.ts";

/** The default of the `healthCheckInterval` setting. It is also the timeout of a check. */
const checkIntervalMs = 1_000;
/** The interval while no primary is known. The model's 20 ms would keep Patroni's CPU busy. */
const discoveryIntervalMs = 100;

export class PrimaryMonitor {
  private current: { readonly host: HostAddress; readonly timeline: number } | undefined;
  private hasResponded = false;
  private readonly hosts: readonly HostAddress[];
  private readonly log: LogEvent;

  constructor(hosts: readonly HostAddress[], log: LogEvent) {
    this.hosts = hosts;
    this.log = log;
    this.poll();
  }

  get primary(): HostAddress | undefined {
    return this.current?.host;
  }

  private poll(): void {
    if (!this.hasResponded) this.forgetPrimary("did not respond to the last check");
    this.hasResponded = false;
    // A check that fails counts as no response.
    for (const host of this.hosts) this.check(host).catch(() => {});
    const interval = this.current === undefined ? discoveryIntervalMs : checkIntervalMs;
    setTimeout(() => this.poll(), interval);
  }

  private async check(host: HostAddress): Promise<void> {
    const { status, text } = await callPatroni(host, "/primary", checkIntervalMs);
    if (status !== 200) {
      if (host === this.primary) this.forgetPrimary(`responded with status ${status}`);
      return;
    }
    const { timeline = 0 } = JSON.parse(text) as { timeline?: number };
    if (timeline < (this.current?.timeline ?? 0)) return;
    if (host !== this.primary) this.log(`proxy: ${host.name} is the primary, timeline ${timeline}`);
    this.current = { host, timeline };
    this.hasResponded = true;
  }

  private forgetPrimary(reason: string): void {
    if (this.primary !== undefined) this.log(`proxy: ${this.primary.name} ${reason}`);
    this.current = undefined;
  }
}
