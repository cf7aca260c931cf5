import type { LocalTime } from "../../sim/kernel/time.ts";
import { runDeliveryRound } from "../../sim/systems/cassandra/hint-dispatch.ts";
import type { CassandraEffects } from "../../sim/systems/cassandra/messages.ts";
import type { NodeState } from "../../sim/systems/cassandra/state.ts";

export const deliverHints = (state: NodeState, _at: LocalTime, effects: CassandraEffects): void =>
  runDeliveryRound(state, effects);
