import { member } from "../../../sim/systems/mongodb/member.ts";
import { defineReplicaLag } from "../../metrics/replica-lag.ts";
import { getReplicaSetName } from "./entry-times.ts";

export const recordReplicaLag = defineReplicaLag(
  member,
  { changes: ["applied"], events: ["persisted"] },
  ({ actor: { state } }, report) => {
    const members = state.setup.members.filter(({ isArbiter }) => !isArbiter);
    report(
      getReplicaSetName(state),
      // A real secondary cannot run far ahead of its disk, but the model's can.
      state.role === "primary" ? state.applied : Math.min(state.applied, state.journal.durableUpTo),
      members.map(({ address }) => address),
    );
  },
);
