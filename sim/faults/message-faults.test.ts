import test from "ava";
import { ms, seconds, us } from "../kernel/time.ts";
import { crash } from "./crash.ts";
import { everyKind } from "./every-kind.test-helper.ts";
import { pause } from "./pause.ts";
import { runPingCluster, sent } from "./ping.test-helper.ts";
import { slowLink } from "./slow-link.ts";

const harmless = slowLink({ delay: us(100), jitter: us(0), from: ms(0), until: seconds(1) });

for (const usesTcp of [false, true]) {
  test(`every dropped or late ${usesTcp ? "segment" : "datagram"} names the fault that affected it [check]`, (t) => {
    for (const spec of everyKind) {
      const { messages } = runPingCluster([harmless, spec], { usesTcp, until: ms(800) });
      const names = messages
        .filter(({ fate, sentAt, now }) => fate === "dropped" || now - sentAt > ms(20))
        .map(({ fault }) => fault?.name);
      t.deepEqual([...new Set(names)], names.length > 0 ? [spec.kind] : [], spec.kind);
      t.false(messages.some(({ fault }) => fault?.from === 0));
    }
  });
}

test("after one of two overlapping faults ends, a message names the other", (t) => {
  for (const create of [crash, pause]) {
    const faults = [100, 200].map((from) =>
      create({ machine: "storage-a", from: ms(from), until: ms(from + 200) }),
    );
    const messages = sent(runPingCluster(faults), "storage-b", "storage-a");
    t.is<unknown, unknown>(messages.find(({ sentAt }) => sentAt > ms(350))!.fault!.from, ms(200));
    t.is(messages.at(-1)!.fault, undefined);
  }
});
