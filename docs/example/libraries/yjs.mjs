// A Yjs document that is stored as a list of updates, and exchanged by state vector.
import * as Y from "yjs";

export default async ({ peers, send, storage }) => {
  const doc = new Y.Doc();
  const items = doc.getMap("items");
  const stored = await storage.entries("update/");
  for (const [, update] of stored) Y.applyUpdate(doc, update);

  let count = stored.length;
  let saved = Promise.resolve();
  doc.on("update", (update) => {
    saved = storage.put(`update/${String(count++).padStart(8, "0")}`, update);
  });
  setInterval(() => {
    for (const peer of peers) send(peer, { kind: "sync", vector: Y.encodeStateVector(doc) });
  }, 250);

  return {
    async onRequest({ kind, key, value }) {
      if (kind === "put") items.set(key, value);
      const result = items.get(key);
      await saved;
      return { value: result };
    },
    onMessage(from, { vector, update }) {
      if (update) Y.applyUpdate(doc, update);
      else send(from, { kind: "update", update: Y.encodeStateAsUpdate(doc, vector) });
    },
    view: () => ({ items: items.toJSON() }),
  };
};
