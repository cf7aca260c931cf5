import test from "ava";
import { cluster } from "../servers.test-helper.ts";

const put = { kind: "put", value: 1 } as const;

test("a replacement enters the /sync key only once it has the primary's log", (t) => {
  const { ask, run, crash, freeze, thaw, state } = cluster("a b c v* w*", {
    replicationMode: "on",
  });
  freeze("c");
  const commit = ask("a", put);
  run(0.1);
  t.is(commit(), 1);
  crash("b");
  run(10);
  t.deepEqual(state("v").storedSyncKey?.standbys, ["b"]);
  thaw("c");
  run(0.1);
  t.deepEqual(state("v").storedSyncKey?.standbys, ["c"]);
});

test("commits stop waiting for a failed standby only once the /sync key no longer names it", (t) => {
  const { ask, run, crash, freeze, thaw } = cluster("a b w*", { replicationMode: "on" });
  crash("b");
  const commit = ask("a", put);
  run(3);
  freeze("w");
  run(3.5);
  t.is(commit(), "waits");
  thaw("w");
  run(0.1);
  t.is(commit(), 1);
});

test("the synchronous standby is promoted even if another standby has a longer log", (t) => {
  const { ask, run, cut, crash, primaries } = cluster("a b c", { replicationMode: "on" });
  cut("a", "b");
  ask("a", put);
  run(0.1);
  crash("a");
  run(10);
  t.deepEqual(primaries(), ["b"]);
});

test("in quorum mode, a standby is promoted only after it has compared its log with enough others", (t) => {
  const { run, cut, crash, heal, primaries } = cluster("a b c v* w*", {
    replicationMode: "quorum",
  });
  crash("a");
  cut("c", "b", "v", "w");
  run(10);
  t.deepEqual(primaries(), []);
  heal();
  run(3);
  t.is(primaries().length, 1);
});
