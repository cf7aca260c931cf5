/** Each bug of the example Raft does harm under a schedule that the correct version survives. */

import test from "ava";
import { getSystemChecks } from "../../../properties/contracts/system-checks.ts";
import { monitorInvariants } from "../../../properties/recorders/invariant-monitor.ts";
import type { Step, World } from "../../../sim/kernel/observer.ts";
import type { Address, AnyMessage, Effects, Event } from "../../../sim/kernel/role.ts";
import type { System } from "../../../sim/kernel/system.ts";
import type { LocalTime } from "../../../sim/kernel/time.ts";
import { fuzz } from "../../property-tests/fuzz.ts";
import { isSound } from "../overrides/under-random-faults.ts";
import { checkConformance } from "./conformance.ts";
import { loadRaftExample } from "./raft-example.test-helper.ts";

type Message = AnyMessage & { readonly prevLogIndex?: number; readonly value?: unknown };

const at = 0 as LocalTime;

/** Runs the servers a, b and c without the kernel, so that a test decides every timeout and delivery. */
function createCluster(system: System) {
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: 1 }));
  const { observer, findings } = monitorInvariants(getSystemChecks(system).invariants);
  const world = { now: 0 } as World;
  const inFlight: { from: Address; to: Address; message: Message }[] = [];
  const responses: Message[] = [];
  const servers = system
    .deploy({ zones, clients: 1 })
    .placements.map(({ address, role, setup }) => {
      const actor = { address, up: true, starts: 0, state: undefined };
      const [records, unflushed]: [unknown[], unknown[]] = [[], []];
      const effects = {
        send: (to, message) =>
          void (to === "client"
            ? responses.push(message)
            : inFlight.push({ from: address, to, message })),
        persist: (record) => void unflushed.push(record),
        setTimer() {},
        cancelTimer() {},
      } as Partial<Effects<Message, unknown>> as Effects<Message, unknown>;
      const observe = () => observer.onStep!({ actor, by: () => ({}) } as unknown as Step, world);
      const handle = (event: Event<Message, unknown>): void => {
        role.handle(actor.state, event, effects);
        observe();
        if (unflushed.length === 0) return;
        records.push(unflushed.shift());
        handle({ kind: "persisted", at, record: records.at(-1) });
      };
      const restart = (): void => {
        actor.starts += 1;
        actor.state = role.start(
          address,
          setup,
          { records, torn: undefined, restarted: true },
          at,
          effects,
        );
        observe();
      };
      restart();
      return { handle, restart };
    });
  const getServer = (name: string) => servers["abc".indexOf(name.at(-1)!)]!;
  /** Delivers the selected messages to the named servers until none is left, and drops the others. */
  const deliver = (names: string, select = (_message: Message) => true): void => {
    for (let next = inFlight.shift(); next !== undefined; next = inFlight.shift()) {
      if (names.includes(next.to.at(-1)!) && select(next.message))
        getServer(next.to).handle({ kind: "message", at, ...next });
    }
  };
  let requests = 0;
  return {
    responses,
    deliver,
    restart: (name: string) => getServer(name).restart(),
    /** Times out the first of the named servers, and connects only those. */
    elect(names: string, select?: (message: Message) => boolean) {
      getServer(names[0]!).handle({ kind: "timer", at, timer: "election" });
      deliver(names, select);
    },
    request(name: string, kind: "get" | "put") {
      requests += 1;
      const message = { kind, key: "k", request: requests, value: requests, bytes: 1 };
      getServer(name).handle({ kind: "message", at, from: "client" as Address, message });
    },
    listBroken: () =>
      findings(world).flatMap(({ invariant, finding }) =>
        finding.verdict === "broken" ? invariant.name : [],
      ),
  };
}

type Cluster = ReturnType<typeof createCluster>;

const isElection = ({ kind }: Message): boolean => kind.includes("vote");

/** Leaves a as the isolated leader of term 1, with uncommitted entries at the indexes 2 to 5. */
function isolateBusyLeader(cluster: Cluster): void {
  cluster.elect("abc");
  for (let count = 0; count < 4; count += 1) cluster.request("a", "put");
  cluster.deliver("");
}

const schedules: Readonly<Record<string, readonly [(cluster: Cluster) => void, ...string[]]>> = {
  "vote-not-persisted": [
    (cluster) => {
      cluster.elect("ac", isElection);
      cluster.request("a", "put");
      cluster.deliver("");
      cluster.restart("c");
      cluster.elect("bc", isElection);
      cluster.request("b", "put");
    },
    "election-safety",
    "log-matching",
  ],
  "vote-by-log-length": [
    (cluster) => {
      isolateBusyLeader(cluster);
      cluster.elect("bc");
      cluster.restart("a");
      cluster.elect("a");
      cluster.elect("ac");
    },
    "leader-completeness",
    "state-machine-safety",
  ],
  // Figure 8: b gets the entries of term 1 in term 3, but not the entry of term 3 that follows them.
  "commit-earlier-terms": [
    (cluster) => {
      isolateBusyLeader(cluster);
      cluster.elect("cb", isElection);
      cluster.restart("a");
      cluster.elect("a");
      let attempts = 0;
      cluster.elect("ab", ({ prevLogIndex }) => prevLogIndex !== 5 || ++attempts === 1);
      cluster.restart("c");
      cluster.elect("c");
      cluster.elect("cb");
    },
    "leader-completeness",
    "state-machine-safety",
  ],
};

for (const [bug, [runSchedule, ...broken]] of Object.entries(schedules)) {
  test(`${bug} breaks ${broken.join(" and ")} [check]`, async (t) => {
    const raft = await loadRaftExample(t);
    const [correct, buggy] = [createCluster(raft), createCluster(raft.with({ bug }))];
    runSchedule(correct);
    runSchedule(buggy);
    t.deepEqual([correct.listBroken(), buggy.listBroken()], [[], broken]);
  });
}

test("local-reads lets a deposed leader miss an acknowledged write", async (t) => {
  const raft = await loadRaftExample(t);
  const listValues = (system: System) => {
    const cluster = createCluster(system);
    cluster.elect("abc");
    cluster.elect("bc");
    cluster.request("b", "put");
    cluster.deliver("bc");
    cluster.request("a", "get");
    return cluster.responses.map(({ value }) => value);
  };
  t.deepEqual(listValues(raft), [1]);
  t.deepEqual(listValues(raft.with({ bug: "local-reads" })), [1, undefined]);
});

test("the example Raft conforms [slow]", async (t) => {
  const results = checkConformance(await loadRaftExample(t));
  t.deepEqual(
    results.filter(({ verdict }) => verdict !== "holds"),
    [],
  );
  t.is(results.length, 4);
});

test("the example Raft passes 300 fuzz runs, with the default checks and the log invariants [slow]", async (t) => {
  const { checks } = fuzz(await loadRaftExample(t), { seeds: 300 });
  const frequent = checks.filter(({ runs }) => runs >= 100).map(({ name }) => name);
  for (const name of [
    "acknowledged-writes-survive",
    "linearizable",
    "recovers-after-healing",
    "election-safety",
    "log-matching",
    "leader-completeness",
    "state-machine-safety",
  ])
    t.true(frequent.includes(name), name);
});

test("a protocol has an injected bug only if its bug setting names one", async (t) => {
  const raft = await loadRaftExample(t);
  t.true(isSound({ system: raft, expect: [] }));
  t.false(isSound({ system: raft.with({ bug: "local-reads" }), expect: [] }));
});
