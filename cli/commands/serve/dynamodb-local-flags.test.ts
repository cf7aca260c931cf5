import test from "ava";
import { translateDynamoDbLocalFlags } from "./dynamodb-local-flags.ts";

const translate = (line: string): string => translateDynamoDbLocalFlags(line.split(" ")).join(" ");

test("DynamoDB Local's flags are translated and imply --lenient and --calm", (t) => {
  t.is(
    translate("-port 8001 -sharedDb -dbPath ./data"),
    "--lenient --calm --port 8001 --keep ./data",
  );
  t.is(translate("-inMemory -disableTelemetry"), "--lenient --calm");
  t.is(translate("-inMemory --faults none"), "--lenient --calm --faults none");
});

test("tables are kept in the working directory, unless a flag says otherwise", (t) => {
  t.is(translate("-sharedDb"), "--lenient --calm --keep .");
  t.is(translate("-sharedDb -inMemory"), "--lenient --calm");
  t.is(translate("-sharedDb --keep=data"), "--lenient --calm --keep=data");
});

test("a request for lag, faults or slow table changes is not overridden", (t) => {
  t.is(translate("-sharedDb --lag=2s"), "--lenient --keep . --lag=2s");
  t.is(translate("-port 1 --faults random"), "--lenient --keep . --port 1 --faults random");
  t.is(translate("-port 1 -delayTransientStatuses"), "--lenient --keep . --port 1");
  t.is(translate("--port 1 -h"), "--port 1 -h");
});

test("contradictory, misspelled and unsupported flags are rejected", (t) => {
  t.throws(() => translate("-inMemory -dbPath ."), { message: /cannot be used with -dbPath/ });
  t.throws(() => translate("-dbPath a --keep b"), { message: /use only one/ });
  t.throws(() => translate("--calm -delayTransientStatuses"), { message: /with --calm/ });
  t.throws(() => translate("-sharedDb --separate-regions"), { message: /choose one/ });
  t.throws(() => translate("-sharedDB"), { message: /did you mean.*-sharedDb/i });
  t.throws(() => translate("-cors *"), { message: /-cors is not supported/ });
});
