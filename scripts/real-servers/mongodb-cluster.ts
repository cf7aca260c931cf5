/** A MongoDB replica set and the official driver with its default settings. */

import { createRequire } from "node:module";
import {
  poll,
  type RealMember,
  type RealReplicaSet,
  withReplicaSet,
} from "../../scenarios/validation/mongodb/real-replica-set.test-helper.ts";
import {
  type LogEvent,
  type RoleReport,
  roleTimeoutMs,
  type ServerProcess,
  type WithCluster,
} from "./cluster.ts";
import { Gateways, nodeGatewayCommand } from "./gateway.ts";
import { getCollection } from "./mongodb-client.ts";
import type { Host } from "./network.ts";

const getName = (member: RealMember): string => (member.host as Host).name;

export const withMongodbCluster: WithCluster = (plan, hosts, log, use) => {
  const memberHosts = hosts.filter(({ name }) => name.startsWith("storage-"));
  const driver: string = createRequire(import.meta.url)("mongodb/package.json").version;
  const measure = (set: RealReplicaSet) =>
    use({
      versions: { mongodb: set.version, driver },
      servers: set.members.map(createServer),
      primary: {
        async waitUntilHealthy() {
          const { primary, secondaries } = await set.waitUntilHealthy();
          return [primary, ...secondaries].map(getName);
        },
        waitForPrimary: async () => getName((await set.waitUntilHealthy()).primary),
        findRoles: () => findRoles(set, log),
        async readWriteIds() {
          const documents = await getCollection(await set.connect())
            .find()
            .toArray();
          return documents.flatMap(({ ids }) => ids);
        },
      },
      async connect() {
        await createCollection(set);
        const url = `mongodb://${set.members.map(({ address }) => address)}/?replicaSet=quorate`;
        return new Gateways(hosts, nodeGatewayCommand).open(plan, { url });
      },
    });
  return withReplicaSet(measure, memberHosts, plan.settings);
};

/** Also logs each member's sync source, which can change an outage by a factor of two. */
async function findRoles({ members }: RealReplicaSet, log: LogEvent): Promise<RoleReport> {
  const statuses = await Promise.all(
    members.map((each) =>
      each.command({ replSetGetStatus: 1 }, roleTimeoutMs).catch(() => undefined),
    ),
  );
  log(`sync sources: ${JSON.stringify(statuses.map((status) => status?.syncSourceHost))}`);
  const terms = statuses.map((status) => (status?.myState === 1 ? Number(status.term) : 0));
  const names = members.map(getName);
  const primary = terms.some(Boolean) ? names[terms.indexOf(Math.max(...terms))] : undefined;
  return {
    roles: primary === undefined ? [] : [primary, ...names.toSorted()],
    possiblePrimaries: names.filter((_, index) => !statuses[index] || terms[index]),
  };
}

const createServer = (member: RealMember): ServerProcess => ({
  host: member.host as Host,
  program: "mongod",
  stop: () => member.stop("SIGTERM"),
  async start() {
    await member.stop("SIGKILL");
    member.start();
  },
  isPrimary: async () => (await member.command({ hello: 1 })).isWritablePrimary,
  stepDown: async () => void (await member.command({ replSetStepDown: 60 })),
});

async function createCollection(set: RealReplicaSet): Promise<void> {
  // Any member can win the first election, but the plan needs the first one.
  const first = set.members[0]!;
  while ((await set.waitUntilHealthy()).primary !== first)
    await poll(() => first.command({ replSetStepUp: 1 }));
  const client = await set.connect();
  // This write shows that all members replicate.
  const writeConcern = { w: set.members.length, wtimeoutMS: 60_000 };
  await getCollection(client).insertOne({ _id: "first", ids: [] }, { writeConcern });
  await client.close();
}
