/**
 * Builds the result of the `weak-isolation` checker: findings, and the levels that they exclude.
 *
 * `weakLevels` is sorted from weakest to strongest, and `excludes` maps an anomaly to the weakest
 * level that it rules out. A `CommitCycle` is a cycle in the required order of commits. Its node
 * `txns.count` is a virtual transaction that wrote the initial values. A mop (micro-operation) is
 * one read or write.
 */
import { cycleWording, simpleWording } from '../wording.ts';
import type { IsolationCycle, IsolationStep } from '../../../src/core/findings/isolation.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  unknown,
  valid,
  type Verdict,
} from '../../../src/core/findings/verdict.ts';
import { kinds } from '../cycles/graph.ts';
import type { SimpleAnomalies, TransactionFormatter } from '../findings.ts';
import { simpleMeanings } from '../levels/anomalies.ts';
import type { BudgetEnded } from '../../meter.ts';
import { invocationOf, lastItem, mopKinds, type Transactions } from '../transactions.ts';
import type { CommitCycle } from './commits.ts';
import {
  cycleAnomalyOf,
  excludes,
  type WeakAnomaly,
  type WeakLevel,
  weakLevels,
} from './levels.ts';

export interface WeakFound {
  readonly checker: string;
  readonly level: WeakLevel;
  readonly txns: Transactions;
  readonly words: TransactionFormatter;
  readonly anomalies: SimpleAnomalies;
  /** The cycles of the weakest level that has any. */
  readonly cycles: ReadonlyMap<WeakLevel, readonly CommitCycle[]>;
  /** Set if the budget ended the search. */
  readonly spent: BudgetEnded | undefined;
}

export function weakResult(found: WeakFound): CheckResult {
  const { checker, level, txns, anomalies, cycles, spent } = found;
  const present = new Set<string>([
    ...anomalies.counts.keys(),
    ...Array.from(cycles.keys(), cycleAnomalyOf),
  ]);
  const anomalyTypes = (Object.keys(excludes) as WeakAnomaly[]).filter((name) => present.has(name));
  const rankOf = (each: WeakLevel) => weakLevels.indexOf(each);
  // The rank of the weakest excluded level; infinite if there is no anomaly.
  const weakest = Math.min(...anomalyTypes.map((name) => rankOf(excludes[name])));
  const unlessViolated = spent === undefined ? valid : unknown('budget');
  const verdict: Verdict = weakest <= rankOf(level) ? invalid('safety') : unlessViolated;
  const findings = findingsOf(found);
  const ended = spent === undefined ? '' : `; ${spent.message}`;
  const weaker = Number.isFinite(weakest) ? `, but not ${weakLevels[weakest]!}` : '';
  const summaryOf = (): string => {
    if (verdict.verdict === 'invalid') return `not ${level}: ${findings[0]!.summary}${ended}`;
    if (verdict.verdict === 'valid') return `${txns.count} transactions are ${level}${weaker}`;
    return `${spent!.message}; until then, nothing that ${level} forbids was found`;
  };
  return {
    checker,
    verdict,
    summary: summaryOf(),
    findings,
    isolation: {
      anomalyTypes,
      not: weakLevels.slice(weakest, weakest + 1),
      alsoNot: weakLevels.slice(weakest + 1),
    },
    figures: { transactions: txns.count },
  };
}

function findingsOf({ level, txns, words, anomalies, cycles }: WeakFound): Finding[] {
  const kindOf = (name: WeakAnomaly) =>
    weakLevels.indexOf(excludes[name]) <= weakLevels.indexOf(level) ? 'safety' : 'note';
  const ofSimple = anomalies.kept.map(({ name, transactions, description, meaning }): Finding => ({
    type: name,
    kind: kindOf(name as WeakAnomaly),
    ...simpleWording(level, meaning ?? simpleMeanings[name], description),
    entries: transactions.map((t) => invocationOf(txns, t)),
    details: { transactions: transactions.map(words.transaction) },
  }));
  const ofCycles = [...cycles].flatMap(([cycleLevel, cycles]) =>
    cycles.map((cycle): Finding => {
      const details = describeCommitCycle(cycle, txns, words);
      const readers = cycle.because.flatMap((because) =>
        because === undefined ? [] : [because.reader],
      );
      const nodes = cycle.nodes.filter((node) => node < txns.count);
      return {
        type: cycleAnomalyOf(cycleLevel),
        kind: kindOf(cycleAnomalyOf(cycleLevel)),
        ...cycleWording(
          'contradictory reads',
          'no order of commits explains what was read',
          details,
        ),
        entries: [...new Set([...nodes, ...readers])].map((t) => invocationOf(txns, t)),
        details,
      };
    }),
  );
  const isNote = ({ kind }: Finding) => (kind === 'note' ? 1 : 0);
  return [...ofSimple, ...ofCycles].toSorted((a, b) => isNote(a) - isNote(b));
}

function describeCommitCycle(
  cycle: CommitCycle,
  txns: Transactions,
  words: TransactionFormatter,
): IsolationCycle {
  const { nodes } = cycle;
  // The virtual initial transaction, whose values are read as nothing, cannot be drawn.
  const positions = [...nodes.keys()].filter((position) => nodes[position]! < txns.count);
  const steps = positions.map((position, i): IsolationStep => {
    const from = nodes[position]!;
    const to = nodes[(position + 1) % nodes.length]!;
    const drawnTo = nodes[positions[(i + 1) % positions.length]!]!;
    const ends = { from: words.transaction(from), to: words.transaction(drawnTo) };
    const because = cycle.because[position];
    if (because !== undefined)
      return Object.assign(ends, inference(txns, words, from, to, because));
    if (cycle.kinds[position] === kinds.wr)
      return Object.assign(ends, readFrom(txns, words, from, to));
    const description = `one client did ${words.name(from)} before ${words.name(to)}`;
    return Object.assign(ends, { because: 'process' as const, description });
  });
  return { steps };
}

type Evidence = Omit<IsolationStep, 'from' | 'to'>;

function readFrom(
  txns: Transactions,
  { name, key, value }: TransactionFormatter,
  from: number,
  to: number,
): Evidence {
  const mop = readBy(txns, to, from);
  const keyName = key(txns.mopKey[mop]!);
  const read = value(lastItem(txns, mop));
  const description = `${name(to)} read ${read} of key ${keyName}, which ${name(from)} wrote`;
  return { because: 'wr', key: keyName, values: [read], description };
}

/** Explains why one transaction was committed before another, by the read of a third. */
export function inference(
  txns: Transactions,
  { name, key, value }: TransactionFormatter,
  from: number,
  to: number,
  because: NonNullable<CommitCycle['because'][number]>,
): Evidence {
  const { reader } = because;
  const keyName = key(because.key);
  if (to === txns.count) {
    const description = `${name(reader)} read nothing of key ${keyName}, though ${name(from)}, which wrote it, came before`;
    return { because: 'commit', key: keyName, values: ['nothing'], description };
  }
  const read = value(lastItem(txns, readBy(txns, reader, to, because.key)));
  const description = `${name(reader)} came after ${name(from)}, which wrote key ${keyName}, and read ${read} of it from ${name(to)}, which is therefore the later`;
  return { because: 'commit', key: keyName, values: [read], description };
}

/** The first read of a transaction from another, optionally of a given key. */
function readBy(txns: Transactions, reader: number, from: number, key?: number): number {
  for (let mop = txns.first[reader]!; mop < txns.first[reader + 1]!; mop++) {
    const item = txns.mopKind[mop] === mopKinds.read ? lastItem(txns, mop) : -1;
    if (item < 0 || txns.writer[item] !== from) continue;
    if (key === undefined || txns.mopKey[mop] === key) return mop;
  }
  throw new Error('an edge of the graph has no evidence');
}
