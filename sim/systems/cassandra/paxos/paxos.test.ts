import test from "ava";
import { ms, seconds } from "../../../kernel/time.ts";
import { cluster } from "../cluster.test-helper.ts";

type Nodes = ReturnType<typeof cluster>;

const variants = ["v1", "v2"] as const;
const ifEquals = (value: string) => ({ kind: "equals", value });
const done = (value: string | undefined) => ({ kind: "done", value });
const refused = { kind: "rejected", reason: "condition-failed" };
const unknown = { kind: "failed", reason: "write-timeout" };

const putIf = (value: string, was: string, consistency = "QUORUM") =>
  ({ kind: "put", value, bytes: 10, condition: ifEquals(was), consistency }) as const;
const serialRead = { kind: "get", consistency: "SERIAL" } as const;

/** Creates three nodes that all have the value "a". */
function ready(changes: Parameters<typeof cluster>[0] = {}): Nodes {
  const nodes = cluster(changes);
  nodes.put("x1", "a", "ALL");
  return nodes;
}

const trips = [
  ["CA-62", "v1", "a write at QUORUM", putIf("b", "a"), 4],
  ["CA-63", "v1", "a write at ANY", putIf("b", "a", "ANY"), 3],
  ["CA-64", "v1", "a refused write", putIf("b", "z"), 3],
  ["CA-65", "v1", "a read at SERIAL", serialRead, 3],
  ["CA-67", "v2", "a write at QUORUM", putIf("b", "a"), 3],
  ["CA-67", "v2", "a write at LOCAL_QUORUM", putIf("b", "a", "LOCAL_QUORUM"), 3],
  ["CA-68", "v2", "a write at ONE", putIf("b", "a", "ONE"), 2],
  ["CA-68", "v2", "a write at ANY", putIf("b", "a", "ANY"), 2],
  ["CA-69", "v2", "a read at SERIAL", serialRead, 1],
] as const;

for (const [id, paxosVariant, what, request, expected] of trips) {
  test(`${id}: in ${paxosVariant} ${what} takes ${expected} round trips`, (t) => {
    const nodes = ready({ paxosVariant });
    const asked = nodes.askOnly("x1", request);
    const isRefused = request.kind === "put" && request.condition.value === "z";
    const value = request.kind === "put" ? "b" : "a";
    t.like(nodes.answerTo(asked), isRefused ? refused : done(value));
    t.is(nodes.tripsOf(asked), expected);
  });
}

test("CA-70: in v2, a SERIAL read takes an extra round trip while a write is in progress", (t) => {
  const nodes = ready({ paxosVariant: "v2" });
  nodes.lost.add("promise x1");
  nodes.askOnly("x1", putIf("b", "a"));
  const asked = nodes.askOnly("x2", serialRead);
  t.like(nodes.answerTo(asked), done("a"));
  t.is(nodes.tripsOf(asked), 2);
});

for (const paxosVariant of variants) {
  const named = (id: string, text: string) => `${id}: in ${paxosVariant} ${text}`;

  test(named("CA-71", "one of three replicas agrees on nothing"), (t) => {
    const nodes = ready({ paxosVariant });
    nodes.crash("x2", "x3");
    const tooFew = { kind: "rejected", reason: "unavailable" };
    t.like(nodes.ask("x1", serialRead), tooFew);
    t.like(nodes.ask("x1", putIf("b", "a", "ONE")), tooFew);
    t.like(nodes.get("x1", "ONE"), done("a"));
  });

  test(
    named("CA-73", "nobody knows of a write that one replica accepted before a later ballot"),
    (t) => {
      const nodes = ready({ paxosVariant });
      nodes.held.add("propose x2").add("propose x3");
      const first = nodes.askOnly("x1", putIf("b", "a"));
      nodes.held.clear();
      nodes.lost.add("prepare x1");
      t.like(nodes.ask("x2", putIf("c", "a")), done("c"));
      nodes.release();
      t.like(nodes.answerTo(first), unknown);
      nodes.lost.clear();
      t.like(nodes.get("x1", "SERIAL"), done("c"));
    },
  );

  test(named("CA-74", "what a majority has accepted is finished by whoever comes next"), (t) => {
    const nodes = ready({ paxosVariant });
    nodes.lost.add("accept x1");
    const first = nodes.askOnly("x1", putIf("b", "a"));
    nodes.crash("x1");
    t.is(nodes.answerTo(first), undefined);
    t.deepEqual(nodes.valuesAt("x2", "x3"), ["a", "a"]);
    t.like(nodes.get("x2", "SERIAL"), done("b"));
    t.deepEqual(nodes.valuesAt("x2", "x3"), ["b", "b"]);
  });

  test(
    named("CA-75", "what one replica has accepted is finished only by whoever asks that one"),
    (t) => {
      for (const [isAsked, value] of [
        [true, "b"],
        [false, "a"],
      ] as const) {
        const nodes = ready({ paxosVariant });
        nodes.lost.add("propose x2").add("propose x3");
        t.is(nodes.ask("x1", putIf("b", "a")), undefined);
        nodes.lost.clear();
        nodes.lost.add(`prepare ${isAsked ? "x3" : "x1"}`);
        t.like(nodes.get("x2", "SERIAL"), done(value));
        // Whichever value was read, later reads return the same one.
        nodes.lost.clear();
        // In v2, x1 keeps the key locked until its write times out.
        nodes.pass(paxosVariant === "v2" ? seconds(1) : ms(1));
        for (const one of ["x1", "x3"]) t.like(nodes.get(one, "SERIAL"), done(value));
      }
    },
  );

  test(named("CA-76", "a plain write stamped ahead hides a write whose condition held"), (t) => {
    const nodes = cluster({ paxosVariant });
    nodes.put("x1", "ahead", "ALL", 1_000_000_000);
    t.like(nodes.ask("x1", putIf("b", "ahead")), done("b"));
    t.like(nodes.get("x2", "SERIAL"), done("ahead"));
  });

  test(`in ${paxosVariant}, a synced promise survives a restart`, (t) => {
    const nodes = ready({ paxosVariant, commitlogSync: "batch" });
    nodes.held.add("propose x2").add("propose x3");
    const first = nodes.askOnly("x1", putIf("b", "a"));
    nodes.held.clear();
    nodes.lost.add("prepare x1");
    t.like(nodes.get("x2", "SERIAL"), done("a"));
    nodes.crash("x2", "x3");
    nodes.restart("x2", "x3");
    nodes.release();
    nodes.pass(seconds(2));
    t.like(nodes.answerTo(first), unknown);
    t.deepEqual(nodes.valuesAt("x1", "x2", "x3"), ["a", "a", "a"]);
  });
}

test("in v2, a coordinator starts the next request for a key once the previous one has committed", (t) => {
  const nodes = ready({ paxosVariant: "v2" });
  nodes.held.add("written x1");
  const first = nodes.askOnly("x1", putIf("b", "a"));
  const second = nodes.askOnly("x1", serialRead);
  nodes.pass(ms(10));
  t.is(nodes.answerTo(second), undefined);
  nodes.held.clear();
  nodes.release();
  nodes.pass(ms(10));
  t.like(nodes.answerTo(first), done("b"));
  t.like(nodes.answerTo(second), done("b"));
});

test("a delete can have a condition", (t) => {
  const nodes = ready();
  t.like(nodes.ask("x2", { kind: "delete", condition: ifEquals("b") }), refused);
  t.like(nodes.ask("x2", { kind: "delete", condition: ifEquals("a") }), done(undefined));
  t.like(nodes.get("x3", "SERIAL"), done(undefined));
  t.like(
    nodes.ask("x3", { kind: "put", value: "b", bytes: 10, condition: { kind: "absent" } }),
    done("b"),
  );
});

test("CA-20, CA-21: SERIAL needs a majority across all data centers, and LOCAL_SERIAL needs a local majority", (t) => {
  const nodes = cluster({ dataCentres: ["x", "y"] });
  nodes.put("x1", "a", "ALL");
  nodes.crash("x3", "y1", "y2", "y3");
  t.like(nodes.get("x1", "SERIAL"), { kind: "rejected", reason: "unavailable" });
  t.like(nodes.get("x1", "LOCAL_SERIAL"), done("a"));
});

test("a node that joins during a round has no vote in it", (t) => {
  const nodes = cluster({ nodes: 4, joiningNodes: 1, joinAfter: ms(100), gossipInterval: ms(10) });
  nodes.put("x1", "a", "ALL");
  nodes.held.add("prepare x2").add("prepare x3");
  const first = nodes.askOnly("x1", putIf("b", "a"));
  nodes.pass(ms(500));
  nodes.lost.add("propose x2").add("propose x3");
  nodes.release();
  t.true(nodes.marks.includes("x4 node-joining"));
  t.is(nodes.answerTo(first), undefined);
  t.deepEqual(nodes.valuesAt("x1", "x2", "x3"), ["a", "a", "a"]);
});
