import test from "ava";
import { testRule } from "../../properties/metrics/rule-table.test-helper.ts";
import { span } from "../../properties/outcome/cases.test-helper.ts";
import type { Animation, AnimationStep } from "../../properties/results/animation.ts";
import { createSampleStatus } from "../test/sample/sample-statuses.ts";
import { renderCluster } from "./cluster.ts";
import {
  animation,
  createInput,
  listCaptions,
  listMatches,
  message,
  type RecordedCase,
  role,
  roles,
  step,
} from "./recordings.test-helper.ts";

const render = (rest: Partial<Animation>) =>
  renderCluster(createInput([{ film: animation(rest) }]), false)?.markup;
const only = (rest: Partial<AnimationStep>) => ({ steps: [step(rest)] });
const cut = (from = 1, until = 9) => ({
  cuts: [{ ...span(from, until), groups: [["app", "n1"], ["n2"]] }],
});
const down = (name: string, from = 0) => ({
  statuses: [createSampleStatus(name, from, 9e6, "down", 0)],
});
const waiting = { requests: [], messages: [] };
const replicas = (count: number) => ({
  roles: Array.from({ length: count }, (_, index) => role(`n${index}`)),
  ...only(waiting),
});
const plain = "At 2.00 s: app writes.";
const caption = (rest: Partial<Animation>) => listCaptions(render(rest))[0];

testRule(
  "the caption has the key step's first sentence, unless the others say what is wrong",
  caption,
  [
    [{}, plain],
    [{ steps: [step({ isKey: true }), step({ text: "Later." })] }, plain],
    [only({ at: 2.5e6 }), "At 2.50 s: app writes."],
    [only({ ...waiting, at: 2.5e6 }), plain],
    [only({ isWrong: true }), `${plain} It waits.`],
    [{ about: "fail-over" }, `${plain} It waits.`],
    [{ about: "fail-over", ...only({ requests: [] }) }, plain],
    [replicas(0), undefined],
    [{ ...replicas(9), roles: [...replicas(9).roles, role("app", "client")] }, plain],
    [replicas(10), undefined],
  ],
);

testRule("a request's caption counts the nodes that could not take part", caption, [
  [down("n3"), "At 2.00 s: With 1 of these 3 replicas down, app writes."],
  [{ ...down("n3"), ...cut() }, /With 2 of these 3 replicas unreachable/],
  [cut(3, 9), /With 1 of these 3/],
  [cut(1, 2), plain],
  [cut(4, 9), plain],
  [
    { cuts: [{ ...span(1, 9), groups: [["n1"], ["n2", "n3"]] }, ...cut().cuts] },
    /With 1 of these 3/,
  ],
  [
    { ...down("n3"), roles: [...roles, { ...role("n4"), label: "arbiter" }] },
    /With 1 of these 4 nodes down/,
  ],
  [{ ...down("n1"), roles: roles.slice(0, 4) }, plain],
  [{ ...down("n3"), ...only({ text: "n1 leads." }) }, "At 2.00 s: n1 leads."],
]);

const later = (rest: Partial<AnimationStep>) => ({
  film: animation(),
  films: {
    outage: animation({ ...cut(), steps: [step({ text: "Divided.", ...rest }), step(waiting)] }),
  },
});
const violation = { film: animation({ about: "violation" }) };

testRule(
  "the picture comes from the first suitable case, and can prefer a request between sides",
  (cases: RecordedCase[], showsSides: boolean) =>
    listCaptions(renderCluster(createInput(cases), showsSides)?.markup)[0],
  [
    [[violation, { film: animation() }], false, "B, at 2.00 s: app writes."],
    [[{ ...violation, sketch: { result: { verdict: "broken" } } }], false, plain],
    [[later({})], false, plain],
    [[later({})], true, /Divided/],
    [[later({ messages: [] })], true, plain],
    [[later({ requests: [] })], true, plain],
  ],
);

testRule(
  "the alternative text has the state at the end of a step, or at the start of a wait",
  (rest: Partial<AnimationStep>) =>
    listMatches(render({ ...down("n2", 2.5e6), ...only(rest) }), /aria-label="(.*?)"/g)[0],
  [
    [{}, "n1 in zone a: replica. n2 in zone a: replica, down. n3 in zone a: replica."],
    [waiting, /n2 in zone a: replica\./],
  ],
);
const copies = [
  { at: 0, role: "n1", text: "v1" },
  { at: 2e6, role: "n1", text: "v2" },
  { at: 2.5e6, role: "n1", text: "v3" },
];

testRule(
  "values are drawn for requests and wrong states, and as they were when an update was sent",
  (rest: Partial<AnimationStep>) => listMatches(render({ copies, ...only(rest) }), />(v\d)</g),
  [
    [{}, ["v3"]],
    [{ requests: [] }, []],
    [{ requests: [], isWrong: true }, ["v3"]],
    [{ requests: [], propagatedWrite: 0 }, ["v2"]],
  ],
);
test("routers and idle clients are left out, and an update has only its last message", (t) => {
  const direct = render({});
  t.regex(direct!, /film-arrow/);
  t.notRegex(direct!, /router|idle/);
  t.is(render(only({ messages: [message("app", "router"), message("router", "n1")] })), direct);
  t.notRegex(
    render(only({ messages: [message("app", "router"), message("router", "app")] }))!,
    /film-arrow/,
  );
  t.is(
    render(
      only({
        propagatedWrite: 0,
        messages: [message("n3", "n2"), message("n2", "n1"), message("app", "n1")],
      }),
    ),
    direct,
  );
});
