// Connects the unmodified library to Quorate's network and clients. Reads also go through its log.
const Raft = require("@markwylde/liferaft");
const Log = require("@markwylde/liferaft/log");
const memdown = require("memdown");

// The library also crashes when it looks up an entry that it has removed. This log ignores that
// second bug, which would end most runs before a client notices the lost write.
const neverResolve = () => new Promise(() => {});
class ForgivingLog extends Log {
  get(index) {
    return super.get(index).catch(neverResolve);
  }
  commit(index) {
    return super.commit(index).catch(neverResolve);
  }
}

module.exports = ({ self, peers, send }) => {
  class Node extends Raft {
    write(packet) {
      send(this.address, { kind: packet.type, packet });
    }
  }
  const raft = new Node(self, { Log: ForgivingLog, adapter: memdown });
  raft.on("error", () => {});
  for (const peer of peers) raft.join(peer);

  const [items, applied, waiting] = [new Map(), new Set(), new Map()];
  raft.on("commit", ({ request, kind, key, value }) => {
    if (applied.has(request)) return;
    applied.add(request);
    if (kind === "put") items.set(key, value);
    waiting.get(request)?.({ value: items.get(key) });
  });

  // The library gives concurrent commands the same index, so they are submitted one at a time.
  let queue = Promise.resolve();
  return {
    onRequest(request) {
      if (!raft.leader) return { rejected: "no-leader" };
      send(raft.leader, { kind: "command", request });
      return new Promise((resolve) => waiting.set(request.request, resolve));
    },
    onMessage(from, { packet, request }) {
      if (request) queue = queue.then(() => raft.command(request)).catch(() => {});
      else
        raft.emit("data", packet, async (pending) => {
          const reply = await pending;
          if (reply) send(from, { kind: reply.type, packet: reply });
        });
    },
    view: () => ({ isLeader: raft.state === Raft.LEADER }),
  };
};
