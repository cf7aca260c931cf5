import test from "ava";
import { measureText, valueText } from "../../../properties/metrics/measure-text.ts";
import {
  countOf,
  countText,
  dollarText,
  instantText,
  lengthText,
  linkText,
  nameText,
  shareText,
} from "./number-text.ts";

const spaced = (text: string): string => text.replace(/[\u00a0]/g, " ");

test("integers have thousands separators", (t) => {
  t.deepEqual([0, 999, 1_000, 1_284_551].map(countText).map(spaced), [
    "0",
    "999",
    "1,000",
    "1,284,551",
  ]);
  t.is(spaced(countText(-1_200)), "−1,200");
});

test("a count agrees with its noun", (t) => {
  t.is(countOf(1, "read"), "1 read");
  t.is(countOf(2, "read"), "2 reads");
  t.is(countOf(2, "one is", "two are"), "2 two are");
});

test("durations use a suitable unit, with three significant digits unless they are integers", (t) => {
  const lengths = [0, 840, 1_000, 3_204, 12_600, 250_400, 2_602_318, 70_000_000, 750_000_000];
  t.deepEqual(lengths.map(lengthText).map(spaced), [
    "0 µs",
    "840 µs",
    "1 ms",
    "3.20 ms",
    "12.6 ms",
    "250 ms",
    "2.60 s",
    "70 s",
    "12.5 min",
  ]);
});

test("a time in a link is exact, and uses millisecond precision if that is enough", (t) => {
  t.is(linkText(12_480_000), "12.480");
  t.is(linkText(12_480_312), "12.480312");
  t.is(linkText(0), "0.000");
  t.is(spaced(instantText(12_480_312)), "12.480 s");
});

test("a fraction below 1 is never shown as 100 %, and one above 0 never as 0 %", (t) => {
  const shares = [1, 0.999_999, 0.997_31, 0.857_4, 0.29, 0.059_34, 0.000_01, 0];
  t.deepEqual(shares.map(shareText).map(spaced), [
    "100 %",
    "99.99 %",
    "99.73 %",
    "85.7 %",
    "29 %",
    "5.93 %",
    "< 0.01 %",
    "0 %",
  ]);
});

test("a share is rounded only once", (t) => {
  t.is(spaced(shareText(913 / 1_307)), "69.9 %");
});

test("a metric is formatted with its unit", (t) => {
  const text = (value: number, unit: string): string => spaced(measureText({ value, unit }));
  t.is(text(2_602.318, "ms"), "2.60 s");
  t.is(text(2_602_318, "µs"), "2.60 s");
  t.is(text(10, "s"), "10 s");
  t.is(text(14_312, "count"), "14,312");
  t.is(text(0.5, "share"), "50 %");
  t.is(text(498.5, "1/s"), "499 /s");
  t.is(text(11.62, "messages"), "11.6 messages");
  t.is(text(1, "shards"), "1 shard");
  t.is(text(Number.NaN, "ms"), "none");
});

test("money is shown in dollars and cents, or with three significant digits below one dollar", (t) => {
  const dollars = [0, 0.000_000_625, 0.000_248_75, 0.125, 0.25, 0.999, 1_204.5];
  t.deepEqual(dollars.map(dollarText), [
    "$0",
    "$0.000000625",
    "$0.000249",
    "$0.125",
    "$0.25",
    "$1.00",
    "$1,204.50",
  ]);
  t.is(measureText({ value: 248.75, unit: "µ$" }), "$0.000249");
});

test("a unit that is part of the name is not repeated", (t) => {
  t.is(spaced(valueText("cancelledShare", { value: 0.165, unit: "share" })), "16.5 %");
  t.is(valueText("ninesPerMonth", { value: 6.24, unit: "nines" }), "6.24");
  t.is(spaced(valueText("hopsPerRequest", { value: 2.6, unit: "messages" })), "2.60 messages");
});

test("metric names are formatted as words", (t) => {
  t.is(nameText("writeLatencyP50"), "write latency p50");
  t.is(nameText("longest-outage"), "longest outage");
  t.is(nameText("eu.readLatencyP50"), "eu: read latency p50");
});
