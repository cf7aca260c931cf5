/** The initial state of a request that a coordinator runs through Paxos. */

import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Delete, Get, Put } from "../../../parts/requests/operation.ts";
import type { SerialLevel, WriteLevel } from "../levels.ts";
import type { PaxosCall } from "../state.ts";
import { noBallot } from "./ballots.ts";

export interface PaxosParameters {
  readonly client: Address;
  readonly request: Get | Put | Delete;
  readonly key: string;
  readonly serial: SerialLevel;
  readonly level: WriteLevel;
}

export function createPaxosCall(
  { client, request, key, serial, level }: PaxosParameters,
  at: LocalTime,
): PaxosCall {
  return {
    client,
    request,
    key,
    serial,
    level,
    since: at,
    call: 0,
    ballot: noBallot,
    stage: "prepare",
    voters: [],
    needed: 0,
    contacted: [],
    responders: [],
    promises: [],
    accepts: 0,
    proposal: undefined,
    isForeignProposal: false,
    row: undefined,
    highest: noBallot,
    triesAt: at,
  };
}
