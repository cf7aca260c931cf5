/** The official MongoDB driver with its default settings. */

import { randomBytes } from "node:crypto";
import { MongoClient, type ReadConcernLevel, type ReadPreferenceMode } from "mongodb";
import type { LogEvent, Session } from "./cluster.ts";
import type { ClientOptions } from "./plan.ts";

export const getCollection = (client: MongoClient) =>
  client.db("test").collection<{ _id: string; ids: number[]; padding?: Buffer }>("trial");

export async function connectToMongodb(
  url: string,
  { settings, readLevel, writeLevel, valueBytes }: ClientOptions,
  log: LogEvent,
): Promise<Session> {
  const w = writeLevel === "majority" ? writeLevel : Number(writeLevel);
  const client = await MongoClient.connect(url, {
    monitorCommands: true,
    ...(writeLevel && { w }),
  });
  logDriverEvents(client, log);
  const collection = getCollection(client);
  const readOptions = {
    readConcern: { level: readLevel as ReadConcernLevel },
    readPreference: settings.readPreference as ReadPreferenceMode,
    projection: { ids: { $slice: -1 } },
  };
  return {
    get: async (_id) => (await collection.findOne({ _id }, readOptions))?.ids[0],
    async put(_id, id) {
      const update = { $push: { ids: id }, $set: { padding: randomBytes(valueBytes) } };
      await collection.updateOne({ _id }, update, { upsert: true });
    },
  };
}

function logDriverEvents(client: MongoClient, log: LogEvent): void {
  client.on("serverDescriptionChanged", ({ address, previousDescription, newDescription }) => {
    const { type, error } = newDescription;
    if (type !== previousDescription.type) log(`driver: ${address} is ${type} ${error ?? ""}`);
  });
  client.on("connectionPoolCleared", ({ address, interruptInUseConnections = false }) =>
    log(`driver: cleared the pool of ${address}, interrupting: ${interruptInUseConnections}`),
  );
  client.on("commandFailed", ({ address, commandName, duration, failure }) =>
    log(`driver: ${commandName} on ${address} failed after ${duration} ms: ${failure}`),
  );
}
