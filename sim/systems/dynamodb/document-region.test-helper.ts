/**
 * A small Region for tests that change tables and documents during a run and then check the result.
 */

import {
  type FinalCheck,
  type HistoryCheck,
  runCheck,
} from "../../../properties/contracts/property.ts";
import { drawSchedule } from "../../../properties/generators/fault-schedule.ts";
import { recordHistory } from "../../../properties/recorders/history-recorder.ts";
import { monitorInvariants } from "../../../properties/recorders/invariant-monitor.ts";
import { readCommits } from "../../../properties/systems/dynamodb/commits.ts";
import { invariants } from "../../../properties/systems/dynamodb/every-invariant.ts";
import { documentSize } from "../../../properties/systems/dynamodb/rules/document-size.ts";
import type { Completed, Invoked } from "../../client/facts.ts";
import { createFault, type FaultSpec } from "../../faults/schedule.ts";
import { createStreams } from "../../kernel/random/random.ts";
import type { Address, Role } from "../../kernel/role.ts";
import { createSimulation } from "../../kernel/simulation.ts";
import { at, type Duration, ms } from "../../kernel/time.ts";
import { place } from "../../kernel/topology.ts";
import { region } from "../../parts/replication/region.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import { dynamodbDriver } from "./driver.ts";
import { type FleetOptions, fleet } from "./fleet.ts";
import type { TableSpec } from "./tables.ts";

type Asked = Invoked["request"];

/** A client role that forwards injected requests and records them in the history. */
const testClient: Role<{ entry: Address }, Asked | Response, never, { entry: Address }> = {
  name: "asker",
  start: (_self, { entry }) => ({ entry }),
  handle({ entry }, event, effects) {
    if (event.kind !== "message") return;
    const { message } = event;
    if (message.kind !== "done" && message.kind !== "rejected" && message.kind !== "failed") {
      const first = { client: 0, attempt: 0, retryOf: undefined, phase: "load" } as const;
      effects.note({ kind: "invoked", request: message, ...first } as Invoked);
      return effects.send(entry, message);
    }
    effects.note(factOf(message));
  },
};

function factOf(answer: Response): Completed & { readonly answer: Response } {
  const { request } = answer;
  const plain = { kind: "completed", request, answer } as const;
  if (answer.kind === "done") {
    const { value: result, version, units, before, page, parts } = answer;
    const found = before === undefined ? {} : { found: before };
    const rest = { ...found, ...(page && { page }), ...(parts && { parts }) };
    return { ...plain, outcome: "ok", result, version, units, error: undefined, ...rest };
  }
  const error = answer.reason;
  const nothing = { result: undefined, version: 0, error } as const;
  if (answer.kind === "failed") return { ...plain, outcome: "info", units: 0, ...nothing };
  const { units = 0, found, reasons } = answer;
  const rest = { ...(found !== undefined && { found }), ...(reasons && { reasons }) };
  return { ...plain, outcome: "fail", units, ...nothing, ...rest };
}

export interface RegionOptions {
  readonly system?: Partial<FleetOptions>;
  readonly faults?: readonly FaultSpec[];
  /** Also injects random faults of every kind for this long, at three times the normal rate. */
  readonly randomFaults?: Duration;
  readonly seed?: number;
  readonly mode?: "fast" | "check";
}

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 1 }));
const client = "client" as Address;

export function documentRegion({
  system,
  faults: chosen = [],
  randomFaults,
  seed = 1,
  mode = "fast",
}: RegionOptions = {}) {
  const deployed = fleet({ tables: [], changingTables: true, ...system }).deploy({
    zones,
    clients: 1,
  });
  const drawn =
    randomFaults === undefined
      ? []
      : drawSchedule({
          random: createStreams(seed)("fault-schedule"),
          machines: deployed.machines,
          zones: zones.map(({ name }) => name),
          duration: randomFaults,
          intensity: 3,
        });
  const faults = [...chosen, ...drawn];
  const history = recordHistory(readCommits(), undefined, dynamodbDriver, documentSize);
  const watch = monitorInvariants(invariants);
  const answers = new Map<number, Response>();
  const entry = deployed.entry.a!;
  const simulation = createSimulation({
    seed,
    mode,
    network: { ...region, connections: deployed.connections },
    machines: [...deployed.machines, { name: "client", zone: "a" }],
    placements: [
      ...deployed.placements,
      place({ address: client, machine: "client", role: testClient, setup: { entry } }),
    ],
    hostable: deployed.hostable ?? [],
    faults: faults.map(createFault),
    observers: [
      history.observer,
      watch.observer,
      {
        onNote(_from, fact) {
          if (fact.kind !== "completed") return;
          const { answer } = fact as ReturnType<typeof factOf>;
          answers.set(answer.request, answer);
        },
      },
    ],
  });
  let [last, orders] = [0, 0];
  const run = (length: Duration): void =>
    simulation.runUntil(at((simulation.now + length) as Duration));
  /** Sends a request. Its response eventually appears in `answers`. */
  const ask = (fields: object): number => {
    last += 1;
    simulation.tell(client, { ...fields, request: last as RequestId } as Asked);
    return last;
  };
  return {
    simulation,
    answers,
    run,
    ask,
    /** Sends a request and waits for the response. */
    answer(fields: object): Response | undefined {
      const request = ask(fields);
      for (let tries = 0; tries < 200 && !answers.has(request); tries += 1) run(ms(10));
      return answers.get(request);
    },
    /** @param spec The table definition, or undefined to delete the table. */
    setTable(table: string, spec: TableSpec | undefined): void {
      orders += 1;
      simulation.tell(
        "control-plane" as Address,
        {
          kind: "set-table",
          number: orders,
          table,
          spec,
        } as never,
      );
    },
    /** Runs the checks and returns the violations and the amount of data checked. */
    runChecks(properties: readonly (HistoryCheck | FinalCheck)[] = []) {
      const findings = [
        ...watch.findings(simulation.world).map(({ invariant, finding }) => ({
          name: invariant.name,
          ...finding,
        })),
        ...properties.map((property) => ({
          name: property.name,
          ...(property.kind === "history"
            ? runCheck(property, history.history())
            : runCheck(property, simulation.world, simulation.marks)),
        })),
      ];
      return {
        broken: findings
          .filter(({ verdict }) => verdict === "broken")
          .map(({ name, reason }) => `${name}: ${reason}`),
        checked: new Map(findings.map(({ name, checked }) => [name, checked])),
      };
    },
  };
}
