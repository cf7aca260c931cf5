import { member } from "../../../sim/systems/mongodb/member.ts";
import { defineReplicaLag } from "../../recorders/replica-lag.ts";
import { getReplicaSetName } from "./entry-times.ts";

export const recordReplicaLag = defineReplicaLag(
  member,
  { changes: ["applied"] },
  ({ actor: { state } }, report) => {
    const members = state.setup.members.filter(({ isArbiter }) => !isArbiter);
    report(
      getReplicaSetName(state),
      state.applied,
      members.map(({ address }) => address),
    );
  },
);
