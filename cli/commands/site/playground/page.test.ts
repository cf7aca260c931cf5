import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { gzip } from "pako";
import { measureText } from "../../../../properties/metrics/measure-text.ts";
import { findAccessibilityViolations } from "../../../../reports/browser.test-helper.ts";
import { reportScript } from "../../../../reports/layout/page-scripts.generated.ts";
import leaderCrash from "../../../../scenarios/catalog/generated/leader-crash.generated.ts";
import { replaceFaults } from "../../../../scenarios/engine/overrides/fault-replacement.ts";
import { runScenario } from "../../../../scenarios/engine/run.ts";
import { networkPartition } from "../../../../sim/faults/cut.ts";
import { ms } from "../../../../sim/kernel/time.ts";
import { createTestCli } from "../../../commands.test-helper.ts";
import {
  buildPage,
  linkTo,
  openLab,
  readEditor,
  replayDownload,
  settle,
} from "./lab.test-helper.ts";

const smallFile = "systems: [dynamodb]\nworkload: {rate: 5/s}\nduration: 30s\n";

test.serial(
  "the command line replays clicked faults on every database [needs chromium]",
  async (t) => {
    const { page, click, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
    const seen = new Set([await getFingerprint()]);
    await click(3, "Crash storage-a");
    await click(6, "Heal storage-a");
    await click(8, "Pause storage-b");
    await click(9, "Heal storage-b");
    await click(10, "Isolate storage-c");
    await click(12, "Heal storage-c");
    await click(20, "Partition zone a");
    t.is(await page.locator(".lab-fault").count(), 4);
    for (const [database, level] of [
      ["dynamodb", "eventual"],
      ["dynamo", "1"],
      ["cassandra", "ONE"],
      ["mongodb", "local"],
      ["postgres", "eventual"],
    ] as const) {
      await page.selectOption("#lab-database", database);
      await page.selectOption("#lab-read-level", level);
      const fingerprint = await getFingerprint();
      t.is(await page.inputValue("#lab-read-level"), level);
      t.is(await replayDownload(t, page), fingerprint, database);
      seen.add(fingerprint);
    }
    t.is(seen.size, 6);

    // The animation must not replace the state in the URL.
    await page.selectOption("#lab-picture", "animation");
    const last = await getFingerprint();
    await page.click(".film-back");
    await page.reload();
    t.is(await getFingerprint(), last);
    t.is(await page.inputValue("#lab-time"), "20");
    await click(1, "Remove: zone a");
    t.is(await page.locator(".lab-fault").count(), 3);
    assertQuiet();
  },
);

test.serial(
  "the first run shows the link's seed and no empty results [needs chromium]",
  async (t) => {
    const slow = "systems: [dynamodb]\nworkload: {rate: 50/s}\nduration: 30min";
    const { page, getFingerprint } = await openLab(t, `${linkTo(slow)}&seed=42&v=3`);
    const results = page
      .getByText(/Select a time|Break or heal|same fingerprint/)
      .filter({ visible: true });
    await page.locator("#lab-busy").waitFor();
    t.is(await page.inputValue("#lab-seed"), "42");
    t.is(await results.count(), 0);
    await page.fill("#lab-text", smallFile);
    await page.press("#lab-text", "Control+Enter");
    await getFingerprint();
    t.is(await results.count(), 3);
  },
);

test.serial("a released link keeps its fingerprint [needs chromium]", async (t) => {
  const hash = "#scenario=leader-crash&seed=7&lease=1s&cuts=b%404.8";
  const { page, click, getFingerprint, assertQuiet } = await openLab(t, hash);
  const html = await buildPage();
  const compress = (text: string) => gzip(new TextEncoder().encode(text)).length;
  // The lab starts as soon as the part before the Terraform parser has loaded.
  t.true(compress(html.slice(0, html.indexOf("<!-- @cdktn/hcl2json"))) < 1_400_000);
  t.true(compress(html) < 3_460_000);
  const partition = networkPartition({
    groups: [["b"], ["a", "c"]],
    from: ms(4_800),
    until: ms(8_800),
  });
  const scenario = replaceFaults(leaderCrash, [...leaderCrash.faults, partition]);
  const oldClient = { "client.timeout": "1s", "client.maxConnections": "0" };
  const changes = { leaderLease: "1s", "topology.timerPhases": "fixed", ...oldClient };
  const options = { seed: 7, settings: changes, mode: "fast", record: false } as const;
  const { fingerprint } = runScenario(scenario, options).recording.result;
  t.is(await getFingerprint(), fingerprint);
  // The address now has the converted link.
  t.deepEqual(
    [...new URLSearchParams(new URL(page.url()).hash.slice(1)).keys()],
    ["file", "v", "time"],
  );
  await page.reload();
  t.is(await getFingerprint(), fingerprint);
  await click(6, "Heal zone b");
  t.not(await getFingerprint(), fingerprint);
  t.is(await replayDownload(t, page), await getFingerprint());
  assertQuiet();
});

test.serial(
  "edits, errors and canceled runs keep the text and the result [needs chromium]",
  async (t) => {
    const { page, click, follow, getFingerprint, assertQuiet } = await openLab(
      t,
      linkTo(smallFile),
    );
    const first = await getFingerprint();
    const invalid = `${smallFile}setings: {leaderLease: 1s} # mine\n`;
    await page.fill("#lab-text", invalid);
    await page.getByRole("button", { name: "Crash storage-a" }).click();
    t.regex((await settle(page))!, /^lab\.yaml:4:1: .*did you mean settings/);
    t.is(await readEditor(page), invalid);
    t.is(await page.textContent("#lab-fingerprint"), first);
    await page.fill("#lab-text", invalid.replace("setings", "settings"));
    await click(5, "Crash storage-a");
    t.regex(await readEditor(page), /# mine\nfaults:\n {2}- \{at: 5s, crash: storage-a-1\}/);

    // The second click cancels the run of the first, and both faults remain.
    await page.evaluate(`for (const name of ["Pause storage-b-1", "Isolate storage-c-1", "Isolate storage-c-1"])
    document.querySelector('[aria-label="' + name + '"]').click()`);
    const second = await getFingerprint();
    t.is(await page.locator(".lab-fault").count(), 3);

    const slow = "systems: [dynamodb]\nworkload: {rate: 50/s}\nduration: 30min";
    await page.fill("#lab-text", slow);
    await page.press("#lab-text", "Control+Enter");
    await page.click("#lab-cancel");
    t.regex((await settle(page))!, /canceled/);
    t.is(await page.textContent("#lab-fingerprint"), second);
    await page.click("#lab-run");
    await follow(linkTo(smallFile));
    t.is(await getFingerprint(), first);

    for (const [link, message] of [
      ["#sead=1", /unknown parameter "sead"/],
      ["#seed=x", /the seed is "x"/],
      ["#time=soon", /invalid time/],
      ["#tab=other", /unknown tab/],
      ["#lease=1s", /lease needs a scenario/],
      ["#file=%E0", /incomplete % escape/],
      ["#no-such-section", /unknown parameter "no-such-section"/],
      [linkTo(smallFile.replace("5/s", "50000/s")), /at most 100,000/],
    ] as const)
      t.regex((await follow(link))!, message);
    t.is(await page.textContent("#lab-fingerprint"), first);
    await page.fill("#lab-text", `${smallFile}# ${"x".repeat(16_000)}`);
    await page.click("#lab-share");
    t.regex((await settle(page))!, /at most 16,000 characters/);
    assertQuiet();
  },
);

test.serial(
  "the command line replays a run from the spread of 20 seeds [needs chromium]",
  async (t) => {
    const file = `${smallFile.replace("30s", "5s")}faults: [{at: 1s, crash: leader}]\n`;
    const { page, click, assertQuiet } = await openLab(t, linkTo(file));
    await page.click("#lab-seeds");
    await page.selectOption("#study-metric", "longestOutage", { timeout: 300_000 });
    t.is(
      await page.locator("[data-chart=distribution] :is(circle, .lower-bounds path)").count(),
      20,
    );
    await page.selectOption("#study-run", "13");
    const cli = createTestCli(t);
    writeFileSync(join(cli.directory, "lab.yaml"), file);
    const words = (await page.textContent("#study-replay"))!.split(" ").slice(2);
    const { cases } = JSON.parse((await cli.type(...words, "--json", "--no-report")).out);
    const outage = measureText({ value: cases[0].measures.longestOutage.value, unit: "ms" });
    t.is((await page.textContent("#study-run :checked"))!.split(" to ")[0], `seed 13: ${outage}`);
    t.deepEqual(await findAccessibilityViolations(page), []);
    t.regex(page.url(), /#file=[^&]*&v=4&time=[\d.]+$/, "the selected run is not part of the link");
    await click(4, "Partition zone a");
    t.is(await page.locator("#study").count(), 0, "an edit removes the outdated spread");
    await page.goBack();
    await page.pdf();
    assertQuiet();
  },
);

test.serial(
  "links of version 0.3.0 give the fingerprints of that version [needs chromium]",
  async (t) => {
    const link = `${linkTo(smallFile)}&seed=7`;
    const { page, follow, getFingerprint } = await openLab(t, link);
    const fingerprint = await getFingerprint();
    t.is(fingerprint, "868cf3efa2aeadba");
    t.regex(await readEditor(page), /placement: fixed.*timerPhases: fixed/s);
    t.is(await replayDownload(t, page), fingerprint);
    await follow(`${link}&v=3`);
    t.not(await getFingerprint(), fingerprint);
    await follow("#scenario=my-table&seed=7");
    t.is(await getFingerprint(), "a521329c5dabe0fb");
    await follow("#scenario=leader-crash&seed=7");
    await page.reload();
    t.is(await getFingerprint(), "01e6a42f823ee59a");
    await follow("#scenario=leader-crash&seed=7&v=3");
    await page.reload();
    t.not(await getFingerprint(), "01e6a42f823ee59a");
  },
);

test.serial(
  "a bug is announced, Back undoes an edit, and reports replay [needs chromium]",
  async (t) => {
    const file = `systems: [dynamodb]
workload: {rate: 100/s, writes: 50%, reads: strong, keys: 10}
faults: [{at: 1s, isolate: leader-zone, for: 3s}]
duration: 6s
settings: {bug: read-without-lease}
`;
    const { page, click, follow, getFingerprint, assertQuiet } = await openLab(t, linkTo(file));
    const cli = createTestCli(t).with({
      scenarios: new URL("../../../../scenarios/catalog/", import.meta.url),
    });
    const replayReport = async () => {
      const [download] = await Promise.all([
        page.waitForEvent("download", { timeout: 300_000 }),
        page.click("#lab-report"),
      ]);
      await download.saveAs(join(cli.directory, "report.html"));
      const report = readFileSync(join(cli.directory, "report.html"), "utf8");
      t.true(report.includes(`<script>${reportScript.text}</script>`));
      t.true(report.includes(/<style>.+?<\/style>/s.exec(await buildPage())![0]));
      const { out, err } = await cli.type("replay", "report.html");
      t.regex(out, /identical/, err);
      t.true(out.includes(await getFingerprint()), out);
    };
    const first = await getFingerprint();
    t.regex((await page.textContent("#lab-announcements"))!, /Deliberate bug: read-without-lease/);
    await replayReport();

    const url = page.url();
    await page.locator("#incidents [data-example]").first().click();
    t.true(await page.isVisible(".request-card"));
    t.is(page.url(), url);

    await page.click("#lab-next");
    const second = await getFingerprint();
    t.false(await page.isVisible(".request-card"));
    await page.fill("#lab-text", `${smallFile}# ${"too long for a link ".repeat(900)}`);
    await page.click("#lab-run");
    const third = await getFingerprint();
    t.is((await page.textContent("#lab-announcements"))!, "");
    await click(3, "Partition zone a");
    for (const expected of [third, second, first]) {
      await page.evaluate("new Promise((done) => { onpopstate = () => done(); history.back(); })");
      t.is(await getFingerprint(), expected);
    }
    t.is(await readEditor(page), file);

    await follow("#scenario=leader-crash&seed=7&lease=1s&cuts=b%404.8");
    await replayReport();
    writeFileSync(join(cli.directory, "bug.yaml"), file);
    for (const flags of [
      ["--seed", "7"],
      ["--seed", "7", "--quiet"],
      ["--seeds", "7..8", "--quiet", "--jobs", "1"],
    ]) {
      const { out } = await cli.type("run", "bug.yaml", "--no-report", ...flags);
      t.regex(out, /deliberate bug: read-without-lease/i);
    }
    assertQuiet();
  },
);

const hostile = "</scenario-editor></script><img id=injected src=x onerror=alert(1)>";

test.serial("text from a link stays text [needs chromium]", async (t) => {
  const { page, follow, assertQuiet } = await openLab(
    t,
    `#scenario=${encodeURIComponent(hostile)}`,
  );
  const error = (await settle(page))!;
  t.true(error.includes(hostile) && error.includes("starter scenario"));
  const file = smallFile.replace("dynamodb", `{system: dynamodb, label: "${hostile}"}`);
  t.is(await follow(linkTo(file)), "");
  t.true((await page.textContent("#lab-result"))!.includes(hostile));
  t.is(await page.locator("#injected").count(), 0);
  assertQuiet();
});

test.serial(
  "the lab works by keyboard and is accessible in each theme and size [needs chromium]",
  async (t) => {
    const { page, assertQuiet } = await openLab(t, "");
    await settle(page);
    await page.press("#lab-time", "ArrowRight");
    await page.getByRole("button", { name: "Crash storage-a" }).press("Enter");
    t.is(await settle(page), "");
    t.regex((await page.textContent(".lab-fault"))!, /storage-a-1 crashed from 10\.1/);
    t.is(await page.getAttribute(":focus", "aria-label"), "Heal storage-a-1");
    t.true((await page.locator("#lab-result #lead").boundingBox())!.y < 600);
    for (const [colorScheme, width] of [
      ["light", 1280],
      ["dark", 1280],
      ["light", 390],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 930 });
      t.deepEqual(await findAccessibilityViolations(page), []);
      t.is(await page.evaluate("document.documentElement.scrollWidth"), width);
    }
    await page.press("#tab-lab", "ArrowRight");
    await page.reload();
    t.is(await page.getAttribute("#tab-plan", "aria-selected"), "true");
    t.false(await page.isVisible("#panel-lab"));
    await page.press("#tab-plan", "Home");
    await settle(page);
    t.is(await page.locator(".lab-fault").count(), 1);
    assertQuiet();
  },
);

test.serial("opened and dropped files read as on the command line [needs chromium]", async (t) => {
  const { page, getFingerprint, assertQuiet } = await openLab(t, linkTo(smallFile));
  await settle(page);
  const open = async (name: string, buffer: Buffer) => {
    await page.setInputFiles("#lab-file", { name, mimeType: "text/plain", buffer });
    return settle(page);
  };
  const cli = createTestCli(t);
  for (const encoding of ["utf8", "utf16le"] as const) {
    const label = `Zürich ${encoding} ${hostile}`;
    const file = smallFile.replace("dynamodb", `{system: dynamo, label: "${label}"}`);
    const buffer = Buffer.from(`\ufeff${file.replaceAll("\n", "\r\n")}`, encoding);
    t.is(await open("mine.yaml", buffer), "");
    t.is(await readEditor(page), file);
    t.true((await page.textContent("#lab-result"))!.includes(label));
    writeFileSync(join(cli.directory, "mine.yaml"), buffer);
    const { out } = await cli.type("run", "mine.yaml", "--seed", "7", "--json", "--no-report");
    t.is(await getFingerprint(), JSON.parse(out).fingerprint);
  }
  t.regex(
    (await open("big.yaml", Buffer.alloc(2_000_000, "#")))!,
    /big\.yaml is too large.* 256 KB/,
  );
  t.regex((await open("big.yaml", Buffer.alloc(300_000, "#")))!, /too large.* 256 KB/);
  for (const encoding of ["latin1", "utf16le"] as const) {
    const buffer = Buffer.from(`# Zürich\n${smallFile}`, encoding);
    t.regex((await open("other.yaml", buffer))!, /other\.yaml: .*save it as UTF-8/);
  }
  t.regex((await open("mine.ts", Buffer.from("export {}")))!, /mine\.ts is code/);
  t.regex((await open("<b>.json", Buffer.from("[]")))!, /^<b>\.json is a list/);
  await page.evaluate(`{
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([${JSON.stringify(smallFile)}], "dropped.yaml"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true }));
  }`);
  t.is(await settle(page), "");
  t.is(await readEditor(page), smallFile);
  t.is(await page.locator("#injected").count(), 0);
  assertQuiet();
});
