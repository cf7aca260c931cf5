import test from "ava";
import { planCapacity } from "../../scenarios/capacity/plan/plan.ts";
import { findAccessibilityViolations, openBrowser, openPage } from "../browser.test-helper.ts";
import { findMax } from "../statistics/collections.ts";
import { renderPlan } from "./page.ts";
import { formatOffset, groupWindows } from "./windows.ts";

const command = "npx quorate plan";
const hostile = `<img src="x.png" onerror="alert(1)">${"Long".repeat(20)}`;

const renderWithoutScript: typeof renderPlan = (plan, options) =>
  renderPlan(plan, options).replace(/<script>.*?<\/script>/gs, "");

const createThrottledPlan = () =>
  planCapacity({
    table: { name: hostile },
    load: {
      wcu: "100",
      rcu: "100",
      rate: "300/s",
      writes: "0.5",
      length: "1h",
      function: "batch=1000",
    },
  });

test("a duration is not rounded to one unit", (t) => {
  t.is(formatOffset(90_060e6).replaceAll("\u00a0", " "), "1 d 1 h 1 min");
});

test("grouping the windows of a month keeps a one-minute peak", (t) => {
  const values = Array.from({ length: 43_200 }, (_, at) => (at === 43_199 ? 9 : 1));
  const intervals = groupWindows({ length: 43_200 * 60e6, window: 60e6 }, values.length, 500);
  t.true(intervals.length <= 500);
  t.is(findMax(intervals.at(-1)!.slice(values)), 9);
});

test("the page uses CloudWatch's names, and has no check mark beside throttling", (t) => {
  const plan = createThrottledPlan();
  const page = renderWithoutScript(plan, { command });
  for (const name of [
    "ConsumedWriteCapacityUnits",
    "ProvisionedReadCapacityUnits",
    ">WriteThrottleEvents<",
  ]) {
    t.true(page.includes(name), name);
  }
  t.deepEqual(
    [...page.matchAll(/<(?:section|details class="panel") id="([\w-]+)"/g)].map(([, id]) => id),
    ["capacity", "hot-keys", "stream", "bill", "alternatives", "assumptions"],
  );
  t.notRegex(page, /✔|●|NaN|undefined/);
  const tolerated = renderWithoutScript(plan, { command, targets: { maxThrottled: 1 } });
  t.regex(tolerated, /▲<\/span> Yes/);
  t.notRegex(tolerated, /✔|●/);
  const served = renderWithoutScript(planCapacity({ load: { rate: "10/s", length: "1min" } }), {
    command,
  });
  t.regex(served, /●<\/span> Yes/);
  t.notRegex(served, /Provisioned\w+CapacityUnits/);
});

test("a Yes with a warning says so in words, and has no question mark", (t) => {
  const plan = planCapacity({ load: { length: "1min" } });
  const page = renderWithoutScript(plan, { command, warnings: ["No traffic was given."] });
  t.regex(page, /▲<\/span> Yes, with caveats<.*No traffic was given/);
});

test("the page is accessible, makes no requests and shows user text as text [needs chromium]", async (t) => {
  const browser = await openBrowser(t);
  const alternatives = [{ what: hostile, flags: hostile, throttledShare: 0, monthlyCost: 1 }];
  const text = renderPlan(createThrottledPlan(), {
    command: hostile,
    alternatives,
    notes: [hostile],
  });
  const looks = [{ colorScheme: "dark" }, { viewport: { width: 390, height: 844 } }] as const;
  for (const look of looks) {
    const { page, errors, requests } = await openPage(t, browser, text, look);
    t.deepEqual(await findAccessibilityViolations(page), []);
    t.deepEqual({ errors, requests }, { errors: [], requests: [] });
    t.is(await page.locator("img").count(), 0);
    t.true((await page.locator("h1").textContent())?.includes(hostile));
    t.is(await page.evaluate("document.documentElement.scrollWidth - innerWidth"), 0);
    const edges = await page
      .locator("#bill td:visible, #alternatives td")
      .evaluateAll((all) => all.map((each) => each.getBoundingClientRect().right));
    t.true(
      Math.max(...edges) < page.viewportSize()!.width,
      "every cost is visible without scrolling",
    );
  }
});

test("the first chart shows the limit that the answer names", (t) => {
  const findFirstChart = (load: Record<string, string>) =>
    /<h3 class="sub">(\w+) .*?<b>(\w+)\.<\/b>/s
      .exec(renderPlan(planCapacity({ load: { ...load, length: "1min" } }), { command }))
      ?.slice(1);
  t.deepEqual(findFirstChart({ wcu: "500", rcu: "500" }), ["Table", "Writes"]);
  t.deepEqual(findFirstChart({ wcu: "500", rcu: "5" }), ["Table", "Reads"]);
});
