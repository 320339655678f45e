/**
 * Finds updates that two holders of one lease lost to each other. It applies the rule of fencing
 * tokens to the traffic: the grants of a lease are numbered, and a write has the number of the last
 * grant to its node.
 *
 * A write overwrites another if it has effect, assigns a column without reading it, and follows a
 * write of another grant to the same row that came after its own holder's read. A conditional write
 * that finds the row changed has no effect, so it is never reported.
 */
import type { Overwrite } from '../../../core/model/effects.ts';
import { accessOf } from '../../../core/wire/access.ts';
import type { Exchange } from '../../../core/wire/exchange.ts';
import { valuesOf } from '../../../judge/stories/actions/wire/values.ts';
import { tokensOf } from './sightings.ts';
import { hasFoundNothing } from './table-use.ts';

interface Grant {
  readonly lease: string;
  readonly node: string;
  readonly atNs: number;
  /** The values in the lease's name, such as 3 in `lock:wallet:3`. */
  readonly values: readonly string[];
  /** When the holder first read each column, by `table.column`. */
  readonly reads: Map<string, number>;
  isReleased: boolean;
}

interface GuardedWrite {
  readonly grant: Grant;
  readonly exchange: Exchange;
  /** The table, with the value that the lease and the row have in common. */
  readonly row: string;
  /** `table.column`. */
  readonly columns: readonly string[];
}

/** Only these grants of each node and lease can have statements on their way. */
const grantsKept = 200;
/** A column is guarded if the calm step wrote it this often under a lease, and never without. */
const guardedWritesMin = 20;

export class LeaseWatch {
  isCalm = true;
  /** The recent grants, by node and then by each value in the lease's name. */
  readonly #grants = new Map<string, Grant[]>();
  /** How often each column was written under a lease, or -Infinity if once without. */
  readonly #guarded = new Map<string, number>();
  /** The writes of open transactions, by connection. */
  readonly #uncommitted = new Map<number, GuardedWrite[]>();
  readonly #lastWrites = new Map<string, GuardedWrite>();
  #found: Overwrite[] = [];

  noteCommand({ protocol, text, result, from, arrivedNs, isReplyLost }: Exchange): void {
    const isTaken = /^SET .* NX\b/is.test(text)
      ? result === 'OK'
      : /^SETNX /i.test(text) && result === '1';
    const mayRelease = /^(DEL|UNLINK|EVAL|EVALSHA) /i.test(text);
    if (!isTaken && !mayRelease) return;
    const [lease] = accessOf(protocol, text).writes;
    if (lease === undefined) return;
    const values = tokensOf('', lease).map(({ value }) => value);
    const grant = {
      lease,
      node: from,
      atNs: arrivedNs,
      values,
      reads: new Map(),
      isReleased: false,
    };
    for (const value of values) {
      const name = `${from} ${value}`;
      const grants = this.#grants.get(name) ?? [];
      const last = grants.findLast((each) => each.lease === lease);
      if (mayRelease && last) last.isReleased = true;
      if (isTaken && !isReplyLost) this.#grants.set(name, [...grants.slice(-grantsKept), grant]);
    }
  }

  noteStatement(exchange: Exchange): void {
    if (this.#grants.size === 0) return;
    const { protocol, text, connection, isError } = exchange;
    const access = accessOf(protocol, text);
    if (access.transaction === 'open') this.#uncommitted.set(connection, []);
    else if (access.transaction === 'closed') {
      const isCommitted = access.kind === 'commit' && !isError && exchange.result !== 'ROLLBACK';
      if (isCommitted)
        for (const write of this.#uncommitted.get(connection) ?? []) this.#commit(write);
      this.#uncommitted.delete(connection);
    } else if (isError || exchange.result === undefined || hasFoundNothing(exchange)) return;
    else if (access.kind === 'read') this.#noteRead(exchange, access.reads);
    else if (access.assigns) this.#noteUpdate(exchange, access.writes, access.assigns);
  }

  /** The overwrites since the last call. */
  take(): readonly Overwrite[] {
    const found = this.#found.filter(
      ({ column }) => this.#guarded.get(column)! >= guardedWritesMin,
    );
    this.#found = [];
    return found;
  }

  #noteRead(exchange: Exchange, tables: readonly string[]): void {
    const [grant] = this.#grantFor(exchange) ?? [];
    if (grant === undefined) return;
    for (const table of tables)
      for (const [column] of valuesOf(exchange).returned) {
        const name = `${table}.${column}`.toLowerCase();
        if (!grant.reads.has(name)) grant.reads.set(name, exchange.endedNs!);
      }
  }

  #noteUpdate(exchange: Exchange, tables: readonly string[], assigns: readonly string[]): void {
    const [grant, value] = this.#grantFor(exchange) ?? [];
    const columns = assigns
      .filter((column) => isBlind(exchange.text, column))
      .flatMap((column) => tables.map((table) => `${table}.${column}`.toLowerCase()));
    if (this.isCalm)
      for (const column of columns) {
        const isHeld = grant !== undefined && !grant.isReleased;
        this.#guarded.set(column, isHeld ? (this.#guarded.get(column) ?? 0) + 1 : -Infinity);
      }
    if (grant === undefined) return;
    const write = { grant, exchange, row: `${tables.join()} ${value}`, columns };
    const open = this.#uncommitted.get(exchange.connection);
    if (open) open.push(write);
    else this.#commit(write);
  }

  #commit(write: GuardedWrite): void {
    const { grant, row, columns, exchange } = write;
    const before = this.#lastWrites.get(row);
    this.#lastWrites.set(row, write);
    if (before === undefined || before.grant === grant || before.grant.lease !== grant.lease)
      return;
    const column = columns.find(
      (each) => before.columns.includes(each) && grant.reads.get(each)! < before.exchange.arrivedNs,
    );
    if (column === undefined) return;
    const writes = [before, write].map((each) => ({
      node: each.grant.node,
      numbers: numbersOf(each),
    }));
    this.#found.push({ lease: grant.lease, column, writes, atNs: exchange.arrivedNs });
  }

  /** The last grant to the sender, before it sent this, of a lease that names the same row. */
  #grantFor(exchange: Exchange): [grant: Grant, value: string] | undefined {
    const sentNs = exchange.arrivedNs - (exchange.heldNs ?? 0);
    for (const [column, text] of valuesOf(exchange).rows)
      for (const { value } of tokensOf(column, text)) {
        const grants = this.#grants.get(`${exchange.from} ${value}`);
        const grant = grants?.findLast(({ atNs }) => atNs <= sentNs);
        if (grant) return [grant, value];
      }
    return undefined;
  }
}

/** Whether the statement assigns the column without reading it, unlike `SET n = n + 1`. */
function isBlind(text: string, column: string): boolean {
  const name = column.replaceAll(/\W/g, '.');
  const assignment = new RegExp(
    String.raw`\b${name}\W?\s*=(.*?)(?:,\s*\W?\w+\W?\s*=|\bWHERE\b|$)`,
    'is',
  );
  const [, value] = assignment.exec(text) ?? [];
  return value !== undefined && !new RegExp(String.raw`\b${name}\b`, 'i').test(value);
}

/** The write's integers besides the lease's. One of them may be its action's id. */
const numbersOf = ({ exchange, grant }: GuardedWrite): number[] =>
  valuesOf(exchange)
    .sent.filter(([, value]) => /^\d{1,6}$/.test(value) && !grant.values.includes(value))
    .map(([, value]) => Number(value));
