/**
 * A private network of hosts. Each host is a network namespace, and so is the bridge that joins
 * them. No host has a route to anything else.
 */

import {
  type ChildProcess,
  type ExecFileException,
  execFile,
  execFileSync,
  spawn,
} from "node:child_process";
import { closeSync, existsSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";

const runIp = (flags: readonly string[], input = ""): string =>
  execFileSync("ip", flags, { input, encoding: "utf8", timeout: 30_000 });

export const probeTimeoutMs = 2_000;

export type ProbeResult = "matched" | "unmatched" | "timed-out";

const runProbe = ({ namespace }: Host, command: readonly string[]): Promise<{ stdout: string }> =>
  promisify(execFile)("ip", ["netns", "exec", namespace, ...command], {
    timeout: probeTimeoutMs,
    killSignal: "SIGKILL",
  });

/** Everything that a process needs to find the hosts of a network. */
export interface NetworkLayout {
  /** The start of the namespaces' names. */
  readonly prefix: string;
  readonly hostNames: readonly string[];
  readonly logDirectory: string;
}

export type HostAddress = Pick<Host, "name" | "ip">;

export interface DropRule {
  readonly senders: readonly Host[];
  readonly share: number;
}

export class Host {
  readonly name: string;
  readonly namespace: string;
  readonly ip: string;
  readonly mac: string;
  private readonly logFile: string;
  private rules: readonly DropRule[] = [];

  constructor({ prefix, hostNames, logDirectory }: NetworkLayout, name: string) {
    const number = 11 + hostNames.indexOf(name);
    this.name = name;
    this.namespace = `${prefix}-${name}`;
    this.ip = `10.77.0.${number}`;
    this.mac = `02:00:00:00:00:${number}`;
    this.logFile = join(logDirectory, `${name}.log`);
  }

  /** Starts a program. Its environment is empty, so that no variable overrides a default. */
  spawn(program: string, flags: readonly string[], stdio?: "pipe"): ChildProcess {
    const log = openSync(this.logFile, "a");
    const child = spawn("ip", ["netns", "exec", this.namespace, program, ...flags], {
      cwd: "/",
      env: { PATH: process.env.PATH, LANG: "C.UTF-8", TZ: "UTC" },
      stdio: [stdio ?? "ignore", stdio ?? log, log],
    });
    closeSync(log);
    return child;
  }

  /** Lists the host's processes, or only those of one program. */
  listProcesses(program?: string): readonly { pid: number; isStopped: boolean }[] {
    const pids = runIp(["netns", "pids", this.namespace]).split("\n").filter(Boolean);
    return pids.flatMap((pid) => {
      const stat = ignoreExited(() => readFileSync(`/proc/${pid}/stat`, "utf8"));
      const [, name, state] = /\((.*)\) (\w)/.exec(stat ?? "") ?? [];
      if (name === undefined || name !== (program ?? name)) return [];
      return { pid: Number(pid), isStopped: state === "T" };
    });
  }

  /** Returns the number of signaled processes. */
  signal(signal: NodeJS.Signals, program?: string): number {
    const processes = this.listProcesses(program);
    return processes.filter(({ pid }) => ignoreExited(() => process.kill(pid, signal))).length;
  }

  /** Repeats SIGKILL, because a process can fork between the listing and the signal. */
  async kill(program?: string): Promise<void> {
    for (let round = 0; round < 200; round += 1) {
      if (this.signal("SIGKILL", program) === 0) return;
      await sleep(25);
    }
    throw new Error(`processes in the namespace ${this.namespace} survived SIGKILL`);
  }

  /**
   * Replaces the rules for incoming packets. A drop on the sender's side would give the sender a
   * local error, which a real network does not.
   */
  dropIncoming(rules: readonly DropRule[]): void {
    const commands = [
      "flush ruleset",
      "add table inet faults",
      "add chain inet faults input { type filter hook input priority 0; }",
      ...rules.map(({ senders, share }) => {
        const chance = share < 1 ? `numgen random mod 1000000 < ${Math.round(1e6 * share)}` : "";
        const addresses = senders.map(({ ip }) => ip).join(", ");
        return `add rule inet faults input iifname eth0 ip saddr { ${addresses} } counter ${chance} drop`;
      }),
    ];
    const echo = runIp(["netns", "exec", this.namespace, "nft", "--echo", commands.join("; ")]);
    if (!echo.includes("hook input") || (echo.match(/ drop$/gm) ?? []).length !== rules.length)
      throw new Error(`the kernel did not confirm the firewall rules of ${this.name}`);
    this.rules = rules;
  }

  /** Checks that the rules have matched a packet. It sends one, because a link can be idle. */
  async probeFirewall(run = runProbe): Promise<ProbeResult> {
    const sender = this.rules.flatMap(({ senders }) => senders).find(({ ip }) => ip !== this.ip);
    if (sender === undefined) return "matched";
    // Another fault can kill or pause these programs, so a failure only means "not yet".
    const runOn = (host: Host, ...command: string[]) =>
      run(host, command).then(
        ({ stdout }) => ({ stdout, hasTimedOut: false }),
        // Node sets `killed` only if it has sent the signal itself.
        ({ killed }: ExecFileException) => ({ stdout: "", hasTimedOut: killed === true }),
      );
    const packet = await runOn(sender, "bash", "-c", `echo >/dev/udp/${this.ip}/9`);
    const listing = await runOn(this, "nft", "list ruleset");
    if (/packets [1-9].* drop$/m.test(listing.stdout)) return "matched";
    return packet.hasTimedOut || listing.hasTimedOut ? "timed-out" : "unmatched";
  }
}

function ignoreExited<Result>(use: () => Result): Result | undefined {
  try {
    return use();
  } catch (error) {
    const hasExited = ["ENOENT", "ESRCH"].includes((error as NodeJS.ErrnoException).code ?? "");
    if (hasExited) return undefined;
    throw error;
  }
}

export const listHosts = (layout: NetworkLayout): readonly Host[] =>
  layout.hostNames.map((name) => new Host(layout, name));

export function createNetwork(layout: NetworkLayout): void {
  const bridge = `${layout.prefix}-bridge`;
  const configure = (namespace: string, commands: readonly string[]): string =>
    runIp(["-netns", namespace, "-batch", "-"], `${commands.join("\n")}\n`);
  runIp(["netns", "add", bridge]);
  configure(bridge, ["link add br0 type bridge", "link set br0 up"]);
  const hosts = listHosts(layout);
  for (const [index, { namespace, ip, mac }] of hosts.entries()) {
    runIp(["netns", "add", namespace]);
    configure(bridge, [
      `link add port${index} type veth peer name eth0 address ${mac} netns ${namespace}`,
      `link set port${index} master br0 up`,
    ]);
    configure(namespace, [
      "link set lo up",
      `address add ${ip}/24 dev eth0`,
      "link set eth0 up",
      // CUBIC is Linux's default, but some machines are configured otherwise.
      "route replace 10.77.0.0/24 dev eth0 congctl cubic",
      // With static ARP entries, an unreachable host is silent and does not cause EHOSTUNREACH.
      ...hosts
        .filter((peer) => peer.ip !== ip)
        .map((peer) => `neighbor add ${peer.ip} lladdr ${peer.mac} dev eth0 nud permanent`),
    ]);
  }
}

/** Kills every process in the network and removes it, even if it was only partly created. */
export async function removeNetwork(layout: NetworkLayout): Promise<void> {
  const exists = (namespace: string): boolean => existsSync(`/run/netns/${namespace}`);
  const hosts = listHosts(layout).filter(({ namespace }) => exists(namespace));
  try {
    // The client's host comes first, so that it cannot start another server.
    for (const host of hosts) await host.kill();
  } finally {
    const namespaces = [...hosts.map(({ namespace }) => namespace), `${layout.prefix}-bridge`];
    for (const namespace of namespaces.filter(exists)) runIp(["netns", "delete", namespace]);
  }
}
