/**
 * Finds updates that two holders of one lease lost to each other. It applies the rule of fencing
 * tokens to the traffic: the grants of a lease are numbered, and a write has the number of the last
 * grant to its node.
 *
 * A write overwrites another if it assigns a column without reading or testing it, and follows a
 * write of another holder to the same row that came after its own holder's read. Two holders on one
 * node may get the same number. They show as two writes without a read between them, if the calm
 * step never had that.
 */
import type { Overwrite } from '../../../core/model/effects.ts';
import { protocolNamed } from '../../../wire/protocols/registry.ts';
import { accessOf, sqlTokensOf } from '../../../wire/access.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { valuesOf } from '../../stories/wire/values.ts';
import { foundNoRow } from '../../../wire/results.ts';
import { assignmentsIn, isBlind, testsAnyOf } from '../../../sql/assignments.ts';
import type { OnCommit } from './commits.ts';
import { tokensOf } from './items.ts';

interface Grant {
  readonly lease: string;
  readonly node: string;
  readonly atNs: number;
  /** The values in the lease's name, such as 3 in `lock:wallet:3`. */
  readonly values: readonly string[];
  /** When the holder last read each column, by `table.column`. */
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
  /** The columns that one holder wrote twice after one read, in the calm step. */
  readonly #writtenTwice = new Set<string>();
  readonly #lastWrites = new Map<string, GuardedWrite>();
  #found: Overwrite[] = [];

  noteCommand({ protocol, text, result = '', from, arrivedNs, isReplyLost }: Exchange): void {
    const command = protocolNamed(protocol!).leaseCommandOf?.(text);
    if (command === undefined) return;
    const { key: lease } = command;
    const isTaken = command.kind === 'take' && command.isGranted(result);
    const mayRelease = command.kind === 'free';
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

  /** Returns what to do if the statement is committed. */
  noteStatement(exchange: Exchange): OnCommit | undefined {
    const { protocol, text, isError, result } = exchange;
    if (this.#grants.size === 0 || isError || result === undefined || foundNoRow(result))
      return undefined;
    const access = accessOf(protocol, text);
    if (access.kind === 'read') this.#noteRead(exchange, access.reads);
    const write = access.assigns && this.#guardedWrite(exchange, access.writes, access.assigns);
    return write && ((isCertain) => (isCertain ? this.#commit(write) : undefined));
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
      for (const [column] of valuesOf(exchange).returned)
        grant.reads.set(`${table}.${column}`.toLowerCase(), exchange.endedNs!);
  }

  #guardedWrite(
    exchange: Exchange,
    tables: readonly string[],
    assigns: readonly string[],
  ): GuardedWrite | undefined {
    const tokens = sqlTokensOf(exchange);
    if (testsAnyOf(tokens, assigns)) return undefined;
    const [grant, value] = this.#grantFor(exchange) ?? [];
    const dependent = assignmentsIn(tokens).filter((each) => !isBlind(each));
    const columns = assigns
      .filter((column) => !dependent.some((each) => each.column === column))
      .flatMap((column) => tables.map((table) => `${table}.${column}`.toLowerCase()));
    if (this.isCalm)
      for (const column of columns) {
        const isHeld = grant !== undefined && !grant.isReleased;
        this.#guarded.set(column, isHeld ? (this.#guarded.get(column) ?? 0) + 1 : -Infinity);
      }
    return grant && { grant, exchange, row: `${tables.join()} ${value}`, columns };
  }

  #commit(write: GuardedWrite): void {
    const { grant, row, columns, exchange } = write;
    const before = this.#lastWrites.get(row);
    this.#lastWrites.set(row, write);
    if (before === undefined || before.grant.lease !== grant.lease) return;
    const column = columns.find(
      (each) => before.columns.includes(each) && grant.reads.get(each)! < before.exchange.arrivedNs,
    );
    if (column === undefined) return;
    if (before.grant === grant) {
      if (this.isCalm) this.#writtenTwice.add(column);
      if (this.#writtenTwice.has(column) || isRepetition(exchange, before.exchange)) return;
    }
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

const isRepetition = (a: Exchange, b: Exchange): boolean =>
  a.text === b.text && a.parameters.join() === b.parameters.join();

/** The write's integers besides the lease's. One of them may be its action's id. */
const numbersOf = ({ exchange, grant }: GuardedWrite): number[] =>
  valuesOf(exchange)
    .sent.filter(([, value]) => /^\d{1,6}$/.test(value) && !grant.values.includes(value))
    .map(([, value]) => Number(value));
