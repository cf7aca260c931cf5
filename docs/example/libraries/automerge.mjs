// An Automerge document. A node asks for the changes after its heads, and stores what it writes.
import * as Automerge from "@automerge/automerge";

export default async ({ peers, send, storage }) => {
  const saved = await storage.get("document");
  let doc = saved === undefined ? Automerge.init() : Automerge.load(saved);
  setInterval(() => {
    for (const peer of peers) send(peer, { kind: "pull", heads: Automerge.getHeads(doc) });
  }, 250);

  return {
    async onRequest({ kind, key, value }) {
      if (kind !== "put") return { value: doc[key] };
      doc = Automerge.change(doc, (draft) => Object.assign(draft, { [key]: value }));
      await storage.put("document", Automerge.save(doc));
      return {};
    },
    onMessage(from, { heads, changes }) {
      if (changes) doc = Automerge.loadIncremental(doc, changes);
      else {
        const known = heads.filter((head) => Automerge.hasHeads(doc, [head]));
        send(from, { kind: "changes", changes: Automerge.saveSince(doc, known) });
      }
    },
    view: () => ({ items: Automerge.toJS(doc) }),
  };
};
