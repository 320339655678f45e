/** Builds the histories of small runs on the nodes n1 and n2, of which n1 leads. */
import { signatureOf } from '../../src/core/findings/finding-title.ts';
import type { CheckResult } from '../../src/core/findings/verdict.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import type { RecordedEntry } from '../check-history.ts';

export const call = (
  f: string,
  key: string,
  value: unknown,
  node = 'n1',
  process = 0,
): RecordedEntry[] =>
  (['invoke', 'ok'] as const).map((type) => ({
    process,
    type,
    f,
    key,
    value,
    node: node as NodeId,
  }));

export const write = (key: string, value: number): RecordedEntry[] => call('write', key, value);

export const read = (key: string, value: unknown, node = 'n1'): RecordedEntry[] =>
  call('read', key, value, node, 1);

export const mark = (f: string, value: unknown = null): RecordedEntry[] => [
  { process: 'phase', type: 'info', f, value },
];

export const fault: RecordedEntry[] = ['start', 'stop'].flatMap((f) =>
  (['invoke', 'ok'] as const).map((type) => ({ process: 'nemesis:kill', type, f, value: null })),
);

export const finalReads = mark('final-reads', { leader: 'n1' });

/** Both nodes serve a write to a new key. */
export const caughtUp = (key = 'fresh'): RecordedEntry[] =>
  [write(key, 1), read(key, 1), read(key, 1, 'n2')].flat();

export const staleRead = (key: string): RecordedEntry[] =>
  [write(key, 1), read(key, null, 'n2'), read(key, 1)].flat();

export const step = (id: string, ...entries: RecordedEntry[][]): RecordedEntry[] => [
  ...mark('sweep-step', { id, fault: id, target: '', group: 'nodes' }),
  ...fault,
  ...entries.flat(),
  ...mark('sweep-step-ended', { recoverySeconds: 0.5, isInspected: true }),
];

export const kindsIn = ({ findings }: CheckResult): string[] => [
  ...new Set(findings.map((each) => each.title ?? signatureOf(each))),
];
