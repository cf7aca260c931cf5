import test from "ava";
import { fleet } from "./fleet.ts";
import { dynamodb } from "./system.ts";

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 1 }));

const storageOf = (options: Parameters<typeof dynamodb>[0]) => {
  const { machines, placements } = dynamodb(options).deploy({ zones, clients: 1 });
  const isStorage = (name: string) => name.startsWith("storage-");
  return {
    machines: machines.filter(({ name }) => isStorage(name)).map(({ name, zone }) => [name, zone]),
    replicas: placements.map(({ address }) => address as string).filter(isStorage),
    all: machines.length,
  };
};

test("each zone with a machine gets a replica, and every zone gets a router", (t) => {
  const { machines, replicas, all } = storageOf({});
  t.deepEqual(machines, [
    ["storage-a", "a"],
    ["storage-b", "b"],
    ["storage-c", "c"],
  ]);
  t.deepEqual(replicas, ["storage-a", "storage-b", "storage-c"]);
  t.is(all, 6);
});

test("replicas can be assigned to zones by name, including several to one zone", (t) => {
  const { machines, replicas, all } = storageOf({ zones: ["b", "a", "b"] });
  t.deepEqual(machines, [
    ["storage-a", "a"],
    ["storage-b", "b"],
    ["storage-b-2", "b"],
  ]);
  t.deepEqual(replicas, ["storage-b", "storage-a", "storage-b-2"]);
  t.is(all, 6);
});

test("a limit is reported as unused only where it is not enforced", (t) => {
  const unused = (name: string) =>
    dynamodb().settings.find((setting) => setting.name === name)!.unused;
  t.regex(unused("partitionWriteLimit")!, /no limits/);
  t.is(unused("leaderLease"), undefined);
  const tables = [{ name: "t", capacity: { mode: "on-demand" as const } }];
  t.true(fleet({ tables }).settings.every((setting) => setting.unused === undefined));
});
