/**
 * A reference model that follows one server from a start to the next crash, and compares the
 * server's rows and responses with its log. It replays the log into its own rows. On a primary, a
 * commit stays invisible until the server acknowledges it. An "ask" message carries a request.
 * Every check returns a description of the problem, or undefined if there is none.
 */

import { recordAt } from "../../../sim/parts/replication/replicated-log.ts";
import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Done, Rejected, Response, Write } from "../../../sim/parts/requests/operation.ts";
import type { WalRecord } from "../../../sim/systems/relational/log.ts";
import type { SqlRequest } from "../../../sim/systems/relational/messages.ts";
import type { ServerState } from "../../../sim/systems/relational/state.ts";
import { isConditionMet } from "../../history-analysis/rules/condition.ts";
import {
  applyWrite,
  compareChanges,
  compareValue,
  findViolation,
  formatContent,
  type ItemContent,
  isSameContent,
} from "../../history-analysis/rules/expected-write.ts";
import type { ServerStep } from "./acknowledged.ts";
import { checkJobCommit, checkPage, listActions } from "./expected-results.ts";
import { ReferenceRows } from "./reference-rows.ts";
import { ReferenceTransaction } from "./reference-transaction.ts";

type State = Readonly<ServerState>;

export class ReferenceServer {
  private rows = new ReferenceRows();
  /** The last log record that was replayed or queued. */
  private lastRecord: WalRecord | undefined;
  private isPrimary = false;
  /** The pending requests by ID. `snapshot` counts the commits that were visible on arrival. */
  private readonly requests = new Map<
    number,
    { readonly request: SqlRequest; readonly snapshot: number }
  >();
  private readonly transactions = new Map<number, ReferenceTransaction>();
  /** A primary's commits that are logged but not yet visible, by request. */
  private readonly invisible = new Map<number, WalRecord>();
  private readonly committed = new Set<number>();
  private readonly keysToCompare = new Set<string>();

  check(serverStep: ServerStep, countCheck: () => void): string | undefined {
    const { event, effects, actor } = serverStep;
    const { state } = actor;
    this.followLog(serverStep);
    if (event?.kind === "message" && event.message.kind === "ask")
      this.noteRequest(event.message.request);
    const { engine, semiSyncWaitPoint } = state.setup.config;
    const isVisibleOnFlush = engine === "mysql" && semiSyncWaitPoint === "AFTER_COMMIT";
    if (isVisibleOnFlush && event?.kind === "persisted" && event.record.kind === "records") {
      const problem = findViolation(event.record.records, ({ request }) =>
        request === undefined ? undefined : this.makeCommitVisible(request, state),
      );
      if (problem !== undefined) return `committed incorrectly: ${problem}`;
    }
    for (const effect of effects) {
      if (effect.kind !== "send") continue;
      const { message } = effect;
      if (message.kind !== "done" && message.kind !== "rejected" && message.kind !== "failed")
        continue;
      countCheck();
      const problem = this.completeRequest(message, state);
      if (problem !== undefined) return problem;
    }
    return this.keysToCompare.size === 0 ? undefined : this.compareRows(state);
  }

  private completeRequest(response: Response, state: State): string | undefined {
    const request = this.requests.get(response.request)?.request;
    const transaction = this.findTransaction(request);
    const isStillOpen = response.kind === "done" || response.reason === "condition-failed";
    const lostLock = isStillOpen ? transaction?.checkLocksHeld() : undefined;
    const problem = lostLock ?? this.checkResponse(response, state);
    if (problem === undefined) return void this.requests.delete(response.request);
    const level = transaction ? ` at ${transaction.level}` : "";
    return `responded incorrectly to ${request?.kind ?? "job"} r${response.request}${level}: ${problem}`;
  }

  /** Replays the server's new log records, and starts over after a start, a demotion or a rewind. */
  private followLog({ actor: { state }, event, effects }: ServerStep): void {
    const { wal, primaryState, applied, database } = state;
    const isDemoted =
      this.isPrimary &&
      (primaryState === undefined ||
        effects.some((each) => each.kind === "mark" && each.name === "promoted"));
    const isRewound =
      this.lastRecord &&
      recordAt(wal.log, this.lastRecord.lsn)?.timeline !== this.lastRecord.timeline;
    if (event === undefined || isDemoted || isRewound) {
      this.rows = new ReferenceRows(state.isWitness ? [] : state.setup.initialRows);
      this.lastRecord = undefined;
      this.transactions.clear();
      this.invisible.clear();
      for (const key of database.rows.keys()) this.keysToCompare.add(key);
    }
    this.isPrimary = primaryState !== undefined;
    // On a primary, the records after `begins` are its own, and wait for their acknowledgment.
    const visibleUpTo = primaryState?.begins ?? Math.min(applied, wal.log.last);
    const end = this.isPrimary ? wal.log.last : visibleUpTo;
    for (let lsn = (this.lastRecord?.lsn ?? 0) + 1; lsn <= end; lsn += 1) {
      const record = recordAt(wal.log, lsn)!;
      this.lastRecord = record;
      for (const { key } of record.changes) this.keysToCompare.add(key);
      if (lsn <= visibleUpTo) this.rows.commit(record.changes);
      else if (record.request !== undefined) this.invisible.set(record.request, record);
    }
  }

  private noteRequest(request: SqlRequest): void {
    if (this.requests.has(request.request)) return;
    this.requests.set(request.request, { request, snapshot: this.rows.sequence });
    this.findTransaction(request)?.beginStatement();
  }

  private findTransaction(request: SqlRequest | undefined): ReferenceTransaction | undefined {
    return request !== undefined && "transaction" in request && request.transaction !== undefined
      ? this.transactions.get(request.transaction)
      : undefined;
  }

  private checkResponse(response: Response, state: State): string | undefined {
    const { request, snapshot } = this.requests.get(response.request) ?? {};
    if (response.kind === "failed") return undefined;
    if (response.kind === "rejected")
      return request && this.checkRejection(request, response, state);
    if (request === undefined) return this.makeCommitVisible(response.request, state);
    if (!state.hasAllData) return "the server has not yet recovered its data";
    if (!this.isPrimary && !("consistency" in request && request.consistency === "eventual"))
      return "the server is a standby";
    if (request.kind === "begin") {
      const { engine } = state.setup.config;
      this.transactions.set(
        request.request,
        new ReferenceTransaction(this.rows, engine, request.consistency),
      );
      return undefined;
    }
    const isInTransaction = "transaction" in request && request.transaction !== undefined;
    if (isInTransaction && request.kind !== "commit")
      return this.checkStatement(request, response, state);
    switch (request.kind) {
      case "get":
        return this.compareRead(itemName(request), response);
      case "transact-get":
        return findViolation(request.items.entries(), ([index, item]) =>
          this.compareRead(itemName(item), response.parts?.[index]),
        );
      case "query":
      case "scan":
        return checkPage(this.rows, request, response, snapshot!, state);
      default: {
        const isVisible =
          this.committed.has(request.request) && !this.invisible.has(request.request);
        if (isVisible) return undefined;
        const problem = this.commit(request, this.invisible.get(request.request));
        // A request without a single target item, such as a commit, has an empty key and returns no
        // value to compare.
        return (
          problem ??
          (request.key === "" ? undefined : this.compareRead(itemName(request), response))
        );
      }
    }
  }

  private compareRead(key: string, read: ItemContent | undefined): string | undefined {
    return compareValue(key, read?.value, this.rows.read(key).change);
  }

  private checkRejection(
    request: SqlRequest,
    { reason, reasons }: Rejected,
    { setup }: State,
  ): string | undefined {
    if (this.invisible.has(request.request)) return "it was rejected, but its commit is in the log";
    if ("transaction" in request && request.transaction !== undefined) {
      const { engine, rollbackOnTimeout } = setup.config;
      const isFatal =
        reason === "deadlock" ||
        reason === "serialization-failure" ||
        (reason === "lock-timeout" && (engine === "postgresql" || rollbackOnTimeout));
      if (isFatal) this.transactions.delete(request.transaction);
      return undefined;
    }
    if (reason !== "condition-failed" && !reasons?.includes("condition-failed")) return undefined;
    const isAllMet = listActions(request).every((each) =>
      isConditionMet(each.condition, this.rows.read(itemName(each)).change?.value),
    );
    return isAllMet ? "it reported a failed condition, but the condition was true" : undefined;
  }

  private checkStatement(
    request: SqlRequest,
    response: Done,
    { database }: State,
  ): string | undefined {
    const transaction = this.findTransaction(request);
    if (transaction === undefined) return "the transaction had already ended";
    if (request.kind !== "get") return transaction.checkWrite(request as Write, response);
    return transaction.checkRead(request, response, () =>
      [...database.transactions.values()].some(({ writes }) => {
        const write = writes.get(itemName(request));
        return write !== undefined && write.value === response.value;
      }),
    );
  }

  /** Makes the commit of a request or a scheduled job visible, if it has one that is not visible yet. */
  private makeCommitVisible(id: number, { setup: { jobs } }: State): string | undefined {
    const record = this.invisible.get(id);
    const request = this.requests.get(id)?.request;
    if (record === undefined) return undefined;
    if (request !== undefined) return this.commit(request, record);
    // A job's request ID is -(jobsRun * jobs.length + jobIndex), so the modulo gives the job's index.
    const job = jobs[-id % jobs.length];
    if (job === undefined) return "the request was executed twice";
    const problem = checkJobCommit(this.rows, job, record);
    for (const { key } of record.changes) this.keysToCompare.add(key);
    this.invisible.delete(id);
    this.rows.commit(record.changes);
    return problem;
  }

  private commit(request: SqlRequest, record: WalRecord | undefined): string | undefined {
    if (this.committed.has(request.request)) return "the request was executed twice";
    this.committed.add(request.request);
    this.invisible.delete(request.request);
    const transaction = this.findTransaction(request);
    const writes = transaction?.writes ?? new Map<string, ItemContent>();
    if (request.kind === "commit" && !this.transactions.delete(request.transaction))
      return "the transaction had already ended";
    for (const action of listActions(request)) {
      const key = itemName(action);
      const before = this.rows.read(key).change;
      if (!isConditionMet(action.condition, before?.value))
        return `the condition on ${key} was false`;
      if (action.kind !== "condition-check") writes.set(key, applyWrite(action, before));
    }
    const changes = record?.changes ?? [];
    const problem = transaction?.checkLocksHeld() ?? compareChanges(changes, writes);
    // A write outside a transaction can be part of a cycle only while some transaction is open.
    const isInGraph = transaction
      ? transaction.level === "serializable"
      : this.transactions.size > 0;
    const node = isInGraph
      ? { id: request.kind === "commit" ? request.transaction : request.request, successors: [] }
      : undefined;
    const cycle = node && this.rows.addDependencies(node, transaction?.reads ?? new Map(), changes);
    this.rows.commit(changes, node);
    for (const { key } of changes) this.keysToCompare.add(key);
    return problem ?? (cycle && `the transactions r${cycle.join(", r")} form a dependency cycle`);
  }

  private compareRows({ database }: State): string | undefined {
    const problem = findViolation(this.keysToCompare, (key) => {
      const [actual, expected] = [database.rows.get(key), this.rows.read(key).change];
      if (isSameContent(actual, expected)) return undefined;
      return `shows ${formatContent(actual)} for ${key}, but its visible commits give ${formatContent(expected)}`;
    });
    this.keysToCompare.clear();
    return problem;
  }
}
