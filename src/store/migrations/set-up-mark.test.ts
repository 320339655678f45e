import { expect, test } from 'vitest';
import { encodeHeader } from '../../core/history/codec.ts';
import { parseHistory } from '../formats/read-history.ts';

function valueRead(value: object): unknown {
  const header = encodeHeader({ format: 'dsp-history', version: 1, originNs: 0, startedAt: '' });
  const mark = { index: 0, timeNs: 0, process: 'phase', type: 'info', f: 'set-up', value };
  return parseHistory(`${header}${JSON.stringify(mark)}\n`, 'file').entries[0]!.value;
}

test.each([
  ['latency 0.1–0.5 ms, sync 1 ms', 0.5, false, false],
  ['latency 2–30 ms, sync 1 ms, 5 % slow', 30, true, false],
  ['latency 2–30 ms, sync 1 ms, 90 losses an hour', 30, false, true],
])(
  'an old simulated run with %s gets its limits',
  (line, latencyMsMax, hasSlowFrames, hasRandomResets) => {
    const toxiproxy = `none: simulated, ${line}`;
    expect(valueRead({ toxiproxy })).toEqual({
      toxiproxy,
      latencyMsMax,
      hasSlowFrames,
      hasRandomResets,
    });
  },
);

test.each([
  { toxiproxy: 'embedded' },
  { toxiproxy: 'none: simulated, latency 2–30 ms', latencyMsMax: 7 },
])('the mark %j stays as it is', (value) => expect(valueRead(value)).toEqual(value));
