import { writtenWorkload } from "../../../properties/generators/workloads.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import type { Call } from "../../../sim/client/call.ts";
import type { WrittenRequest } from "../../../sim/client/request-log/written-log.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { dynamo } from "../../systems/dynamo.ts";
import { dynamodb } from "../../systems/dynamodb.ts";

/** Clients by their places: one in zone a, one in zone b. */
const writer = 0;
const remover = 1;

/** Of each key both have read the first value. One writes another, the other deletes the key later. */
const requests = Array.from({ length: 20 }, (_, index): readonly WrittenRequest[] => {
  const key = `session-${index + 1}`;
  const write = { key, condition: undefined, bytes: 100 } as const;
  const look: Call = { kind: "get", key, consistency: "strong", bytes: 10 };
  const at = (second: number) => seconds(second) + ms(20) * index;
  return [
    { at: at(1), client: writer, call: { kind: "put", ...write } },
    { at: at(2), client: remover, call: look },
    { at: at(5), client: writer, call: { kind: "put", ...write } },
    { at: at(6), client: remover, call: { kind: "delete", ...write } },
    { at: at(12), client: remover, call: look },
  ];
}).flat();

/**
 * A delete is a version like any other. It replaces what its client has seen; a value written on the other
 * side of the cut it has not seen, and that stays.
 */
export default scenario({
  name: "dynamo-resurrected-key",
  topic: "consistency",
  question: "A key is deleted on one side of a network cut, and written on the other: is it gone?",
  answer: ({ counted }) => [
    `Not in Dynamo, if versions stand side by side: ${counted("lost", "delete", "versions side by side")} come to nothing; DynamoDB takes one of the two alone.`,
    "A delete replaces what its client has seen, and not what was written on the other side.",
  ],
  source: "DeCandia et al., SOSP 2007, §4.4; basho/riak_kv #311 and #1813",
  claims: ["D2"],
  figures: { D2: ["acknowledged", "staleReads"] },

  topology: {
    zones: [
      { name: "a", machines: 2, clients: 1 },
      { name: "b", machines: 2, clients: 1 },
      { name: "c", machines: 2 },
    ],
    ...region,
  },
  workload: writtenWorkload(requests),
  faults: [cut({ groups: [["a"], ["b", "c"]], from: seconds(4), until: seconds(9) })],
  duration: seconds(13),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "versions side by side",
      system: dynamo(),
      expect: [
        breaks(acknowledgedWritesSurvive, "nobody is shown a delete beside a value"),
        reached("hint-kept", 20),
      ],
    },
    {
      name: "last writer wins",
      system: dynamo({ reconciliation: "last-writer-wins" }),
      expect: [holds(acknowledgedWritesSurvive), reached("hint-kept", 20)],
    },
    {
      system: dynamodb({ firstLeader: "b" }),
      expect: [holds(acknowledgedWritesSurvive)],
    },
  ],
});
