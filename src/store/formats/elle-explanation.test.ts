import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { judged } from '../../../checkers/isolation/check.fixture.ts';
import { scaled } from '../../../test/support/size.ts';
import { DspError } from '../../core/errors.ts';
import { parseHistory } from './read-history.ts';

const proof = (later: string, earlier: string, first: string, second: string, process = 4) => `Let:
  T1 = {:type :ok, :process ${process}, :index 90, :value [${later}]}
  T2 = {:type :ok, :f nil, :process 3, :index 50, :value [${earlier}]}

Then:
  - T1 < T2, because ${first}.
  - However, T2 < T1, because ${second}: a contradiction!
`;
const realTime = 'T2 completed at index 50, just before the invocation of T1, at index 60';
const setLater = 'and T2 set it to 2, which came later in the version order';
const missed = "T1 did not observe T2's append of 2 to :x";
const appended = 'T2 appended 2 after T1 appended 1 to :x';
const stale = proof('[:r :x [1]]', '[:append :x 2]', missed, realTime);

async function resultOf(text: string, options = {}) {
  const checker = text.includes(':append') ? 'list-append' : 'rw-register';
  return await judged(checker, parseHistory(text, 'file'), options);
}

test.each([
  ['G-single-item-realtime', stale],
  ['G-single-item-realtime', stale + stale],
  [
    'G-single-item-realtime',
    proof('[:r 5 1]', '[:w 5 2]', `T1 read key 5 = 1, ${setLater}`, realTime),
  ],
  ['G0-realtime', proof('[:w "k" 1]', '[:w "k" 2]', `T1 set key "k" to 1, ${setLater}`, realTime)],
  [
    'G0-realtime',
    proof('[:append :x 1]', '[:append :x 2]', appended, realTime).replace(':ok', ':info'),
  ],
  [
    'G0-process',
    proof('[:append :x 1]', '[:append :x 2]', appended, 'process 3 executed T2 before T1', 3),
  ],
  [
    'G1c',
    proof(
      '[:append :x 1] [:r :y [1]]',
      '[:append :x 2] [:append :y 1]',
      appended,
      "T1 observed T2's append of 1 to key :y",
    ),
  ],
])('a proof of %s is invalid (%#)', async (type, text) => {
  expect(await resultOf(text)).toMatchObject({
    verdict: { verdict: 'invalid' },
    findings: [{ type }],
  });
});

test('a level that allows the anomaly is valid, and the summary names the anomaly', async () => {
  expect(await resultOf(stale, { consistency: 'serializable' })).toMatchObject({
    verdict: { verdict: 'valid' },
    summary: expect.stringContaining('G-single-item-realtime'),
  });
});

test.each([
  ['the transactions overlap', stale.replace('index 60', 'index 40')],
  ['a read contradicts its step', stale.replace('[1]', '[1 2]')],
  ['the steps are missing', stale.split('Then:')[0]!],
])('a proof is unknown at every level if %s', async (_, text) => {
  for (const options of [{}, { consistency: 'serializable' }])
    expect((await resultOf(text, options)).verdict.verdict).toBe('unknown');
});

test('a damaged proof is refused or judged, and never strictly serializable', async () => {
  const insertion = fc.constantFrom('', '9', ' nil ', 'T1', '\n', ']', stale);
  const property = fc.property(
    fc.nat(stale.length),
    fc.nat(12),
    insertion,
    async (at, cut, text) => {
      const outcome = await resultOf(stale.slice(0, at) + text + stale.slice(at + cut)).then(
        ({ verdict }) => verdict.verdict,
        (error: unknown) => (error instanceof DspError ? error.code : error),
      );
      expect(['invalid', 'unknown', 'data']).toContain(outcome);
    },
  );
  await fc.assert(property, { numRuns: scaled(3000) });
});
