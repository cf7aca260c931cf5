// Scuttlebutt replicates over streams. Each node regularly opens a new one to a random peer.
const Model = require("scuttlebutt/model");

module.exports = ({ peers, send }) => {
  const model = new Model();
  const sessions = new Map();

  function open(peer, id) {
    const session = { stream: model.createStream(), sent: 0, received: 0, early: new Map() };
    session.stream.on("data", (data) => send(peer, { kind: "data", id, at: session.sent++, data }));
    setTimeout(() => session.stream.destroy(), 200);
    sessions.set(id, session);
    return session;
  }

  setInterval(
    () => open(peers[Math.floor(Math.random() * peers.length)], crypto.randomUUID()),
    250,
  );

  return {
    onRequest({ kind, key, value }) {
      if (kind === "put") model.set(key, value);
      return { value: model.get(key) };
    },
    // A stream is ordered, so a chunk waits for the ones before it.
    onMessage(from, { id, at, data }) {
      const session = sessions.get(id) ?? open(from, id);
      session.early.set(at, data);
      while (session.stream.writable && session.early.has(session.received))
        session.stream.write(session.early.get(session.received++));
    },
    view: () => ({ items: model.toJSON() }),
  };
};
