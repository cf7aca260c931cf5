/**
 * A gateway is the process that runs the clients of one zone, in that zone's network namespace.
 * It reads one JSON command per line, and prints a `ClientResponse` with the command's `id`.
 */

import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { poll } from "../../scenarios/validation/mongodb/real-replica-set.test-helper.ts";
import type { ClientResponse, Clients } from "./cluster.ts";
import type { Host } from "./network.ts";
import type { TrialPlan } from "./plan.ts";

type SendCommand = (command: object) => Promise<ClientResponse>;

export const nodeGatewayCommand = [
  process.execPath,
  fileURLToPath(new URL("node-gateway.ts", import.meta.url)),
];

export class Gateways {
  private readonly started = new Map<string, SendCommand>();
  private readonly hosts: readonly Host[];
  private readonly commandLine: readonly string[];

  constructor(hosts: readonly Host[], commandLine: readonly string[]) {
    this.hosts = hosts;
    this.commandLine = commandLine;
  }

  /** @param target tells the gateways where to connect */
  async open({ workload, client: options }: TrialPlan, target: object): Promise<Clients> {
    const { clientZones } = workload;
    const zones = [...new Set(clientZones)];
    await Promise.all(
      zones.map((zone) => {
        const clients = clientZones.filter((each) => each === zone).length;
        return this.runUntilSuccess(zone, { kind: "open", zone, clients, options, ...target });
      }),
    );
    return {
      send: (request) => {
        const zone = clientZones[request.client]!;
        return this.send(zone, { ...request, client: request.client - clientZones.indexOf(zone) });
      },
      close: async () => {
        for (const zone of zones) await this.send(zone, { kind: "close" });
      },
    };
  }

  runUntilSuccess(zone: string, command: object): Promise<void> {
    return poll(async () => {
      const { error, message } = await this.send(zone, command);
      if (error !== undefined) throw new Error(message);
    });
  }

  private send(zone: string, command: object): Promise<ClientResponse> {
    if (!this.started.has(zone)) this.started.set(zone, this.start(zone));
    return this.started.get(zone)!(command);
  }

  private start(zone: string): SendCommand {
    const host = this.hosts.find(({ name }) => name === `clients-${zone}`)!;
    const [program, ...flags] = this.commandLine;
    const child = host.spawn(program!, flags, "pipe");
    const pending = new Map<number, (response: ClientResponse) => void>();
    let lastId = 0;
    child.on("exit", () => {
      throw new Error(`the clients of zone ${zone} exited. Use --logs to see why.`);
    });
    createInterface(child.stdout!).on("line", (line) => {
      const { id, ...response } = JSON.parse(line);
      pending.get(id)!(response);
      pending.delete(id);
    });
    return (command) =>
      new Promise((resolve) => {
        pending.set(++lastId, resolve);
        child.stdin!.write(`${JSON.stringify({ ...command, id: lastId })}\n`);
      });
  }
}
