import { describe, expect, test } from 'vitest';
import type { Entry } from '../../src/core/history/entry.ts';
import { nodeIds } from '../../src/core/model/ids.ts';
import { defaultBudget } from '../../src/core/seams/checker.ts';
import { describeVerdict } from '../../src/core/findings/verdict.ts';
import {
  type Conditions,
  networkLimitsOf,
  quietConditions,
} from '../../src/simulator/conditions.ts';
import type { RawCheckerOptions } from '../claims/options.ts';
import { inputOf } from '../input.fixture.ts';
import { detectionFrom } from './detection.ts';

type Timed = Omit<Entry, 'index' | 'timeNs'> & { readonly atSeconds: number };

/** A fault of n2, or of another node, from 10 s to 20 s, which left it in this state. */
const faultOf = (
  family: string,
  state: string,
  { node, atSeconds } = { node: 'n2', atSeconds: 10 },
): Timed[] => [
  { atSeconds, process: `nemesis:${family}`, type: 'invoke', f: 'start', value: null },
  {
    atSeconds: atSeconds + 0.1,
    process: `nemesis:${family}`,
    type: 'ok',
    f: 'start',
    value: { evidence: { after: { [node]: state } } },
  },
  {
    atSeconds: atSeconds + 10,
    process: `nemesis:${family}`,
    type: 'invoke',
    f: 'stop',
    value: null,
  },
  { atSeconds: atSeconds + 10.1, process: `nemesis:${family}`, type: 'ok', f: 'stop', value: null },
];

/** An immediate response of n1, or of another node. */
const answer = (atSeconds: number, suspected: readonly string[], node = 'n1'): Timed[] =>
  (['invoke', 'ok'] as const).map((type) => ({
    atSeconds,
    process: 0,
    type,
    f: 'suspects',
    value: type === 'ok' ? suspected : null,
    node: node as Entry['node'] & string,
  }));

const check = (...timed: readonly Timed[]) => checkWith({}, ...timed);

async function checkWith(options: RawCheckerOptions, ...timed: readonly Timed[]) {
  const entries = timed
    .toSorted((a, b) => a.atSeconds - b.atSeconds)
    .map(({ atSeconds, ...entry }) => Object.assign(entry, { timeNs: atSeconds * 1e9 }));
  const input = inputOf(entries, nodeIds(3));
  const { verdict, findings } = await detectionFrom(options).check(input, defaultBudget);
  return [describeVerdict(verdict), ...findings.map(({ summary }) => summary)];
}

describe('a dead node', () => {
  const killed = faultOf('kill', 'dead');

  test('is suspected in time', async () => {
    expect(await check(...killed, ...answer(11, []), ...answer(13, ['n2']))).toEqual(['valid']);
  });

  test('is missed by a node that does not suspect it', async () => {
    expect(await check(...killed, ...answer(13, []))).toEqual([
      'invalid (safety)',
      'n1 did not suspect n2, which had been dead for 2.90 s',
    ]);
  });

  test('that is missed many times hides no wrong suspicion', async () => {
    const missed = Array.from({ length: 25 }, (_, index) => answer(13 + index / 10, [])).flat();
    expect(await check(...killed, ...missed, ...answer(23, ['n2']))).toContain(
      'n1 suspected n2 at 23.00 s, which was alive and reachable',
    );
  });

  test('must be trusted again some time after it was started', async () => {
    expect(await check(...killed, ...answer(21, ['n2']), ...answer(23, []))).toEqual(['valid']);
    expect(await check(...killed, ...answer(23, ['n2']))).toEqual([
      'invalid (safety)',
      'n1 suspected n2 at 23.00 s, which was alive and reachable',
    ]);
  });
});

describe('a paused node', () => {
  const paused = faultOf('pause', 'paused');

  test('may be suspected or not', async () => {
    const answers = [...answer(13, ['n2']), ...answer(14, []), ...answer(15, ['n2'], 'n3')];
    expect(await check(...paused, ...answers)).toEqual(['valid']);
  });

  test('may go on suspecting whom it suspected before its pause', async () => {
    const before = faultOf('kill', 'dead', { node: 'n3', atSeconds: 1 });
    const answers = [...answer(20.2, ['n3'], 'n2'), ...answer(23, [], 'n2')];
    expect(await check(...before, ...paused, ...answers)).toEqual(['valid']);
  });

  test('must not suspect others when it goes on', async () => {
    expect(await check(...paused, ...answer(20.2, ['n1', 'n3'], 'n2'))).toEqual([
      'invalid (safety)',
      'n2 suspected n1 at 20.20 s, which was alive and reachable',
      'n2 suspected n3 at 20.20 s, which was alive and reachable',
    ]);
  });
});

test('a cut link is a reason to suspect anybody, a wrong clock is none', async () => {
  const suspecting = answer(13, ['n3']);
  expect(await check(...faultOf('partition', 'cut').map(withoutStates), ...suspecting)).toEqual([
    'unknown (vacuous)',
  ]);
  const [verdict] = await check(...faultOf('clock', 'wrong').map(withoutStates), ...suspecting);
  expect(verdict).toBe('invalid (safety)');
});

describe('a simulated network', () => {
  const detector = { heartbeatMs: 200, timeoutMs: 400 };
  const setUp = (conditions: Partial<Conditions>): Timed => ({
    atSeconds: 0,
    process: 'phase',
    type: 'info',
    f: 'set-up',
    value: networkLimitsOf({ ...quietConditions, ...conditions }),
  });
  const lossy = setUp({ lossesPerHour: 1000 });

  test.each([
    [{ latencyMsMax: 30 }, 'invalid (safety)'],
    [{ latencyMsMax: 10, slowShare: 0.2 }, 'invalid (safety)'],
    [{ latencyMsMax: 30, slowShare: 0.2 }, 'unknown (assumption-broken)'],
    [{ lossesPerHour: 1000 }, 'unknown (assumption-broken)'],
  ])('with %j makes a wrong suspicion %s', async (conditions, expected) => {
    const [verdict] = await checkWith(detector, setUp(conditions), ...answer(13, ['n3']));
    expect(verdict).toBe(expected);
  });

  test.each([
    [5, 14, 'invalid (safety)'],
    [12, 14, 'unknown (assumption-broken)'],
    [5, 12, 'unknown (assumption-broken)'],
  ])('without resets from %i to %i s makes one at 13 s %s', async (from, to, expected) => {
    const marks = [from, to].map((atSeconds): Timed => ({
      atSeconds,
      process: 'phase',
      type: 'info',
      f: 'random-resets',
      value: { areAllowed: atSeconds === to },
    }));
    const [verdict] = await checkWith(detector, lossy, ...marks, ...answer(13, ['n3']));
    expect(verdict).toBe(expected);
  });

  test('does not excuse a detector with a long or an unknown timeout', async () => {
    for (const options of [{ ...detector, timeoutMs: 1000 }, {}])
      expect(await checkWith(options, lossy, ...answer(13, ['n3']))).toContain('invalid (safety)');
  });

  test('does not excuse missing a dead node, however many wrong suspicions come first', async () => {
    const wrong = Array.from({ length: 30 }, (_, n) => answer(3 + n / 10, ['n3'])).flat();
    const missed = [...faultOf('kill', 'dead'), ...answer(13, [])];
    const found = await checkWith(detector, lossy, ...wrong, ...missed);
    expect(found[0]).toBe('invalid (safety)');
    expect(found).toContain('n1 did not suspect n2, which had been dead for 2.90 s');
  });

  test('leaves a run without wrong suspicions valid', async () => {
    expect(await checkWith(detector, lossy, ...answer(13, []))).toEqual(['valid']);
  });
});

const withoutStates = (entry: Timed): Timed => ({ ...entry, value: null });
