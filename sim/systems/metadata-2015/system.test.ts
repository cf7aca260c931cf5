import test from "ava";
import { hashRoutingKey } from "./request-router.ts";
import { metadata2015 } from "./system.ts";

const settingOf = (system: ReturnType<typeof metadata2015>, name: string) =>
  system.settings.find((setting) => setting.name === name)?.value;

test("settings and bugs can be given as text", (t) => {
  const system = metadata2015({ metadataCores: 24 }).with({
    membershipRequestTimeout: "8s",
    retryBackoff: "on",
    bug: "lease-from-receipt",
  });
  t.is(settingOf(system, "membershipRequestTimeout"), "8s");
  t.is(settingOf(system, "retryBackoff"), "on");
  t.is(settingOf(system, "metadataCores"), "24", "what was set before stays");
  t.is(settingOf(system, "bug"), "lease-from-receipt");
});

test("unknown names and invalid values are rejected with an explanation", (t) => {
  const system = metadata2015();
  t.throws(() => system.with({ membershipRequestTimeouts: "8s" }), {
    instanceOf: RangeError,
    message: 'unknown setting "membershipRequestTimeouts": did you mean membershipRequestTimeout?',
  });
  t.throws(() => system.with({ bug: "lease-from-reciept" }), {
    message: 'unknown bug "lease-from-reciept": did you mean lease-from-receipt?',
  });
  t.throws(() => system.with({ membershipRequestTimeout: "long" }), {
    message:
      'invalid value "long" for setting membershipRequestTimeout: expected a duration such as 2s, 150ms or 20us',
  });
});

test("each zone has its servers and a router, and the service has a machine that faults can name", (t) => {
  const zones = [
    { name: "a", machines: 2 },
    { name: "b", machines: 1 },
  ];
  const { machines, entry } = metadata2015().deploy({ zones, clients: 0 });
  t.deepEqual(
    machines.map(({ name, zone }) => `${name} in ${zone}`),
    [
      "metadata in a",
      "storage-a-01 in a",
      "storage-a-02 in a",
      "storage-b-01 in b",
      "router-a in a",
      "router-b in b",
    ],
  );
  t.deepEqual(entry, { a: "router-a", b: "router-b" });
});

test("keys are hashed with FNV-1a and spread evenly over servers", (t) => {
  // Published test vectors for the function.
  t.is(hashRoutingKey(""), 0x811c9dc5);
  t.is(hashRoutingKey("a"), 0xe40c292c);
  t.is(hashRoutingKey("foobar"), 0xbf9cf968);
  const counts = new Map<number, number>();
  for (let key = 0; key < 3_000; key += 1) {
    const server = hashRoutingKey(`key-${key}`) % 120;
    counts.set(server, (counts.get(server) ?? 0) + 1);
  }
  t.is(counts.size, 120);
  t.true(Math.max(...counts.values()) < 75, "25 keys each on average");
});
