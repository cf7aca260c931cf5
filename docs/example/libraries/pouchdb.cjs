// PouchDB in memory, so a crash loses its data. Each node regularly sends its winning revisions.
const PouchDB = require("pouchdb").plugin(require("pouchdb-adapter-memory"));

module.exports = ({ self, peers, send }) => {
  const db = new PouchDB(self, { adapter: "memory" });
  const find = (key) => db.get(key, { revs: true }).catch(() => ({ _id: key }));
  let items = {};
  setInterval(async () => {
    const { rows } = await db.allDocs();
    const docs = await Promise.all(rows.map(({ id }) => find(id)));
    items = Object.fromEntries(docs.map(({ _id, value }) => [_id, value]));
    for (const peer of peers) send(peer, { kind: "revisions", docs });
  }, 250);

  return {
    async onRequest({ kind, key, value }) {
      const { _rev, value: current } = await find(key);
      if (kind !== "put") return { value: current };
      const [{ ok }] = await db.bulkDocs([{ _id: key, _rev, value }]);
      return ok ? {} : { rejected: "write-conflict" };
    },
    onMessage: (_from, { docs }) => db.bulkDocs(docs, { new_edits: false }),
    view: () => ({ items }),
  };
};
