import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { nodeId } from '../../core/model/ids.ts';
import type { Wire } from '../../core/seams/wire.ts';
import { readWireLog } from '../../store/wire-log.ts';
import { WireRecording } from './record-wire.ts';

const link = { from: nodeId(1), to: nodeId(2) };
const settings = { runFolder: '', originNs: 0, holdShare: 0.05, operationTimeoutMs: 1000 };

test('statements are held during the load, unless operations come near their timeout', () => {
  let held: readonly number[] = [];
  const wire = { hold: async (...given) => void (held = given) } as Wire;
  const recording = new WireRecording({ all: [link], wire }, settings);
  const heldAfter = (count: number, ms: number, f = 'order') => {
    for (let i = 0; i < count; i++) {
      recording.note({ process: 0, type: 'invoke', f, timeNs: 0 } as Entry);
      recording.note({ process: 0, type: 'ok', f, timeNs: ms * 1e6 } as Entry);
    }
    return held[0];
  };
  recording.onLoad(true);
  expect(held).toEqual([0.05, 100]);
  expect([heldAfter(1, 600), heldAfter(50, 1, 'browse')]).toEqual([0, 0]);
  expect([heldAfter(4, 400), heldAfter(1, 400)]).toEqual([0, 0.05]);
  recording.onLoad(false);
  expect([held[0], heldAfter(1, 600), heldAfter(20, 1)]).toEqual([0, 0, 0]);
});

test('without a relay, the log says that the links were not read', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'dsp-wire-'));
  {
    await using recording = new WireRecording(
      { all: [link] },
      { ...settings, runFolder: folder.path },
    );
    await recording.begin();
  }
  expect(readWireLog(folder.path)!.unread).toEqual([
    { ...link, reason: 'the relay did not start' },
  ]);
});
