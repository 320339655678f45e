import { describe, expect, test } from 'vitest';
import { type History, phaseProcess } from '../../src/core/history/entry.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { parseHistory } from '../../src/store/formats/read-history.ts';
import { historyOf, type RecordedEntry } from '../check-history.ts';
import { judged, verdictOf } from '../claims/reference.fixture.ts';

const lost = 'invalid (safety): lost-element';
const adds = [0, 1].flatMap((n) => [`${n} invoke add ${n}`, `${n} ok add ${n}`]);
const overlapping = (first: string, second: string, [a, b] = [0, 1]) => [
  `${a} invoke read`,
  `${b} invoke read`,
  `${a} ok read ${first}`,
  `${b} ok read ${second}`,
];

describe('without a record of which reads are final', () => {
  test('nodes that end with disjoint sets have lost their elements', async () => {
    expect(await judged('set-full', [...adds, ...overlapping('[0]', '[1]')])).toMatchObject({
      summary:
        '2 of 2 elements known to be in the set are lost, for example element 1, added by client 1, is missing from the final read of client 0',
      figures: { elementsStable: 0, elementsLost: 2 },
    });
    expect(await verdictOf('set-full', [...adds, ...overlapping('[0,1]', '[1,0]')])).toBe('valid');
  });

  test('a load that happens to end with stale reads is undecided', async () => {
    const byOthers = overlapping('[0]', '[0,1]', [2, 3]);
    expect(await verdictOf('set-full', [...adds, ...byOthers])).toBe('unknown (undecided)');
  });

  test('a stale read that a complete one follows is not final', async () => {
    const reads = ['0 invoke read', '0 ok read [0]', '1 invoke read', '1 ok read [0,1]'];
    expect(await verdictOf('set-full', [...adds, ...reads])).toBe('valid');
  });

  test('an add of unknown outcome may take effect between the last reads', async () => {
    const unknown = ['2 invoke add 2', '2 info add 2'];
    const reads = overlapping('[0,1,2]', '[0,1]');
    expect(await verdictOf('set-full', [...adds, ...unknown, ...reads])).toBe('valid');
  });
});

describe.each(['edn', 'json'] as const)('reads flagged final? in %s', (format) => {
  const line = (process: number, type: string, f: string, value: string, isFinal?: boolean) =>
    format === 'edn'
      ? `{:type :${type}, :process ${process}, :f :${f}, :value ${value}${isFinal === undefined ? '' : `, :final? ${isFinal}`}}`
      : `{"type":"${type}","process":${process},"f":"${f}","value":${value}${isFinal === undefined ? '' : `,"final?":${isFinal}`}}`;
  /** One read after the other: the process and what it returns. */
  const history = (isFinal: boolean, ...reads: readonly (readonly [number, string])[]): History => {
    const operation = (...[process, f, value, flag]: [number, string, string, boolean?]) =>
      ['invoke', 'ok'].map((type) => line(process, type, f, value, flag));
    const lines = [
      ...operation(0, 'add', '7'),
      ...operation(0, 'read', '[7]'),
      ...reads.flatMap(([process, value]) => operation(process, 'read', value, isFinal)),
    ];
    return parseHistory(lines.join('\n'), 'history');
  };

  test.each([{}, { eventual: true }])('must each have every element, with %j', async (options) => {
    expect(await verdictOf('set-full', history(true, [1, '[]'], [0, '[7]']), options)).toBe(lost);
    expect(await verdictOf('set-full', history(false, [1, '[]'], [0, '[7]']), options)).toBe(
      'valid',
    );
  });

  test('count only as the last one of their client', async () => {
    expect(await verdictOf('set-full', history(true, [1, '[]'], [1, '[7]']))).toBe('valid');
  });
});

describe('the final reads of a run', () => {
  /** One client reads at one node after the other, a millisecond apart. */
  const run = (mark: object, ...reads: readonly (readonly [string, readonly number[]])[]) => {
    const operation = (node: string, f: string, value: unknown): RecordedEntry[] =>
      (['invoke', 'ok'] as const).map((type) => ({
        process: 0,
        type,
        f,
        value,
        node: node as NodeId,
      }));
    const entries: RecordedEntry[] = [
      ...operation('n1', 'add', 7),
      { process: phaseProcess, type: 'info', f: 'final-reads', value: mark },
      ...reads.flatMap(([node, value]) => operation(node, 'read', value)),
    ];
    return historyOf(entries.map((entry, index) => Object.assign(entry, { timeNs: index * 1e6 })));
  };
  const behind = [
    ['n2', []],
    ['n1', [7]],
  ] as const;

  test('are judged by node, and a node may catch up', async () => {
    expect(await verdictOf('set-full', run({}, ...behind))).toBe(lost);
    expect(await verdictOf('set-full', run({}, ...behind, ['n2', [7]]))).toBe('valid');
  });

  test('may be as stale as the options allow', async () => {
    const within = (staleMsMax: number) =>
      verdictOf('set-full', run({}, ...behind), { staleIsViolation: true, staleMsMax });
    expect(await within(1000)).toBe('valid');
    expect(await within(1)).toBe(lost);
  });

  test('leave a lagging node to the checker converged if the run waited for agreement', async () => {
    const waited = run({ agreeWithinSeconds: 20 }, ...behind);
    expect(await verdictOf('set-full', waited, { eventual: true })).toBe('unknown (undecided)');
  });

  test('prove no loss in an eventual set if none of them succeeded', async () => {
    const lines = [...adds, '0 invoke read', '0 ok read [0]', 'phase info final-reads'];
    expect(await verdictOf('set-full', lines, { eventual: true })).toBe('unknown (undecided)');
  });
});
