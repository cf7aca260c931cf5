/** Each bound of the capacity checks fails if a role is mutated to cross it. */

import test from "ava";
import type { AnyMessage, Role } from "../../../sim/kernel/role.ts";
import { ms } from "../../../sim/kernel/time.ts";
import type { AdmissionBug } from "../../../sim/systems/dynamodb/admission/bugs.ts";
import { globalAdmissionControl } from "../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import type { LocalTokens } from "../../../sim/systems/dynamodb/admission/local-tokens.ts";
import type { TableTokens } from "../../../sim/systems/dynamodb/admission/table-tokens.ts";
import { autoScaling } from "../../../sim/systems/dynamodb/auto-scaling/auto-scaling.ts";
import { controlPlane } from "../../../sim/systems/dynamodb/control-plane/control-plane.ts";
import { hasFleet } from "../../../sim/systems/dynamodb/control-plane/control-state.ts";
import type { DynamoMessage } from "../../../sim/systems/dynamodb/messages.ts";
import { requestRouter } from "../../../sim/systems/dynamodb/request-path/request-router.ts";
import { storageNode } from "../../../sim/systems/dynamodb/storage-node/storage-node.ts";
import {
  type CapacityRun,
  createTenant,
  onlyKey,
  runCapacityCase,
} from "./capacity-runs.test-helper.ts";

/** Runs a case in which `role` calls `mutate` before each message, and drops it if that returns "drop". */
const withMutation =
  <State, Message extends AnyMessage, DiskRecord, Setup>(
    role: Role<State, Message, DiskRecord, Setup>,
    mutate: (state: State, message: Message) => unknown,
  ) =>
  (run: CapacityRun) => {
    const { handle } = role;
    role.handle = (state, event, effects) => {
      if (event.kind !== "message" || mutate(state, event.message) !== "drop")
        handle(state, event, effects);
    };
    try {
      return runCapacityCase(run);
    } finally {
      role.handle = handle;
    }
  };

const drop = (kind: DynamoMessage["kind"]) => (_: unknown, message: DynamoMessage) =>
  message.kind === kind && "drop";

const mutateServer = (mutate: (tokens: TableTokens) => unknown) =>
  withMutation(globalAdmissionControl, ({ tables }) => {
    const account = tables.get("orders");
    if (account !== undefined) mutate(account.write.tokens);
  });

const mutateRouter = (kind: DynamoMessage["kind"], mutate: (tokens: LocalTokens) => unknown) =>
  withMutation(requestRouter, ({ admission }, message) => {
    const table = admission.tables.get("orders");
    if (table !== undefined && message.kind === kind) mutate(table.write);
  });

const tokens = {
  tokenRequestInterval: ms(500),
  admissionTokenTtl: ms(1_000),
  admissionCreditUnits: 2,
};
const changes = [{ table: "orders", at: ms(500), read: 100, write: 150 }];
const overloaded = { tenants: [createTenant("shop", 25, 0)], durationMs: 4_000 };
const runs = {
  provisioned: { ...overloaded, options: { changes, ...tokens } },
  spike: { tenants: [createTenant("shop", 100, 3_500)], durationMs: 4_000, options: tokens },
  "on-demand": {
    ...overloaded,
    table: { capacity: { mode: "on-demand", peakWrite: 50 } },
    options: { onDemandScalingDelay: ms(1_000), onDemandPeakWindow: 1, ...tokens },
  },
  static: {
    ...overloaded,
    options: { admission: "static", nodeTokenBuckets: true, nodeWriteCapacity: 50, changes },
  },
  adaptive: {
    table: { partitions: 2 },
    tenants: [
      createTenant("first", 15, 0, onlyKey("key-0")),
      createTenant("second", 15, 2_200, onlyKey("key-1")),
    ],
    options: { admission: "adaptive", adaptiveCapacityInterval: ms(1_000) },
    durationMs: 5_000,
  },
  scaling: {
    ...overloaded,
    table: {
      capacity: {
        mode: "provisioned",
        read: 100,
        write: 100,
        scaling: { write: { least: 50, most: 400 } },
      },
    },
    options: { scalingPeriod: ms(1_000), alarmDelay: ms(200), ...tokens },
  },
  cooldown: {
    table: {
      capacity: {
        mode: "provisioned",
        read: 100,
        write: 400,
        scaling: { write: { least: 5, most: 400, scaleInCooldown: ms(60_000) } },
      },
    },
    tenants: [{ ...createTenant("shop", 12, 0), until: ms(1_000) }],
    options: {
      scalingPeriod: ms(1_000),
      alarmDelay: ms(200),
      scaleInEvaluationPeriods: 1,
      ...tokens,
    },
    durationMs: 4_000,
  },
} satisfies Record<string, CapacityRun>;

for (const [name, run] of Object.entries(runs)) {
  test(`the ${name} run passes without a mutation`, (t) =>
    t.deepEqual(runCapacityCase(run).broken, {}));
}

type Mutation = readonly [
  string,
  keyof typeof runs,
  (run: CapacityRun) => ReturnType<typeof runCapacityCase>,
];

const withBug = (bug: AdmissionBug) => (run: CapacityRun) =>
  runCapacityCase({ ...run, options: { ...run.options, bugs: [bug] } });

const mutations: Readonly<Record<string, readonly Mutation[]>> = {
  "table-tokens-are-conserved": [
    [
      "leaks a token with each request",
      "spike",
      mutateServer(({ bucket }) => (bucket.level -= 1e6)),
    ],
    [
      "creates a token with each request",
      "provisioned",
      mutateServer(({ bucket }) => (bucket.level += 1e6)),
    ],
    [
      "strands unspent tokens",
      "spike",
      mutateServer(({ holders }) =>
        holders.forEach((each) => {
          each.held = 0;
        }),
      ),
    ],
    [
      "ignores an increase",
      "provisioned",
      withMutation(globalAdmissionControl, drop("rates-changed")),
    ],
    [
      "ignores token requests",
      "provisioned",
      withMutation(globalAdmissionControl, drop("ask-tokens")),
    ],
    [
      "never raises a peak",
      "on-demand",
      withMutation(globalAdmissionControl, ({ tables }) =>
        Object.assign(tables.get("orders")?.write.growth ?? {}, { higher: undefined }),
      ),
    ],
  ],
  "tables-throttle-only-without-tokens": [
    ["charges a write twice", "provisioned", mutateRouter("done", (each) => (each.spent += 10))],
    ["refunds a served write", "provisioned", mutateRouter("done", (each) => (each.spent -= 10))],
    ["discards valid tokens", "spike", mutateRouter("put", (each) => (each.upTo = 0))],
    [
      "does not wait for burst capacity",
      "spike",
      mutateRouter("put", (each) => (each.saved = false)),
    ],
  ],
  "partitions-get-their-allocations": [
    ["ignores an increase", "static", withMutation(storageNode, drop("rates-changed"))],
    ["ignores a boost", "adaptive", withMutation(storageNode, drop("capacity-set"))],
    ["ignores replicated load", "static", withMutation(storageNode, drop("node-room"))],
    [
      "loses burst capacity",
      "adaptive",
      withMutation(storageNode, ({ admission }) => {
        for (const { write } of admission.partitions.values()) write.burst.level = 0;
      }),
    ],
  ],
  "adaptive-capacity-follows-demand": [
    ["never lowers a boost", "adaptive", withBug("boost-never-lowered")],
    [
      "never boosts",
      "adaptive",
      withMutation(controlPlane, (state) => {
        if (hasFleet(state)) state.capacity.reports.set = () => state.capacity.reports;
      }),
    ],
  ],
  "scaling-follows-consumption": [
    [
      "ignores the scale-in cooldown",
      "cooldown",
      withMutation(
        autoScaling,
        ({ tables }) => (tables.get("orders")!.loweredAt.write = undefined),
      ),
    ],
    ["never scales out", "scaling", withMutation(autoScaling, drop("consumed"))],
    [
      "counts consumption twice",
      "scaling",
      withMutation(autoScaling, ({ latestReports }) => latestReports.clear()),
    ],
  ],
};

for (const [check, list] of Object.entries(mutations)) {
  for (const [name, run, runMutated] of list) {
    test(`${check} fails if a role ${name}`, (t) => t.truthy(runMutated(runs[run]).broken[check]));
  }
}
