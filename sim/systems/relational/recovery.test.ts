import test from "ava";
import { type LocalTime, ms } from "../../kernel/time.ts";
import { cluster } from "./servers.test-helper.ts";

test("a wiped standby recovers its data while the primary is idle", (t) => {
  const { ask, run, wipe, restart, shows, state } = cluster("a b c");
  ask("a", { kind: "put", value: 1 });
  run(1);
  wipe("b");
  restart("b");
  run(10);
  t.is(shows("b"), 1);
  t.true(state("b").hasAllData);
});

test("a remote_apply commit completes after the standby's report was lost", (t) => {
  const { ask, run, lose, find } = cluster("a b c", { applyDelay: ms(50) });
  const put = ask("a", { kind: "put", value: 1, consistency: "remote_apply" });
  run(0.02);
  lose("received");
  run(0.1);
  find("received");
  t.is(put(), "waits");
  run(1);
  t.is(put(), 1);
});

test("a standby's request for missing records does not count as a flush", (t) => {
  const { ask, run, freeze, deliver, state } = cluster("a b c*");
  freeze("b");
  const put = ask("a", { kind: "put", value: 1 });
  run(0.1);
  const { timeline, wal } = state("b");
  deliver("b", "a", { kind: "misfit", timeline, starts: wal.starts, last: wal.log.last });
  run(0.1);
  t.is(put(), "waits");
});

/** Server b has asked for trial votes, and no response has arrived. */
function startTrial() {
  const servers = cluster("a b c");
  servers.cut("b", "a", "c");
  servers.run(8);
  const { timeline } = servers.state("b").preVoteRound!;
  return { ...servers, vote: { kind: "vote", timeline, isGranted: true, isTrial: true } as const };
}

test("a candidate is not promoted into a later timeline by votes for an earlier one", (t) => {
  const { deliver, run, primaries, vote } = startTrial();
  deliver("c", "b", vote);
  run(0.001);
  deliver("a", "b", { ...vote, timeline: vote.timeline + 2, isGranted: false, isTrial: false });
  deliver("c", "b", { ...vote, isTrial: false });
  t.deepEqual(primaries(), ["a"]);
});

test("a standby that extends the primary's lock abandons its trial election", (t) => {
  const { deliver, state, vote } = startTrial();
  const { timeline, wal } = state("a");
  deliver("a", "b", { kind: "renew", timeline, sentAt: 0 as LocalTime, bytes: wal.bytes });
  deliver("c", "b", vote);
  t.is(state("b").timeline, timeline);
});

test("a put that does not change the value still returns it", (t) => {
  const { ask, run } = cluster("a b c");
  const puts = [1, 1].map((value) => ask("a", { kind: "put", value }));
  run(1);
  t.deepEqual(
    puts.map((put) => put()),
    [1, 1],
  );
});

test("an update of a deleted row does not restore its attributes", (t) => {
  const { ask, run, state } = cluster("a b c");
  ask("a", { kind: "put", value: 5, attributes: { color: "red" } });
  ask("a", { kind: "delete" });
  ask("a", { kind: "update", add: 1 });
  run(1);
  t.like(state("a").database.rows.get("x"), { value: 1, attributes: undefined });
});

test("a server grants the lock to a new primary only after storing the holder", (t) => {
  const { cut, run, freeze, thaw, crash, heal, primaries, state } = cluster("a b c d e", {
    synchronousStandbys: 0,
  });
  crash("a");
  cut("e", "b", "c", "d");
  run(10);
  const { granted } = state(primaries()[0]!).primaryState!;
  freeze("e");
  heal();
  run(3);
  t.false(granted.has(state("e").self));
  thaw("e");
  run(1);
  t.true(granted.has(state("e").self));
});

test("a restarted primary ignores a network duplicate of a request that it committed", (t) => {
  const { run, deliver, restart, shows } = cluster("a b c");
  const increment = (id: number) => {
    const request = { kind: "update", key: "x", add: 1, bytes: 10, request: id };
    deliver("proxy", "a", { kind: "ask", turn: id, client: "client", request } as never);
    run(1);
    return shows("a");
  };
  t.is(increment(1), 1);
  restart("a");
  run(3);
  t.is(increment(1), 1);
  t.is(increment(2), 2);
});
