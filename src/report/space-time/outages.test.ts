import { expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { nodeId } from '../../core/model/ids.ts';
import { traceOf } from '../../core/model/trace.ts';
import type { TrueTimeNs } from '../../core/time.ts';
import { drawnOutagesOf } from './outages.ts';

const originNs = 7_000_000;
const started = (node: number, timeUs: number) => ({
  node: nodeId(node),
  number: 0,
  timeNs: (originNs + timeUs * 1000) as TrueTimeNs,
  event: 'started' as const,
  incarnation: 1,
});

type Draft = Pick<Entry, 'process' | 'type' | 'f'> & { us: number; value?: unknown };
const entries = (...drafts: readonly Draft[]): Entry[] =>
  drafts.map(({ us, value = null, ...rest }, index) =>
    Object.assign({ index, timeNs: us * 1000, value }, rest),
  );
const struck = (us: number, family: string, after: object): Draft => ({
  us,
  process: `nemesis:${family}`,
  type: 'ok',
  f: 'start',
  value: { target: 'one', evidence: { before: {}, after } },
});
const healed = (us: number, family: string): Draft => ({
  us,
  process: `nemesis:${family}`,
  type: 'ok',
  f: 'stop',
});
const end: Draft = { us: 900, process: 'phase', type: 'info', f: 'done' };

test('a killed node is down until its next start in the trace, not an earlier one', () => {
  const history = entries(struck(100, 'kill', { n1: 'dead', n2: 'running' }), healed(400, 'kill'));
  expect(drawnOutagesOf(history, traceOf([started(1, 20), started(1, 350)]), originNs)).toEqual([
    { node: 'n1', how: 'dead', startUs: 100, endUs: 350 },
  ]);
});

test('a paused node is down until that pause is healed, whatever another nemesis heals', () => {
  const history = entries(
    struck(100, 'pause', { n3: 'paused' }),
    healed(150, 'kill'),
    healed(300, 'pause'),
    end,
  );
  expect(drawnOutagesOf(history, traceOf([]), originNs)).toEqual([
    { node: 'n3', how: 'paused', startUs: 100, endUs: 300 },
  ]);
});

test('a server without traces is down until another nemesis has restarted it', () => {
  const restarted = { ...struck(200, 'power-loss', { n1: 'running', n2: 'dead' }), f: 'stop' };
  const history = entries(
    struck(100, 'kill', { n1: 'dead', n2: 'dead' }),
    restarted,
    healed(400, 'kill'),
  );
  expect(drawnOutagesOf(history, traceOf([]), originNs).map(({ endUs }) => endUs)).toEqual([
    200, 400,
  ]);
});

test('a node that exited unexpectedly is down to the end', () => {
  const exited: Draft = {
    us: 70,
    process: 'phase',
    type: 'info',
    f: 'node-exited',
    value: { node: 'n2', how: 'with status 1' },
  };
  expect(drawnOutagesOf(entries(exited, end), traceOf([]), originNs)).toEqual([
    { node: 'n2', how: 'dead', startUs: 70, endUs: 900 },
  ]);
});

test('other faults and damaged entries take no node down', () => {
  const strange = { ...struck(10, 'kill', {}), value: { evidence: { after: 'dead' } } };
  const cut = { ...struck(10, 'partition', {}), value: { evidence: { cut: ['n1→n2'] } } };
  expect(drawnOutagesOf(entries(strange, cut, end), traceOf([]), originNs)).toEqual([]);
});
