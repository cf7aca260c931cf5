// A register that keeps each item on a majority of the nodes (Attiya, Bar-Noy and Dolev, 1995).
// The default export is called on every start of a node, and returns its handlers.

export default async ({ self, nodes, send, storage, settings }) => {
  const items = new Map(await storage.entries());
  const calls = new Map();
  const isNewer = (one, other) => one.version > other.version;
  const empty = { version: "" };

  // Resolves to the replies of a majority, or to undefined after a timeout.
  const callMajority = (message) =>
    new Promise((resolve) => {
      const id = crypto.randomUUID();
      calls.set(id, { replies: new Map(), resolve });
      for (const node of nodes) send(node, { ...message, id });
      setTimeout(resolve, 200);
    });

  return {
    async onRequest({ kind, key, value, request }) {
      const replies = await callMajority({ kind: "read", key });
      if (!replies) return { rejected: "too-few-replicas" };
      let item = replies.reduce((newest, each) => (isNewer(each, newest) ? each : newest));
      if (kind === "put") {
        const count = Number(item.version.slice(0, 9)) + 1;
        item = { value, version: `${String(count).padStart(9, "0")} ${request}` };
      }
      if (kind === "put" || settings.writesBack) {
        if (!(await callMajority({ kind: "write", key, item }))) return { failed: "no-answer" };
      }
      console.log(self, kind, key, item.value);
      return { value: item.value };
    },
    async onMessage(from, { kind, id, key, item }) {
      if (kind === "reply") {
        const { replies, resolve } = calls.get(id) ?? {};
        if (replies?.set(from, item).size > nodes.length / 2) resolve([...replies.values()]);
        return;
      }
      if (kind === "write") {
        if (isNewer(item, items.get(key) ?? empty)) items.set(key, item);
        await storage.put(key, items.get(key) ?? empty);
      }
      send(from, { kind: "reply", id, item: items.get(key) ?? empty });
    },
  };
};
