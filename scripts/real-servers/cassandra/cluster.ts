/** A Cassandra cluster in one data center, with a rack for each zone. */

import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { poll } from "../../../scenarios/validation/mongodb/real-replica-set.test-helper.ts";
import type { WithCluster } from "../cluster.ts";
import { Gateways } from "../gateway.ts";
import type { Host } from "../network.ts";
import type { TrialPlan } from "../plan.ts";
import { cassandraVersions, driverFolder } from "./install.ts";
import { countHintBytes, createNode, prepareJvm } from "./node.ts";

export const withCassandraCluster: WithCluster = async (firstPlan, hosts, _log, use) => {
  const nodes = hosts.filter(({ name }) => name.startsWith("storage-"));
  const addresses = nodes.map(({ ip }) => ip);
  const jvmFlags = prepareJvm(hosts);
  const servers = nodes.map((host) => createNode(host, nodes, firstPlan, jvmFlags));
  const classPath = `${driverFolder}:${driverFolder}/*`;
  const gateways = new Gateways(hosts, ["java", ...jvmFlags, "-cp", classPath, "Gateway"]);
  const throttleKiB = Number.parseInt(`${firstPlan.settings.hinted_handoff_throttle ?? 1_024}`, 10);
  for (const server of servers) await server.start();
  await use({
    versions: cassandraVersions,
    servers,
    // Measured on two cores.
    launchMs: 11_000,
    // The next warm-up must be long enough to deliver the remaining hints.
    isReusable: () => nodes.every((node) => countHintBytes(node) <= 2 * 1_024 * throttleKiB),
    async connect(plan) {
      for (const node of nodes) await poll(() => checkClientPort(node));
      // A table remembers its read latencies for minutes, and they decide when it speculates.
      const keyspace = `trial_${Date.now()}`;
      const setup = { kind: "setup", addresses, statements: listSetupStatements(keyspace, plan) };
      const resets = addresses.map((address) => ({ kind: "reset-snitch", address }));
      for (const command of [setup, ...resets])
        await gateways.runUntilSuccess(plan.workload.clientZones[0]!, command);
      return gateways.open(plan, { addresses, keyspace });
    },
  });
};

/** The inserts, at ALL through each node, show that the nodes have recovered from the last trial. */
function listSetupStatements(keyspace: string, { client: { settings } }: TrialPlan): string[] {
  return [
    `CREATE KEYSPACE IF NOT EXISTS ${keyspace}
     WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${settings.replicationFactor}}`,
    // With a fixed ID, two nodes that create the table at the same time do not conflict.
    `CREATE TABLE IF NOT EXISTS ${keyspace}.items (k text PRIMARY KEY, v int, padding blob)
     WITH ID = ${randomUUID()} AND read_repair = '${settings.readRepair}'`,
    ...Array.from(
      { length: 10 },
      (_, key) => `INSERT INTO ${keyspace}.items (k) VALUES ('${key}')`,
    ),
  ];
}

async function checkClientPort({ ip }: Host): Promise<void> {
  const socket = connect(9042, ip);
  await once(socket, "connect");
  socket.destroy();
}
