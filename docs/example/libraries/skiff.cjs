// Skiff's Raft with its log in memory. It loads the native add-on of leveldown, but does not use it.
const { Duplex } = require("node:stream");
const { promisify } = require("node:util");
const memdown = require("memdown");
const createSkiff = require("skiff");

module.exports = async ({ self, nodes, peers, send }) => {
  const addresses = nodes.map((_, index) => `/ip4/10.0.0.${index + 1}/tcp/1`);
  const toAddress = (node) => addresses[nodes.indexOf(node)];
  function write(message, _encoding, done) {
    const to = nodes[addresses.indexOf(`${message.to}`)];
    if (to) send(to, { kind: message.action ?? message.type, text: JSON.stringify(message) });
    done();
  }
  const [active, passive] = [0, 1].map(() => new Duplex({ objectMode: true, read() {}, write }));
  const skiff = createSkiff(toAddress(self), {
    db: memdown,
    peers: peers.map(toAddress),
    network: {
      active: { node: () => active },
      passive: { node: () => passive, listening: () => true },
    },
  });
  await promisify(skiff.start).call(skiff);
  // A request that fails also emits its error.
  const db = skiff.levelup().on("error", () => {});

  return {
    async onRequest({ kind, key, value }) {
      try {
        if (kind !== "put") return { value: await promisify(db.get).call(db, key) };
        await promisify(db.put).call(db, key, value);
        return {};
      } catch ({ message }) {
        return /not ?found/i.test(message) ? { value: undefined } : { failed: "no-answer" };
      }
    },
    onMessage: (_from, { text }) => passive.push(JSON.parse(text)),
    view: () => ({ isLeader: skiff.is("leader"), term: skiff.term() }),
  };
};
