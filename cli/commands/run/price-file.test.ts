import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { Bills } from "../../../properties/results/bills.ts";
import { createTestCli } from "../../commands.test-helper.ts";

/** Prices for Frankfurt. Some are strings, as in AWS's price lists. */
const frankfurt = {
  region: "eu-central-1",
  date: "2026-12-01",
  "on-demand-write-unit": "0.0000007625000000",
  "on-demand-read-unit": 0.0000001525,
  "provisioned-write-unit-hour": 0.000793,
  "provisioned-read-unit-hour": 0.0001586,
  "storage-gigabyte-month": 0.306,
  "streams-read": 0.000000244,
};

const words = ["run", "all-well", "--seed", "7", "--no-report"] as const;

test("the bill uses the prices from a price file", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "prices.json"), JSON.stringify(frankfurt));
  const billOf = async (...flags: readonly string[]): Promise<Bills> =>
    (JSON.parse((await type(...words, "--json", ...flags)).out) as { bill: Bills }).bill;
  const [usual, there] = [await billOf("--bill"), await billOf("--prices", "prices.json")];
  t.is(usual.region, "us-east-1");
  t.like(there, { region: "eu-central-1", pricesFrom: "2026-12-01", pricesTo: "2026-12-01" });
  const [one, other] = [usual.cases[0]!, there.cases[0]!];
  t.true(one.month.onDemand > 0);
  // Every Frankfurt price is 1.22 times the default.
  t.true(Math.abs(other.month.onDemand / one.month.onDemand - 1.22) < 1e-6);
  t.true(Math.abs(other.month.provisioned / one.month.provisioned - 1.22) < 1e-6);
});

const { region: _, ...nowhere } = frankfurt;
const { "streams-read": _reads, "storage-gigabyte-month": _storage, ...lacking } = frankfurt;

for (const [what, content, sentence] of [
  [
    "no Region",
    nowhere,
    'prices.json has no "region": expected the Region that the prices apply to, such as eu-west-1',
  ],
  [
    "no date",
    { ...frankfurt, date: "lately" },
    'prices.json has no valid "date": expected the date of the prices, such as 2026-12-01',
  ],
  [
    "a name that does not exist",
    { ...frankfurt, "on-demand-write-units": 1 },
    'prices.json has an unknown price "on-demand-write-units": did you mean on-demand-write-unit?',
  ],
  [
    "prices that are missing",
    lacking,
    "prices.json is missing required prices: storage-gigabyte-month and streams-read",
  ],
  [
    "the price of a million",
    { ...frankfurt, "on-demand-write-unit": 0.7625 },
    "implausible price 0.7625 $ for on-demand-write-unit in prices.json: expected the price of a single unit, which is about 0.000000625 $ in us-east-1",
  ],
  [
    "no number",
    { ...frankfurt, "on-demand-read-unit": "cheap" },
    'invalid price "cheap" for on-demand-read-unit in prices.json: expected dollars per unit, which is about 0.000000125 $ in us-east-1',
  ],
  [
    "a list",
    [1, 2],
    "prices.json is not a price file: expected a JSON object with keys such as on-demand-write-unit",
  ],
] as const) {
  test(`a price file with ${what} is rejected before anything runs`, async (t) => {
    const { directory, type } = createTestCli(t);
    writeFileSync(join(directory, "prices.json"), JSON.stringify(content));
    const { code, out, err } = await type(...words, "--prices", "prices.json");
    t.deepEqual([code, out, err], [254, "", `quorate: ${sentence}\n`]);
  });
}

test("the error for a missing price file names the file", async (t) => {
  const { code, err } = await createTestCli(t).type(...words, "--prices", "none.json");
  t.is(code, 254);
  t.is(err, "quorate: cannot read the price file none.json: no such file or directory\n");
});
