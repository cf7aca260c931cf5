import test from "ava";
import type { Address } from "../../../../sim/kernel/role.ts";
import type { LocalTime, SimTime } from "../../../../sim/kernel/time.ts";
import type { Ballot } from "../../../../sim/parts/replication/ballot.ts";
import { append, type Lsn } from "../../../../sim/parts/replication/replicated-log.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { configure } from "../../../../sim/systems/dynamodb/config.ts";
import { createReplicaState } from "../../../../sim/systems/dynamodb/replication-group/initial-state.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { createArrivalOrderGauge } from "./arrival-order.ts";
import { createCommitLatencyGauge } from "./commit-latency.ts";
import type { Gauge, ReplicaStep } from "./gauge.ts";
import { createReplicaLagGauge } from "./replica-lag.ts";
import { createServingOverlapGauge } from "./serving-overlap.ts";

const members = ["a", "b", "c"] as Address[];
const setup = { members, config: configure(), firstLeader: undefined };

/** Creates three replicas whose states and clock the test controls directly. */
function createGroup() {
  let now = 0;
  const actors = new Map(
    members.map((address) => {
      const state = createReplicaState(address, setup, 0 as LocalTime);
      // A machine's clock may run at a different rate.
      const machine = { rate: 1 };
      const actor: ReplicaStep["actor"] = {
        address,
        machine: `machine-${address}`,
        zone: address,
        state,
        disk: [],
        get clock() {
          return Math.round(now * machine.rate) as LocalTime;
        },
        up: true,
        starts: 1,
      };
      return [address as string, { state, machine, actor }] as const;
    }),
  );
  const step = (
    gauge: Gauge,
    at: number,
    name: string,
    change: (state: ReplicaState) => void,
    event?: ReplicaStep["event"],
  ) => {
    now = at;
    const { state, actor } = actors.get(name)!;
    change(state);
    gauge.after({ actor, event, effects: [] }, "", at as SimTime);
  };
  const drift = (name: string, rate: number) => {
    actors.get(name)!.machine.rate = rate;
  };
  return { step, drift };
}

const commit = (upTo: number) => (state: ReplicaState) => {
  state.committed = upTo as Lsn;
};

const log = (request: number, key: string) => (state: ReplicaState) => {
  state.role = "leader";
  const lsn = (state.log.last + 1) as Lsn;
  const ballot = 1 as Ballot;
  append(state.log, { lsn, ballot, key, value: 1, bytes: 1, request: request as RequestId });
};

const forward = (request: number, key: string): ReplicaStep["event"] => ({
  kind: "message",
  at: 0 as LocalTime,
  from: "router" as Address,
  message: {
    kind: "forward",
    turn: 1,
    request: {
      kind: "put",
      request: request as RequestId,
      key,
      value: 1,
      bytes: 1,
      condition: undefined,
    },
  },
});

test("replica lag runs from a record's first commit until the last replica applies it", (t) => {
  const gauge = createReplicaLagGauge();
  const { step } = createGroup();
  t.deepEqual(gauge.measures(), {});
  step(gauge, 1_000, "a", commit(2));
  step(gauge, 2_000, "b", commit(2));
  step(gauge, 4_000, "c", commit(1));
  t.is(gauge.measures().replicaLagMax?.value, 3);
  step(gauge, 9_000, "c", commit(2));
  const { replicaLagP50, replicaLagMax } = gauge.measures();
  t.is(replicaLagP50?.value, 3);
  t.is(replicaLagMax?.value, 8);
});

test("commit latency runs from the leader's append to its commit in the same ballot", (t) => {
  const gauge = createCommitLatencyGauge();
  const { step } = createGroup();
  step(gauge, 0, "a", (state) => {
    state.role = "leader";
  });
  step(gauge, 1_000, "a", log(1, "k"));
  step(gauge, 1_500, "a", log(2, "k"));
  step(gauge, 2_000, "a", commit(2));
  const { commitLatencyP50, commitLatencyP99 } = gauge.measures();
  t.is(commitLatencyP50?.value, 0.5);
  t.is(commitLatencyP99?.value, 1);
});

test("records inherited from a previous leader are not timed", (t) => {
  const gauge = createCommitLatencyGauge();
  const { step } = createGroup();
  step(gauge, 1_000, "a", log(1, "k"));
  step(gauge, 2_000, "a", commit(1));
  t.deepEqual(gauge.measures(), {});
});

const leads = (ballot: number, leaseEnd: number) => (state: ReplicaState) => {
  state.role = "leader";
  state.promised = ballot as Ballot;
  state.leaseEnd = leaseEnd as LocalTime;
};
const nothing = () => {};

test("the overlap of two leases is the time in which both were valid", (t) => {
  const gauge = createServingOverlapGauge();
  const { step } = createGroup();
  step(gauge, 0, "a", leads(1, 5_000));
  step(gauge, 3_000, "b", leads(2, 9_000));
  step(gauge, 8_000, "b", nothing);
  t.deepEqual(gauge.measures(), {
    leaderTerms: { value: 2, unit: "count" },
    splitBrainDuration: { value: 2_000, unit: "µs" },
  });
});

test("a lease is timed by its machine's clock and ends when the machine crashes", (t) => {
  const slow = createServingOverlapGauge();
  const first = createGroup();
  first.drift("a", 0.5);
  first.step(slow, 0, "a", leads(1, 2_500));
  first.step(slow, 3_000, "b", leads(2, 9_000));
  first.step(slow, 8_000, "c", nothing);
  t.is(slow.measures().splitBrainDuration?.value, 2_000);

  const crashed = createServingOverlapGauge();
  const second = createGroup();
  second.step(crashed, 0, "a", leads(1, 5_000));
  second.step(crashed, 3_000, "b", leads(2, 9_000));
  crashed.onMachine?.("machine-a", "crash", 3_700 as SimTime);
  second.step(crashed, 8_000, "b", nothing);
  t.is(crashed.measures().splitBrainDuration?.value, 700);
});

test("consecutive leases do not overlap", (t) => {
  const gauge = createServingOverlapGauge();
  const { step } = createGroup();
  step(gauge, 0, "a", leads(1, 5_000));
  step(gauge, 5_000, "b", leads(2, 9_000));
  step(gauge, 8_000, "b", nothing);
  t.is(gauge.measures().splitBrainDuration?.value, 0);
});

test("writes of a key that commit in arrival order count as ordered", (t) => {
  const gauge = createArrivalOrderGauge();
  const { step } = createGroup();
  step(gauge, 1, "a", log(7, "k"), forward(7, "k"));
  step(gauge, 2, "a", log(5, "k"), forward(5, "k"));
  step(gauge, 3, "a", commit(2));
  t.deepEqual(gauge.measures(), {
    writesCheckedForOrder: { value: 2, unit: "count" },
    writesOutOfOrder: { value: 0, unit: "count" },
  });
});

test("a write that is logged twice, or after a later write of its key, counts as out of order", (t) => {
  const twice = createArrivalOrderGauge();
  const first = createGroup();
  first.step(twice, 1, "a", log(7, "k"), forward(7, "k"));
  first.step(twice, 2, "a", log(7, "k"), forward(7, "k"));
  first.step(twice, 3, "a", commit(2));
  t.is(twice.measures().writesOutOfOrder?.value, 1);

  const turned = createArrivalOrderGauge();
  const second = createGroup();
  second.step(turned, 1, "a", log(7, "k"), forward(7, "k"));
  second.step(turned, 2, "a", log(5, "k"), forward(5, "k"));
  second.step(turned, 3, "b", log(5, "k"));
  second.step(turned, 3, "b", log(7, "k"));
  second.step(turned, 4, "b", commit(2));
  t.is(turned.measures().writesOutOfOrder?.value, 1);
});
