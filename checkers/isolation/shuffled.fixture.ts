/**
 * Small histories of a database with results shuffled among the reads of a key, which violates all
 * levels in many ways.
 */
import type { History } from '../../src/core/history/entry.ts';
import { seededRandom } from '../../src/core/random.ts';
import { simulate } from './database.fixture.ts';

type Mop = [f: string, key: number, value: unknown];

/** Half of them are shuffled; the others are unchanged. */
export function shuffledHistories(
  seed: string,
  runs: number,
  unknownPercent = 0,
): readonly History[] {
  const random = seededRandom(seed);
  return Array.from({ length: runs }, (_, run) => {
    const isolation = run % 2 === 0 ? 'read-committed' : 'serializable';
    const size = { transactions: 5, clients: 3, keys: 2, mopsMax: 3, unknownPercent };
    const history = simulate({ shape: 'register', isolation, ...size }, random.fork(`${run}`));
    return run % 4 < 2 ? history : shuffled(history, run);
  });
}

function shuffled(history: History, run: number): History {
  const random = seededRandom(run);
  const written = history.entries.flatMap(({ type, value }) =>
    type === 'ok' ? (value as Mop[]).filter(([f]) => f === 'w') : [],
  );
  const entries = history.entries.map((entry) => {
    if (entry.type !== 'ok') return entry;
    const value = (entry.value as Mop[]).map((mop): Mop => {
      const others = written.filter(([, key]) => key === mop[1]);
      if (mop[0] !== 'r' || others.length === 0 || random.chance(0.6)) return mop;
      return ['r', mop[1], random.pick(others)[2]];
    });
    return Object.assign({}, entry, { value });
  });
  return { ...history, entries };
}
