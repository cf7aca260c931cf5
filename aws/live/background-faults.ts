/** Applies one run's background faults, which trigger TTL deletes, splits and stream anomalies. */

import { toMs } from "../../sim/kernel/time.ts";
import type { Response } from "../../sim/parts/requests/operation.ts";
import { counted } from "../../sim/parts/text/counted.ts";
import type { TableSpec } from "../../sim/systems/dynamodb/tables.ts";
import {
  type BackgroundEffect,
  describeBackgroundEffect,
  isBackgroundEffect,
} from "../calls/background-fault.ts";
import { type CallTarget, isCallFault, type ProgramFault } from "../calls/call-fault.ts";
import type { OpenRecord } from "../calls/call-interceptor.ts";
import { type Account, getTableKey } from "../operations/account.ts";
import type { ApiResponse } from "../operations/call.ts";
import type { PartialResults } from "../operations/context.ts";
import type { Region, StreamRequest, StreamResponse } from "../operations/region.ts";
import type { RegionRequest } from "../operations/region-request.ts";
import type { ApiIterator } from "../operations/streams/iterator-text.ts";
import { BackgroundWork, type SplitTarget } from "./background-work.ts";
import type { OpenRegion } from "./open-region.ts";

type BackgroundFault = CallTarget & BackgroundEffect;
type Kind = BackgroundEffect["kind"];
type FaultOf<Name extends Kind> = Extract<BackgroundFault, { readonly kind: Name }>;
type ApiRegion = Region<RegionRequest>;
type Transaction = Extract<RegionRequest, { readonly kind: "transact-write" }>;

const ttlScanIntervalMs = 1_000;

/** Returns the table as it is created in a run with these faults. */
export const placeKeys = (spec: TableSpec, faults: readonly ProgramFault[]): TableSpec =>
  faults.some(({ kind }) => kind === "share-partition") ? { ...spec, partitions: 1 } : spec;

export class BackgroundFaults {
  private readonly faults: readonly BackgroundFault[];
  private readonly effective = new Set<BackgroundFault>();
  /** Empty pages belong to a position in a shard, so only `NextShardIterator` gets past them. */
  private readonly emptyPagesByPosition = new Map<string, FaultOf<"empty-pages">>();
  /** The issue time of the last expired iterator, by process and shard. */
  private readonly expiredUpTo = new Map<string, number>();
  private readonly region: OpenRegion;
  private readonly account: Account;
  private readonly work: BackgroundWork;
  private readonly wait: ApiRegion["wait"];
  private readonly clientClock: (() => number) | undefined;
  /** Whether the transaction with each token is reversed. Its retries must have the same order. */
  private readonly reversedByToken = new Map<string, boolean>();
  /** Notes to add to the next call of `process`, or to any next call if `process` is absent. */
  private notes: { readonly process?: string; readonly text: string }[] = [];
  private ttlFault: FaultOf<"delete-expired"> | undefined;
  private deletion: Promise<void> | undefined;

  /**
   * @param clientClock for a program with a clock of its own, returns the milliseconds that have
   * certainly passed on it. Items do not expire by the Region's clock alone, which runs ahead.
   */
  constructor(
    faults: readonly ProgramFault[],
    region: OpenRegion,
    account: Account,
    clientClock?: () => number,
  ) {
    this.faults = faults.filter(isCallFault).filter(isBackgroundEffect);
    for (const fault of this.faults)
      if (fault.kind === "share-partition") this.effective.add(fault);
    this.region = region;
    this.account = account;
    this.clientClock = clientClock;
    const [mainProcess] = region.processes.values();
    this.wait = region.createApiRegion(mainProcess!).wait;
    this.work = new BackgroundWork(region, this.wait);
  }

  get appliedFaults(): readonly BackgroundFault[] {
    return [...this.effective];
  }

  /** Runs a call through `execute`, against a view of the Region in which its faults apply. */
  async send(
    region: ApiRegion,
    record: OpenRecord,
    execute: (region: ApiRegion, listings: PartialResults) => Promise<ApiResponse>,
  ): Promise<ApiResponse> {
    if (this.listTtlTables().length > 0) record.background = ["ttl"];
    const deletion = this.startTtl(record);
    if (deletion !== undefined) await deletion;
    record.notes.push(...this.takeNotes(record.process));
    let preparation: Promise<void> | undefined;
    const send = async (request: RegionRequest): Promise<Response> => {
      const tables = this.listWrittenStreams(request);
      if (tables.length > 0 && !record.background?.includes("stream"))
        record.background = [...(record.background ?? []), "stream"];
      if (this.faults.length === 0) return region.send(request);
      preparation ??= this.closeShardsAndSplit(record, request);
      await preparation;
      return request.kind === "transact-write" && this.shouldReverse(record, request)
        ? restoreOrder(await region.send({ ...request, actions: request.actions.toReversed() }))
        : region.send(request);
    };
    const readStream = (request: StreamRequest) => this.readStream(region, record, request);
    const createTable = (spec: TableSpec) => region.createTable(placeKeys(spec, this.faults));
    const view = { ...region, send, readStream, createTable };
    const response = await execute(view, this.chooseListingOptions(record));
    // An item's deletion delay starts when a search first sees it, so search after each call.
    if (this.faults.some(({ kind }) => kind === "delete-expired")) this.findExpired(0);
    return response;
  }

  /** Returns the number of records for the event that will be the given call. */
  shortenEvent(target: CallTarget, size: number): number {
    const fault = this.listActiveFaults("short-event", target).find(
      (each) => each.maxRecords < size && !this.effective.has(each),
    );
    if (fault === undefined) return size;
    const text = `the event ended after ${fault.maxRecords} of ${size} waiting records`;
    this.notes.push({ process: target.process, text });
    this.effective.add(fault);
    return fault.maxRecords;
  }

  takeNotes(process: string): readonly string[] {
    const taken = this.notes.filter((note) => (note.process ?? process) === process);
    this.notes = this.notes.filter((note) => !taken.includes(note));
    return taken.map(({ text }) => text);
  }

  /** Lists the faults of this kind that are aimed at the call or at an earlier one of its process. */
  private listActiveFaults<Name extends Kind>(name: Name, target: CallTarget): FaultOf<Name>[] {
    return this.faults.filter(
      (each): each is FaultOf<Name> =>
        each.kind === name && each.process === target.process && each.call <= target.call,
    );
  }

  private findAimedAtCall<Name extends Kind>(
    name: Name,
    target: CallTarget,
  ): FaultOf<Name> | undefined {
    return this.listActiveFaults(name, target).find(({ call }) => call === target.call);
  }

  private report(fault: BackgroundFault, record: OpenRecord, text?: string): void {
    this.effective.add(fault);
    record.notes.push(text ?? describeBackgroundEffect(fault));
  }

  private async closeShardsAndSplit(record: OpenRecord, request: RegionRequest): Promise<void> {
    const closeFault = this.findAimedAtCall("close-shards", record);
    if (closeFault !== undefined) {
      const tables = [...this.account.tables.values()].filter(({ stream }) => stream?.isOn);
      const counts = await Promise.all(
        tables.map((table) => this.work.closeShards(getTableKey(table))),
      );
      if (counts.some((count) => count > 0)) this.report(closeFault, record);
    }
    const splitFault = this.findAimedAtCall("split-partition", record);
    const target = toSplitTarget(request);
    if (splitFault !== undefined && (await this.work.splitPartition(target)))
      this.report(splitFault, record, `a partition of ${target.table} split before the call`);
  }

  private listWrittenStreams(request: RegionRequest): readonly string[] {
    const writes = request.kind === "change-document" ? [request] : [];
    return (request.kind === "transact-write" ? request.actions : writes)
      .map(({ table = "" }) => table)
      .filter((table) => this.account.tables.get(table)?.stream?.isOn);
  }

  private shouldReverse(record: OpenRecord, request: Transaction): boolean {
    const { token } = request;
    const earlier = token === undefined ? undefined : this.reversedByToken.get(token);
    if (earlier !== undefined) return earlier;
    const hasRecords = this.listWrittenStreams(request).length > 1;
    const [fault] = hasRecords ? this.listActiveFaults("reorder-records", record) : [];
    if (token !== undefined) this.reversedByToken.set(token, fault !== undefined);
    if (fault !== undefined)
      this.report(
        fault,
        record,
        "the stream records of the transaction were written in reverse order",
      );
    return fault !== undefined;
  }

  private async readStream(
    region: ApiRegion,
    record: OpenRecord,
    request: StreamRequest,
  ): Promise<StreamResponse | undefined> {
    if (request.kind !== "get-records") return region.readStream(request);
    const { shard, after, emptyPages = 0 }: ApiIterator = request.iterator;
    if (this.isExpired(record, request.iterator))
      return { kind: "stream-refused", shard, reason: "expired-iterator" };
    const page = await region.readStream(request);
    if (page?.kind !== "stream-records" || page.records.length === 0) return page;
    const position = `${shard} ${after}`;
    // A later fault replaces an earlier one, so that they do not pile up while the stream is idle.
    const latest = this.listActiveFaults("empty-pages", record).at(-1);
    const unused = latest && !this.effective.has(latest) ? latest : undefined;
    const fault = this.emptyPagesByPosition.get(position) ?? unused;
    if (fault === undefined || emptyPages >= fault.count) return page;
    this.emptyPagesByPosition.set(position, fault);
    this.report(fault, record, "the page was empty, although the shard had more records");
    const next: ApiIterator = {
      ...(page.next ?? request.iterator),
      after,
      emptyPages: emptyPages + 1,
    };
    return { ...page, records: [], came: [], next };
  }

  /** An expired iterator stays expired, as do the process's earlier iterators of that shard. */
  private isExpired(record: OpenRecord, { shard, issued }: ApiIterator): boolean {
    const reader = `${record.process} ${shard}`;
    const fault = this.listActiveFaults("expire-iterator", record).find(
      (each) => !this.effective.has(each),
    );
    if (fault !== undefined) {
      this.expiredUpTo.set(reader, issued);
      this.report(fault, record);
    }
    return issued <= (this.expiredUpTo.get(reader) ?? Number.NEGATIVE_INFINITY);
  }

  private chooseListingOptions(record: OpenRecord): PartialResults {
    const listsShards = record.operation === "DescribeStream";
    if (!listsShards && record.operation !== "ListStreams") return {};
    const [shortListingFault] = this.listActiveFaults("short-listings", record);
    const [reorderFault] = listsShards ? this.listActiveFaults("reorder-shards", record) : [];
    if (shortListingFault !== undefined)
      this.report(shortListingFault, record, "the page was limited to one entry");
    else if (reorderFault !== undefined)
      this.report(reorderFault, record, "the shards were in reverse order");
    return shortListingFault === undefined
      ? { reversesShards: reorderFault !== undefined }
      : { maxListed: 1 };
  }

  private listTtlTables(): readonly string[] {
    const tables = [...this.account.tables.values()];
    return tables.filter(({ expiry }) => expiry?.isOn).map(getTableKey);
  }

  /** Returns a promise if items have to be deleted before the call. */
  private startTtl(record: OpenRecord): Promise<void> | undefined {
    const [fault] = this.listActiveFaults("delete-expired", record);
    if (fault !== undefined && this.ttlFault === undefined) {
      this.ttlFault = fault;
      // If the program has its own clock, time advances only before a call, so no polling is
      // needed.
      if (this.clientClock === undefined) void this.deleteExpiredForever();
    }
    return this.deleteExpired();
  }

  private async deleteExpiredForever(): Promise<void> {
    for (;;) await this.wait(ttlScanIntervalMs).then(() => this.deleteExpired());
  }

  private findExpired(afterMs: number) {
    const now = this.clientClock?.() ?? toMs(this.region.simulation.now);
    return this.listTtlTables().flatMap((table) => {
      const remove = this.work.findExpired(table, now, afterMs);
      return remove === undefined ? [] : [{ table, remove }];
    });
  }

  private deleteExpired(): Promise<void> | undefined {
    const { ttlFault: fault, deletion } = this;
    if (fault === undefined || deletion !== undefined) return deletion;
    const deletions = this.findExpired(fault.afterMs).map(async ({ table, remove }) => {
      const count = await remove();
      if (count === 0) return;
      this.effective.add(fault);
      const text = `before the call, TTL deleted ${counted(count, "expired item")} of ${table}`;
      this.notes.push({ text });
    });
    if (deletions.length === 0) return undefined;
    this.deletion = Promise.all(deletions).then(() => {
      this.deletion = undefined;
    });
    return this.deletion;
  }
}

function toSplitTarget(request: RegionRequest): SplitTarget {
  if (request.kind === "query" || request.kind === "scan") return { table: request.table ?? "" };
  const [item] =
    request.kind === "transact-write"
      ? request.actions
      : request.kind === "transact-get"
        ? request.items
        : [request];
  return { table: item!.table ?? "", item: item! };
}

/** Puts the results of a reversed transaction back in the order of the request. */
function restoreOrder(response: Response): Response {
  if (response.kind === "failed") return response;
  if (response.kind === "done")
    return { ...response, ...(response.parts && { parts: response.parts.toReversed() }) };
  const { reasons, details } = response;
  return {
    ...response,
    ...(reasons && { reasons: reasons.toReversed() }),
    ...(details && { details: details.toReversed() }),
  };
}
