/** The gateway for MongoDB and PostgreSQL. `gateway.ts` describes the protocol. */

import { createInterface } from "node:readline";
import type { ClientRequest, ClientResponse, Session } from "./cluster.ts";
import { connectToMongodb } from "./mongodb-client.ts";
import type { ClientOptions } from "./plan.ts";
import { connectToPostgres, type PostgresTarget } from "./postgres-client.ts";

type OpenCommand = {
  readonly kind: "open";
  readonly zone: string;
  readonly clients: number;
  readonly options: ClientOptions;
} & ({ readonly url: string } | PostgresTarget);

const log = (message: string): void => console.error(`${new Date().toISOString()} ${message}`);

async function open(command: OpenCommand): Promise<readonly Session[]> {
  const { clients: length, options, zone } = command;
  if ("url" in command)
    return Promise.all(Array.from({ length }, () => connectToMongodb(command.url, options, log)));
  // As in the model, the clients of a zone share a proxy.
  return Array(length).fill(await connectToPostgres(command, zone, options, log));
}

let sessions: readonly Session[] = [];

/** These clusters run only one trial, so their connections need not be closed. */
async function run(command: OpenCommand | ClientRequest | { readonly kind: "close" }) {
  if (command.kind === "get") return sessions[command.client]!.get(command.key);
  if (command.kind === "put") await sessions[command.client]!.put(command.key, command.value);
  if (command.kind === "open") sessions = await open(command);
  return undefined;
}

createInterface(process.stdin).on("line", async (line) => {
  const command = JSON.parse(line);
  const response = await run(command).then(
    (result): ClientResponse => ({ result }),
    // The comparison does not distinguish the errors of these databases.
    (error): ClientResponse => ({ error: "connection-reset", message: String(error) }),
  );
  console.log(JSON.stringify({ id: command.id, ...response }));
});
