import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import type { Call } from "../../../sim/client/call.ts";
import type { ScriptedRequest } from "../../../sim/client/request-log/written-log.ts";
import { scriptedWorkload } from "../../../sim/client/workload/scripted-workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

/** Client indexes. The writer is in zone a and the remover is in zone b. */
const writer = 0;
const remover = 1;

/**
 * For each of 20 keys, the writer stores a value and the remover reads it. During the network
 * partition, the writer overwrites the value and the remover then deletes the key. After the
 * network heals, the remover reads the key again.
 */
const requests = Array.from({ length: 20 }, (_, index): readonly ScriptedRequest[] => {
  const key = `session-${index + 1}`;
  const write = { key, condition: undefined, bytes: 100 } as const;
  const read: Call = { kind: "get", key, consistency: "strong", bytes: 10 };
  const at = (second: number) => seconds(second) + ms(20) * index;
  return [
    { at: at(1), client: writer, call: { kind: "put", ...write } },
    { at: at(2), client: remover, call: read },
    { at: at(5), client: writer, call: { kind: "put", ...write } },
    { at: at(6), client: remover, call: { kind: "delete", ...write } },
    { at: at(12), client: remover, call: read },
  ];
}).flat();

/**
 * A delete is an ordinary version that supersedes only the versions its client has seen. A value
 * written on the other side of the network partition survives it.
 */
export default scenario({
  name: "dynamo-resurrected-key",
  topic: "consistency",
  question:
    "Does a deleted key come back if it was written on the other side of a network partition?",
  answer: {
    outcome: [
      about("Dynamo, siblings are kept", ({ loss }) => `${loss()} when Dynamo keeps siblings`),
      about("Dynamo, last writer wins", ({ loss }) => `${loss()} when the last writer wins`),
    ],
    result: [],
    cause: [
      about(
        "Dynamo, siblings are kept",
        "With siblings, a delete supersedes only the versions that its client has seen.",
      ),
      about(
        "Dynamo, last writer wins",
        "When the last writer won, the keys stayed deleted, because each delete was the later write.",
      ),
      about("dynamodb", "DynamoDB accepts writes only on the majority side."),
    ],
  },
  source: "DeCandia et al., SOSP 2007, §4.4; basho/riak_kv #311 and #1813",
  claims: ["D2"],
  figures: { D2: ["acknowledged", "staleReads"] },
  lead: {
    picture: "versions",
    cases: ["Dynamo, siblings are kept", "dynamodb"],
    metrics: ["writesServed", "lost"],
    labels: {
      dynamodb: "DynamoDB",
      lost: "deleted keys that came back",
    },
  },

  topology: threeZones({ machines: 2, clients: [1, 1, 0] }),
  workload: scriptedWorkload(requests),
  faults: [networkPartition({ groups: [["a"], ["b", "c"]], from: seconds(4), until: seconds(9) })],
  duration: seconds(13),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "Dynamo, siblings are kept",
      system: dynamo(),
      expect: [
        breaks(acknowledgedWritesSurvive, "a concurrent write survives the delete"),
        reached("hint-kept", 20),
      ],
    },
    {
      name: "Dynamo, last writer wins",
      system: dynamo({ conflictResolution: "last-writer-wins" }),
      expect: [holds(acknowledgedWritesSurvive), reached("hint-kept", 20)],
    },
    {
      system: dynamodb({ firstLeader: "b" }),
      expect: [holds(acknowledgedWritesSurvive)],
    },
  ],
});
