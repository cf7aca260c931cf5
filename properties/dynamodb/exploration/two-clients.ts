import type { Asking } from "../../../sim/kernel/search/environment.ts";
import type { DynamoMessage } from "../../../sim/systems/dynamodb/messages.ts";
import { nextAskings as nextOf } from "../../model-checker/two-clients.ts";
import type { GroupMemory } from "./group-memory.ts";

/** The clients' next requests, as a router forwards them. */
export const nextAskings = ({ calls }: GroupMemory, players: number): readonly Asking[] =>
  nextOf(calls, players, (request): DynamoMessage => {
    return { kind: "forward", turn: request.request + 1, request };
  });
