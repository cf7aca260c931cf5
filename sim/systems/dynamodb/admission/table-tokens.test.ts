import test from "ava";
import type { LocalTime } from "../../../kernel/time.ts";
import { configure } from "../config.ts";
import { forgetHolder, tableTokens, vend } from "./table-tokens.ts";
import { available } from "./token-bucket.ts";

const config = configure();
const second = (count: number): LocalTime => (count * 1_000_000) as LocalTime;
const quiet = { spent: 0, refused: 0, left: 0, peak: 0 };

test("an idle router holds a few tokens, so that its first request is not throttled", (t) => {
  const tokens = tableTokens(1_000, 10_000, 1_000, second(0));
  for (let time = 0; time <= 20; time += 2) {
    const { granted } = vend(tokens, "router-a", quiet, second(time), config);
    t.true(granted > 0, `after ${time} s`);
  }
});

test("routers that request tokens at the same time each get some", (t) => {
  const tokens = tableTokens(1_000, 4_000, 2_000, second(0));
  for (let router = 0; router < 10; router += 1) {
    t.true(vend(tokens, `router-${router}`, quiet, second(0), config).granted >= 1, `${router}`);
  }
});

test("many idle routers together hold at most a quarter of an interval's tokens", (t) => {
  const tokens = tableTokens(1_000, 10_000, 10_000, second(0));
  const routers = Array.from({ length: 90 }, (_, index) => `router-${index}`);
  for (const router of routers) vend(tokens, router, quiet, second(0), config);
  let held = 0;
  for (const router of routers) held += vend(tokens, router, quiet, second(2), config).granted;
  t.true(held <= 1_000 * 2 * 0.25 + 1, `${held} held`);
});

test("a restarted router's old tokens count as spent, and its entry is freed", (t) => {
  const tokens = tableTokens(1_000, 2_000, 2_000, second(0));
  const { granted } = vend(tokens, "router-a 0", quiet, second(0), config);
  t.true(granted > 0);
  const left = available(tokens.bucket, second(0));
  forgetHolder(tokens, "router-a 0", second(0));
  t.is(available(tokens.bucket, second(0)), left);
  t.is(available(tokens.bucket, second(10)), 2_000);
});

test("one request does not inflate the demand estimate, however soon its router reports again", (t) => {
  const tokens = tableTokens(5, 1_500, 1_500, second(0));
  for (const time of [0, 2]) vend(tokens, "router-a", quiet, second(time), config);
  const soon = (second(2) + 1_000) as LocalTime;
  const waits = vend(tokens, "router-a", { ...quiet, wanted: 20 }, soon, config);
  t.like(waits, { granted: 20, saved: true });
  const after = { ...quiet, spent: 20, wanted: 1 };
  t.true(vend(tokens, "router-a", after, (soon + 1_000) as LocalTime, config).granted < 5);
  const { granted } = vend(tokens, "router-a", { ...quiet, spent: 20 }, second(4), config);
  t.is(granted, 10, "20 in the 2 s since, none before");
});
