/**
 * Recounts a run from its `history.jsonl`. It imports nothing from the product, so that the two
 * cannot share a defect. Where the history alone cannot decide, a count is a range.
 */

interface ItemKey {
  readonly key: string;
  readonly sort?: unknown;
}

interface Access {
  readonly kind: string;
  readonly key: string;
  readonly argument?: unknown;
  readonly result?: unknown;
  readonly bytes?: number;
}

export interface Attempt extends Access {
  /** The ID of the request's first attempt. */
  readonly request: number;
  readonly client: string;
  readonly phase: string;
  readonly tenant?: string;
  readonly invoked: number;
  readonly completed: number;
  /** The line numbers of the invocation and the response, which give the order of events. */
  readonly firstLine: number;
  readonly lastLine: number;
  readonly outcome: "ok" | "fail" | "info";
  readonly error?: string;
  readonly reasons?: readonly string[];
  readonly neededHealing?: true;
  readonly disposition?: string;
  readonly condition?: unknown;
  readonly version?: number;
  readonly units?: number;
  readonly siblings?: readonly unknown[];
  readonly parts?: readonly Access[];
  readonly range?: { index?: string; limit?: number; isPart?: true; startAfter?: string };
  readonly page?: { items: (ItemKey & { of?: ItemKey })[]; last?: string };
  readonly item?: ItemKey;
  /** For a read of `readBack`, the write that caused it. */
  readonly cause?: Attempt | undefined;
}

/** Returns the attempts of each case, in the order of their invocations. */
export function parseHistory(text: string): ReadonlyMap<string, readonly Attempt[]> {
  const cases = new Map<string, Map<number, Attempt>>();
  for (const [number, line] of text.split("\n").filter(Boolean).entries()) {
    const { case: name, type, time, f, value, request, retryOf, ...fields } = JSON.parse(line);
    const attempts = cases.get(name) ?? new Map<number, Attempt>();
    cases.set(name, attempts);
    attempts.set(
      request,
      type === "invoke"
        ? {
            ...fields,
            request: retryOf ?? request,
            kind: f,
            argument: value,
            invoked: time,
            firstLine: number,
            cause: attempts.get(fields.readsBack),
          }
        : {
            ...attempts.get(request),
            ...fields,
            outcome: type,
            result: value,
            completed: time,
            lastLine: number,
          },
    );
  }
  return new Map([...cases].map(([name, attempts]) => [name, [...attempts.values()]]));
}

export const precedes = (first: Attempt, second: Attempt) => first.lastLine < second.firstLine;

export function groupBy<Item>(items: readonly Item[], getKey: (item: Item) => unknown) {
  const groups = new Map<unknown, Item[]>();
  for (const item of items) {
    if (!groups.get(getKey(item))?.push(item)) groups.set(getKey(item), [item]);
  }
  return groups;
}

export const selectWorkload = (attempts: readonly Attempt[]) =>
  attempts.filter(({ phase }) => phase === "load");

export const listRequests = (attempts: readonly Attempt[]) => [
  ...groupBy(selectWorkload(attempts), ({ request }) => request).values(),
];

export const isWrite = ({ kind }: Access) => /^(put|update|delete|transact-write)$/.test(kind);

export const isServed = ({ outcome, error }: Attempt) =>
  outcome === "ok" || error === "condition-failed";

/** Throttling, a conflict or a validation error also shows that the database is up. */
export const showsAvailability = (attempt: Attempt) =>
  isServed(attempt) ||
  /throttled|conflict|canceled|aborted|in-progress|serialization|deadlock|lock-timeout|unsupported|invalid|too-large|index/.test(
    attempt.error ?? "",
  );

/** The name omits the table, so it is the same in every Region. */
const toName = (item: ItemKey) => `${item.key} ${item.sort}`;

const getItemName = ({ item, key }: Attempt) => toName(item ?? { key });

/** Lists the writes that may have taken effect, with a transaction's writes as separate entries. */
const listItemWrites = (attempts: readonly Attempt[]): Attempt[] =>
  attempts
    .filter(({ outcome }) => outcome !== "fail")
    .flatMap((attempt) => attempt.parts?.map((part) => ({ ...attempt, ...part })) ?? attempt)
    .filter(isWrite);

/** A read must reflect the writes acknowledged before it, or with `readBack` only up to its cause. */
const isDue = (write: Attempt, read: Attempt) =>
  write.outcome === "ok" && write.lastLine <= (read.cause?.lastLine ?? read.firstLine);

/**
 * A read is certainly stale if every write that explains its value ended before another began,
 * which is due. It may be stale unless its write is the newest.
 */
export function countStaleReads(attempts: readonly Attempt[], reads: readonly Attempt[]) {
  const writesByKey = groupBy(listItemWrites(attempts), getItemName);
  const counts = { min: 0, max: 0 };
  for (const read of reads) {
    const writes = (writesByKey.get(getItemName(read)) ?? []).filter((it) => !precedes(read, it));
    const earlier = writes.filter((it) => isDue(it, read));
    if (earlier.length === 0) continue;
    const values = read.siblings ?? [read.result];
    const sources = writes.filter(
      ({ kind, argument }) =>
        kind === "update" || values.includes(kind === "delete" ? null : argument),
    );
    // A retry with an idempotency token is acknowledged long after the first attempt wrote.
    const starts = new Map(writes.toReversed().map((it) => [it.request, it.firstLine]));
    const replaces = (later: Attempt, write: Attempt) =>
      write.outcome === "ok" && write.lastLine < starts.get(later.request)!;
    const latest = earlier.reduce((a, b) =>
      starts.get(b.request)! > starts.get(a.request)! ? b : a,
    );
    if (sources.every((source) => replaces(latest, source))) counts.min += 1;
    const [source] = sources;
    const isNewest =
      sources.length === 1 &&
      source!.kind === "put" &&
      earlier.every((write) => write === source || replaces(source!, write));
    if (!isNewest) counts.max += 1;
  }
  return counts;
}

/**
 * Counts the items whose final read certainly lacks an acknowledged write: its value is that of a
 * replaced write, or it is below the number of increments of a counter that was never reset.
 */
export function countItemsMissingWrites(attempts: readonly Attempt[], reads: readonly Attempt[]) {
  const writesByItem = groupBy(listItemWrites(attempts), getItemName);
  const incomplete = reads.filter((read) => {
    const writes = (writesByItem.get(getItemName(read)) ?? []).map(({ parts: _, ...it }) => it);
    const changes = writes.filter(({ completed }) => completed !== 0);
    if (!changes.length || changes.some((it) => it.kind !== "update" || it.argument !== 1))
      return countStaleReads(writes, [read]).min > 0;
    const due = changes.filter((it) => it.outcome === "ok" && precedes(it, read));
    const initial = Number(writes.find(({ completed }) => completed === 0)?.argument ?? 0);
    return (read.siblings ?? [read.result]).every((value) => Number(value) < initial + due.length);
  });
  return new Set(incomplete.map(getItemName)).size;
}

/**
 * Counts the index queries that certainly lack an acknowledged item. The history has no attributes,
 * so only items that were written once and that another query of the same key returned are counted.
 */
export function countQueriesMissingItems(attempts: readonly Attempt[]): number {
  const listItems = ({ page }: Attempt) => page!.items.map((item) => toName(item.of ?? item));
  const writesByItem = groupBy(listItemWrites(attempts), getItemName);
  const queries = selectWorkload(attempts).filter(
    ({ kind, page, range }) =>
      kind === "query" && page && !page.last && range?.index && !range.isPart && !range.startAfter,
  );
  return [...groupBy(queries, getItemName).values()].flatMap((sameKey) => {
    const members = [...new Set(sameKey.flatMap(listItems))];
    return sameKey.filter((query) => {
      const returned = new Set(listItems(query));
      return members.some((name) => {
        const [write, other] = writesByItem.get(name) ?? [];
        const isTested = write && write.lastLine === (query.cause ?? write).lastLine;
        return (
          isTested &&
          isDue(write, query) &&
          !other &&
          !returned.has(name) &&
          query.range!.limit === undefined
        );
      });
    });
  }).length;
}

/** Counts the queries of `readBack` that returned the item of their write, and so do not lack it. */
export const countQueriesWithOwnItem = (attempts: readonly Attempt[]): number =>
  attempts.filter(
    ({ cause, page }) =>
      cause && !cause.parts && page?.items.some((it) => toName(it.of ?? it) === getItemName(cause)),
  ).length;

/**
 * Counts the acknowledged writes that Cassandra may discard: those that began within `skew` µs after
 * another write to the item ended, and the increments of a deleted counter, which cannot be reused.
 */
export const countDiscardableWrites = (attempts: readonly Attempt[], skew: number): number =>
  [...groupBy(listItemWrites(attempts), getItemName).values()].flatMap((writes) => {
    const isDeleted = writes.some(({ kind }) => kind === "delete");
    const isClose = (write: Attempt) =>
      writes.some((it) => precedes(it, write) && write.invoked < it.completed + skew);
    return writes.filter(
      (it) => it.outcome === "ok" && (isClose(it) || (isDeleted && it.kind === "update")),
    );
  }).length;

/** True if two consecutive writes in a counter's log put the same value, so that one is lost. */
export const hasLostUpdate = (attempts: readonly Attempt[]): boolean =>
  [...groupBy(listItemWrites(attempts), ({ key }) => key).values()].some((writes) =>
    writes
      .filter(({ key, version }) => key.includes("counter-") && version)
      .sort((a, b) => a.version! - b.version!)
      .some(
        ({ kind, argument, version }, index, { [index - 1]: previous }) =>
          kind === "put" &&
          previous?.kind === "put" &&
          previous.argument === argument &&
          previous.version === version! - 1,
      ),
  );

/** Returns the longest period in which writes kept waiting, or failed at most 5 s apart, and none was served. */
export function findLongestStall(
  attempts: readonly Attempt[],
  loadEnds: number,
  selects = isWrite,
  provesOutage = (_waiting: readonly Attempt[]) => true,
) {
  const writes = selectWorkload(attempts).filter((it) => selects(it) && it.invoked < loadEnds);
  const responses = writes.filter(isServed).map(({ completed }) => completed);
  responses.sort((a, b) => a - b);
  const byNextResponse = groupBy(
    // An attempt without a response or an error belongs to a client that was stopped.
    writes.filter((it) => isServed(it) || (it.error !== undefined && !showsAvailability(it))),
    ({ invoked }) => Math.min(responses.find((time) => time > invoked) ?? loadEnds, loadEnds),
  );
  let longest = { from: 0, length: 0 };
  for (const [limit, waiting] of byNextResponse) {
    if (!provesOutage(waiting)) continue;
    let [from, until] = [0, Number.NEGATIVE_INFINITY];
    for (const write of waiting) {
      if (write.invoked - until > (isServed(write) ? 0 : 5e6)) from = write.invoked;
      until = Math.max(until, Math.min(write.completed, limit as number));
      if (until - from > longest.length) longest = { from, length: until - from };
    }
  }
  return longest;
}

export const isThrottled = (it: Attempt) =>
  !it.neededHealing && /throttl|ThroughputExc/i.test(`${it.error} ${it.reasons}`);

/** Like `countMinDemand`, but only while first attempts were throttled, as docs/metrics.md defines it. */
export function countMinThrottledDemand(attempts: readonly Attempt[], access: string, end: number) {
  const times = listRequests(attempts)
    .map(([first]) => first!)
    .filter((it) => isThrottled(it) && isWrite(it) === (access === "write") && it.invoked <= end)
    .map(({ invoked }) => invoked)
    .sort((one, other) => one - other);
  const gaps = times.slice(1).map((time, index) => time - times[index]!);
  const median = [...gaps].sort((one, other) => one - other)[gaps.length >> 1]!;
  let [units, length] = [0, 0];
  for (const [index, gap] of gaps.entries()) {
    if (gap === 0 || gap > Math.max(1e6, 20 * median)) continue;
    units += gap * countMinDemand(attempts, access, times[index]!, times[index + 1]!);
    length += gap;
  }
  return length === 0 ? Number.POSITIVE_INFINITY : units / length;
}

/** Returns a lower bound on the units per second that first attempts on items requested. */
export function countMinDemand(
  attempts: readonly Attempt[],
  access: string,
  from: number,
  until: number,
): number {
  let total = 0;
  for (const [first] of listRequests(attempts)) {
    const { invoked, range, parts, units, outcome } = first!;
    if (invoked < from || invoked >= until || range?.index) continue;
    if (isWrite(first!) !== (access === "write")) continue;
    const price = ({ bytes = 1 }: Access) => Math.ceil(bytes / 1_024);
    if (outcome === "ok" && units) total += units;
    else if (parts) total += parts.reduce((sum, part) => sum + 2 * price(part), 0);
    else total += access === "write" ? price(first!) : 0.5;
  }
  return (total * 1e6) / (until - from);
}
