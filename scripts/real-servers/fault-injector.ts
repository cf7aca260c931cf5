/** Applies faults to real servers with signals and nftables, and verifies them. Faults may overlap. */

import type { Clock } from "./clock.ts";
import type { ServerProcess } from "./cluster.ts";
import type { FaultPlan } from "./fault-plan.ts";
import { type Host, type ProbeResult, probeTimeoutMs } from "./network.ts";

export class FaultInjector {
  private readonly active = new Set<FaultPlan>();
  private readonly hosts: readonly Host[];
  private readonly servers: readonly ServerProcess[];
  private readonly clock: Clock;

  constructor(hosts: readonly Host[], servers: readonly ServerProcess[], clock: Clock) {
    this.hosts = hosts;
    this.servers = servers;
    this.clock = clock;
  }

  /**
   * Ends the fault once `end` has resolved, and a server that it stops has exited.
   *
   * @param primary the last known primary
   * @param launch starts a stopped server before the end, so that it is ready by then
   * @throws if the fault did not take effect
   */
  async apply(
    fault: FaultPlan,
    end: Promise<void>,
    primary?: string,
    launch?: Promise<void>,
  ): Promise<void> {
    const { action, targets } = fault;
    const servers = this.servers.filter(({ host }) => targets.includes(host.name));
    this.active.add(fault);
    this.updateFirewalls(fault);
    await Promise.all(servers.map((server) => this.beginAction(fault, server, primary)));
    const probes = this.listReceivers(fault).map((host) => this.verifyFirewall(fault, host));
    // A slow probe must not prolong a short fault, whose rules the kernel has confirmed.
    const launching = action !== "pause" && launch?.then(() => this.endAction(fault, servers));
    await Promise.race([end, Promise.all([end, launching, ...probes])]);
    this.active.delete(fault);
    this.updateFirewalls(fault);
    await this.endAction(fault, servers);
  }

  /** Without a primary, `leader` is the first server that no fault has stopped, as in the model. */
  listLeaderlessRoles(): readonly string[] {
    const stopped = [...this.active].flatMap(({ action, targets }) =>
      action === "pause" || action === "step-down" ? [] : targets,
    );
    const names = this.servers.map(({ host }) => host.name);
    const leader = names.find((name) => !stopped.includes(name));
    return leader === undefined ? names : [leader, ...names.filter((name) => name !== leader)];
  }

  private async endAction(fault: FaultPlan, servers: readonly ServerProcess[]): Promise<void> {
    const { action } = fault;
    for (const server of action === "step-down" ? [] : servers) {
      const isStillAffected = [...this.active].some(
        (other) =>
          other !== fault &&
          other.targets.includes(server.host.name) &&
          (other.action === "pause") === (action === "pause"),
      );
      if (isStillAffected) continue;
      if (action === "pause") server.host.signal("SIGCONT");
      else await server.start();
    }
  }

  private async beginAction(fault: FaultPlan, server: ServerProcess, primary?: string) {
    const { action } = fault;
    const { host, program } = server;
    // An overlapping fault may have stopped the server already.
    const mayBeDown = [...this.active].some(
      (other) => other !== fault && other.targets.includes(host.name),
    );
    if (action === "step-down") {
      if (await server.isPrimary?.()) await server.stepDown?.();
      else if (host.name === primary && !mayBeDown) reject(`${host.name} was not the primary`);
      const hasSteppedDown = await this.poll(async () => !(await server.isPrimary?.()));
      if (!hasSteppedDown) reject(`${host.name} is still the primary`);
      return;
    }
    const pids = host.listProcesses(action === "kill" ? program : undefined).map(({ pid }) => pid);
    if (pids.length === 0 && !mayBeDown) reject(`${program} was not running on ${host.name}`);
    if (action === "pause") host.signal("SIGSTOP");
    else if (action === "restart") await server.stop();
    else await host.kill(action === "kill" ? program : undefined);
    const isAffected = () =>
      host
        .listProcesses(action === "restart" ? program : undefined)
        .every(({ pid, isStopped }) => !pids.includes(pid) || (action === "pause" && isStopped));
    if (!(await this.poll(isAffected))) reject(`a process is still running on ${host.name}`);
  }

  private async verifyFirewall(fault: FaultPlan, host: Host): Promise<void> {
    const results: ProbeResult[] = [];
    const hasMatched = async () => {
      results.push(await host.probeFirewall());
      return results.includes("matched");
    };
    if (await this.poll(() => !this.active.has(fault) || hasMatched())) return;
    if (results.includes("unmatched")) reject(`the firewall of ${host.name} matches no packet`);
    throw new Error(
      `the fault could not be verified: every probe of the firewall of ${host.name} ` +
        `timed out after ${probeTimeoutMs} ms. Use a less busy machine.`,
    );
  }

  /** Retries for about 3 s, because a process in a disk write handles its signals late. */
  private async poll(holds: () => boolean | Promise<boolean>): Promise<boolean> {
    for (let delayMs = 25; !(await holds()); delayMs *= 2) {
      if (delayMs > 2_000) return false;
      await this.clock.sleep(delayMs);
    }
    return true;
  }

  private listReceivers({ drops }: FaultPlan): readonly Host[] {
    return this.hosts.filter(({ name }) => drops.some(({ receiver }) => receiver === name));
  }

  private updateFirewalls(changed: FaultPlan): void {
    const drops = [...this.active].flatMap((fault) => fault.drops);
    for (const host of this.listReceivers(changed)) {
      const rules = drops
        .filter(({ receiver, senders }) => receiver === host.name && senders.length > 0)
        .map(({ senders, share }) => ({
          senders: this.hosts.filter(({ name }) => senders.includes(name)),
          share,
        }));
      host.dropIncoming(rules);
    }
  }
}

function reject(problem: string): never {
  throw new Error(`the fault did not take effect: ${problem}`);
}
