/**
 * Speed and memory of isolation checks: `npm run bench:isolation -- [transactions…]`.
 *
 * Processor times from the columns of a history to the verdict with its findings: the first run,
 * then the best of eight. `reading` is the part that pairs transactions and reads their
 * micro-operations. `memory` is the peak during the check, without the history. `growth` is the
 * ratio to the previous size. Each ring is a single cycle of ten thousand transactions.
 */
import { weakIsolationFrom } from '../checkers/isolation/weak/checker.ts';
import { rwRegisterFrom } from '../checkers/isolation/rw-register/checker.ts';
import { listAppendFrom } from '../checkers/isolation/list-append/checker.ts';
import { listTransactions } from '../checkers/isolation/list-append/lists.ts';
import { registerTransactions } from '../checkers/isolation/rw-register/registers.ts';
import { type TransactionKind, readTransactions } from '../checkers/isolation/read-transactions.ts';
import { meterOf } from '../checkers/meter.ts';
import { type DatabaseOptions, simulate } from '../checkers/isolation/database.fixture.ts';
import { ring, type RingKind } from '../checkers/isolation/cycles/ring.fixture.ts';
import { entryCount } from '../src/core/history/entry-columns.ts';
import type { History } from '../src/core/history/entry.ts';
import type { NamedChecker } from '../checkers/spec.ts';
import { seededRandom } from '../src/core/random.ts';
import { traceOf } from '../src/core/model/trace.ts';
import { describeVerdict } from '../src/core/findings/verdict.ts';
import { inColumns } from './in-columns.ts';

type Case = readonly [name: string, options: Omit<DatabaseOptions, 'transactions'>, NamedChecker];

/** Processor time in milliseconds, because other programs affect elapsed time. */
function timed<T>(work: () => T): { readonly ms: number; readonly result: T } {
  const began = process.cpuUsage();
  const result = work();
  const { user, system } = process.cpuUsage(began);
  return { ms: (user + system) / 1000, result };
}

const shape = { clients: 20, keys: 10, mopsMax: 4, writesPerKey: 32 };
const ofLists = { ...shape, shape: 'list' } as const;
const ofRegisters = { ...shape, shape: 'register' } as const;
const readFirst = { ...ofRegisters, mopsMax: 2, readsFirst: true } as const;

const cases: readonly Case[] = [
  [
    'list-append, strict-serializable',
    { ...ofLists, isolation: 'strict-serializable' },
    listAppendFrom({}),
  ],
  [
    'list-append, snapshot-isolation',
    { ...ofLists, isolation: 'snapshot-isolation' },
    listAppendFrom({}),
  ],
  [
    'rw-register, strict-serializable',
    { ...ofRegisters, isolation: 'strict-serializable' },
    rwRegisterFrom({}),
  ],
  [
    'rw-register, answers late',
    { ...ofRegisters, isolation: 'strict-serializable', answersLate: true },
    rwRegisterFrom({}),
  ],
  [
    'rw-register, reads first',
    { ...readFirst, isolation: 'strict-serializable' },
    rwRegisterFrom({ keys: 'wfr' }),
  ],
  [
    'rw-register, linearizable keys',
    { ...readFirst, isolation: 'strict-serializable' },
    rwRegisterFrom({ keys: 'linearizable' }),
  ],
  [
    'weak-isolation, causal',
    { ...ofRegisters, isolation: 'strict-serializable' },
    weakIsolationFrom({}),
  ],
];

/** V8 is still compiling during the third run of 100,000 transactions. */
const runs = 8;

const budget = { timeMsMax: 120_000, memoryBytesMax: 2 ** 31 };

/** The times measured so far, by case. */
const measured = new Map<string, { size: number; ms: number }[]>();

function simulated([name, options]: Case, transactions: number): History {
  const history = simulate({ ...options, transactions }, seededRandom(name));
  return inColumns(history);
}

function measure(
  name: string,
  history: History,
  kind: TransactionKind,
  checker: NamedChecker,
): void {
  const input = { history, trace: traceOf([]), nodes: [] };
  const times: number[] = [];
  const readings: number[] = [];
  let said = '';
  let megabytes = 0;
  // Collect only once: a full GC between runs would discard optimized code.
  globalThis.gc?.();
  const before = process.memoryUsage.rss();
  for (let run = 0; run < runs; run++) {
    readings.push(timed(() => readTransactions(history, kind, meterOf(budget))).ms);
    const { ms, result } = timed(() => checker.check(input, budget));
    times.push(ms);
    if (run === 0) megabytes = (process.resourceUsage().maxRSS * 1024 - before) / 2 ** 20;
    if (result instanceof Promise) throw new Error('the checker is not expected to wait');
    said = `${describeVerdict(result.verdict)} ${result.isolation?.anomalyTypes.join(' ') ?? ''}`;
  }
  const best = Math.min(...times);
  const size = entryCount(history) / 2;
  const earlier = measured.get(name) ?? [];
  const growth = best / (earlier.at(-1)?.ms ?? Number.NaN);
  measured.set(name, [...earlier, { size, ms: best }]);
  console.log(
    [
      name.padEnd(36),
      String(size).padStart(9),
      `${times[0]!.toFixed(0)} ms`.padStart(10),
      `${best.toFixed(0)} ms`.padStart(10),
      `${Math.min(...readings).toFixed(0)} ms`.padStart(10),
      `${Math.max(0, megabytes).toFixed(0)} MB`.padStart(10),
      (Number.isNaN(growth) ? '' : `×${growth.toFixed(1)}`).padStart(8),
      `  ${said}`,
    ].join(''),
  );
}

const positionals = process.argv.slice(2);
console.warn(
  '!!! Elle is on Clojars, from where nothing is installed; only our own times are measured\n',
);
const sizes = positionals.length > 0 ? positionals.map(Number) : [10_000, 100_000, 1_000_000];
console.log(
  `${' '.repeat(32)}transactions      cold      warm  reading    memory  growth  verdict`,
);
for (const size of sizes)
  for (const each of cases) {
    const [name, { shape: of }, checker] = each;
    measure(
      name,
      simulated(each, size),
      of === 'list' ? listTransactions : registerTransactions,
      checker,
    );
  }

const ringSize = 10_000;
const rings: readonly (readonly [name: string, kindAt: (at: number) => RingKind])[] = [
  ['G0', () => 'ww'],
  ['G1c', () => 'wr'],
  ['G-single-item', (at) => (at === 0 ? 'rw' : 'wr')],
  ['G-nonadjacent-item', (at) => (at % 2 === 0 ? 'rw' : 'wr')],
  ['G2-item', () => 'rw'],
];
for (const [name, kindAt] of rings) {
  const kinds = Array.from({ length: ringSize }, (_, at) => kindAt(at));
  measure(
    `list-append, ring of ${name}`,
    ring('list', kinds),
    listTransactions,
    listAppendFrom({}),
  );
}
