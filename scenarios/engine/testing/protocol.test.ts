import test from "ava";
import { messagesConserved } from "../../../properties/checks/invariants/messages-conserved.ts";
import { createTestRole } from "../../../sim/kernel/sketch.test-helper.ts";
import type { Deployment } from "../../../sim/kernel/system.ts";
import { choice } from "../../../sim/parts/settings/setting.ts";
import leaderCrash from "../../catalog/generated/leader-crash.generated.ts";
import { buildNetworkSpec } from "../runner/prepare/network-spec.ts";
import { protocol, statusOf } from "./protocol.ts";
import { toAddress } from "./validate-declarations.ts";

test("an address is its name, which must be a string", (t) => {
  t.is<string, string>(toAddress("node-a"), "node-a");
  for (const name of ["", undefined, 1])
    t.throws(() => toAddress(name as string), { message: /^invalid address .*"node-a"$/ });
});

test("a choice needs words that include its default", (t) => {
  const definition = { default: "off", meaning: "", source: "" };
  for (const words of [["on"], undefined as never])
    t.throws(() => choice({ ...definition, words }), { message: /includes the default, "off"$/ });
});

test("a role that handles disconnects is rejected unless a transport is chosen", (t) => {
  const role = { ...createTestRole({ name: "node" }), onDisconnect() {} };
  const placements = [{ address: toAddress("a"), machine: "a", role, setup: {} }];
  const deployment: Deployment = { machines: [], placements, entry: {} };
  const { topology } = leaderCrash;
  for (const invalid of [deployment, { ...deployment, placements: [], hostable: [role] }]) {
    t.throws(() => buildNetworkSpec(topology, invalid), {
      instanceOf: RangeError,
      message: /^the role node defines onDisconnect, .* return connections: \{\} from deploy/,
    });
  }
  t.deepEqual(buildNetworkSpec(topology, { ...deployment, connections: {} }).connections, {});
  const select = (transport: "connections" | "datagrams") =>
    buildNetworkSpec({ ...topology, transport }, deployment).connections;
  t.deepEqual([select("connections"), select("datagrams")], [{}, undefined]);
});

test("statusOf describes only its own role, and a list describes several", (t) => {
  const [a, b, other] = [
    createTestRole<string>({}),
    createTestRole<number>({}),
    createTestRole({}),
  ];
  const { checks } = protocol({
    name: "two-roles",
    deploy: () => ({ machines: [], placements: [], entry: {} }),
    status: [
      statusOf(a, (text) => ({ text, state: "serving" })),
      statusOf(b, (term) => ({ text: term.toFixed(1), state: "standby" })),
    ],
  });
  const statuses = [checks.status!(a, "up"), checks.status!(b, 2), checks.status!(other, 2)];
  t.deepEqual(
    statuses.map((status) => status?.text),
    ["up", "2.0", undefined],
  );
  t.throws(() => statusOf(a, undefined as never), { message: /needs a role and a function/ });
});

test("a list of invariants in the wrong place is rejected", (t) => {
  const deploy = () => ({ machines: [], placements: [], entry: {} });
  const list = [messagesConserved];
  for (const checks of [list, { invariants: [list] }, { invariants: messagesConserved }]) {
    t.throws(() => protocol({ name: "store", deploy, checks: checks as never }), {
      message: /^checks.invariants must be a flat list of invariants/,
    });
  }
  t.deepEqual(
    protocol({ name: "store", deploy, checks: { invariants: list } }).checks.invariants,
    list,
  );
});
