/** Each test patches one bug into a role, and expects an invariant to report it. */

import test from "ava";
import type { Step, World } from "../../properties/contracts/property.ts";
import { relationalOldPrimariesAreFenced } from "../../properties/systems/relational/invariants/relational-old-primaries-are-fenced.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { node as cassandraNode } from "../../sim/systems/cassandra/node.ts";
import { node as dynamoNode } from "../../sim/systems/dynamo/node.ts";
import { member } from "../../sim/systems/mongodb/member.ts";
import { server } from "../../sim/systems/relational/server.ts";
import { createWorkload } from "../engine/fuzz/explicit-run.test-helper.ts";
import { cassandra } from "./cassandra.ts";
import { dynamo } from "./dynamo.ts";
import { mongodb } from "./mongodb.ts";
import { relational } from "./relational.ts";
import { checkMutation } from "./role-mutation.test-helper.ts";

for (const [kind, check, expected] of [
  ["put", "dynamo-writes-reach-w-disks", /before any machine had stored it/],
  ["get", "dynamo-reads-merge-r-replicas", /responded after 1 reply, expected 2/],
] as const) {
  test(`a Dynamo coordinator that responds to a ${kind} on arrival is found`, (t) => {
    const run = { system: dynamo(), workload: createWorkload({ [kind]: 1 }, {}, 10) };
    const reason = checkMutation(run, check, dynamoNode, ({ event, message, effects, handle }) => {
      if (event.kind !== "message" || message?.kind !== "forward") return handle();
      return effects.send(event.from, {
        kind: "done",
        request: message.request.request,
        value: undefined,
      } as never);
    });
    t.regex(reason, expected);
  });
}

test("a Cassandra replica that keeps no Paxos state at all is found", (t) => {
  const run = {
    system: cassandra({ writeConsistency: "QUORUM" }),
    workload: createWorkload({ conditionalPut: 1 }, {}, 10),
  };
  const reason = checkMutation(
    run,
    "cassandra-promises-are-kept",
    cassandraNode,
    ({ state, handle }) => {
      handle();
      state.acceptors.clear();
    },
  );
  t.regex(reason, /forgot its promise/);
});

test("a Cassandra coordinator that attempts a write with too few live replicas is found", (t) => {
  const run = {
    system: cassandra({ writeConsistency: "QUORUM" }),
    workload: createWorkload({ put: 1 }, {}, 10),
  };
  const reason = checkMutation(
    run,
    "cassandra-unavailable-is-justified",
    cassandraNode,
    ({ state, event, message, handle }) => {
      handle();
      if (message?.kind === "ask")
        for (const peer of state.peers.values()) peer.downSince = event.at;
    },
  );
  t.regex(reason, /attempted a put .* although it considers only/);
});

test("a Cassandra batch that skips the batch log is found", (t) => {
  const run = {
    system: cassandra({ writeConsistency: "QUORUM" }),
    workload: createWorkload({ transactWrite: 1 }, { transactions: { items: 2 } }, 10),
  };
  const reason = checkMutation(
    run,
    "cassandra-batches-are-atomic",
    cassandraNode,
    ({ state, handle }) => {
      handle();
      for (const batch of state.batches.values()) Object.assign(batch, { log: [] });
    },
  );
  t.regex(reason, /a batch that no node had logged/);
});

test("a MongoDB write that is applied twice is found although the primary steps down in that step", (t) => {
  const run = {
    system: mongodb({ bugs: ["no-duplicate-filter", "retried-writes-run-twice"] }),
    workload: createWorkload({ put: 1 }, {}, 10),
  };
  const reason = checkMutation(
    run,
    "mongodb-writes-apply-once",
    member,
    ({ state, message, handle }) => {
      const { last } = state;
      handle();
      if (message?.kind !== "ask" || state.last === last) return;
      handle();
      state.primaryState = undefined;
    },
  );
  t.regex(reason, /although it was already applied/);
});

test("a MongoDB transaction that expires early is found", (t) => {
  const run = {
    system: mongodb(),
    workload: createWorkload({ put: 1 }, {}, 10),
    duration: seconds(5),
  };
  const reason = checkMutation(
    run,
    "mongodb-transactions-expire",
    member,
    ({ state, event, handle }) => {
      handle();
      if (event.kind === "timer") state.primaryState?.open.clear();
      else
        state.primaryState?.open.set(
          -1 as never,
          { since: state.at, writes: new Map(), changes: new Map() } as never,
        );
    },
  );
  t.regex(reason, /before transactionLifetime/);
});

test("a relational promotion without stored votes is found although it emits no mark", (t) => {
  const run = {
    system: relational({ synchronousStandbys: 1, lockService: "shared" }),
    workload: createWorkload({ put: 1 }, {}, 10),
  };
  const reason = checkMutation(
    run,
    "relational-promotions-are-safe",
    server,
    ({ state, message, handle }) => {
      if (state.primaryState !== undefined && message?.kind === "ask") state.timeline += 1;
      handle({ mark: () => undefined });
    },
  );
  t.regex(reason, /with the stored votes of 0 of/);
});

test("an old relational primary that responds as it steps down is found", (t) => {
  const createStep = (
    address: string,
    timeline: number,
    isOpen: boolean,
    effects: readonly object[],
  ) => {
    const state = {
      timeline,
      primaryState: isOpen ? { isOpen } : undefined,
      setup: { config: { fencing: true } },
    };
    return { actor: { address, state }, effects } as unknown as Step;
  };
  const response = [{ kind: "send", message: { kind: "done" } }];
  const watcher = relationalOldPrimariesAreFenced.watch({} as World);
  t.is(watcher.after(createStep("a", 1, true, [])), undefined);
  t.is(watcher.after(createStep("b", 2, true, response)), undefined);
  t.regex(
    watcher.after(createStep("a", 2, false, response)) ?? "",
    /as primary of timeline 1 after b/,
  );
});
