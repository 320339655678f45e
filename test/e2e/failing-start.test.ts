import { rmSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { replicatedLog } from '../../nodes/replicated-log/system.ts';
import type { System } from '../../src/core/seams/system.ts';
import { processRuntime } from '../../src/runtimes/process/runtime.ts';
import { clusterSpec } from '../support/cluster-spec.ts';
import { freshFolder, recordOf } from '../support/dsp.ts';
import { withRole } from '../support/sole-role.ts';

let folder: string;
beforeEach(() => void (folder = freshFolder()));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const running = (name: string): System =>
  withRole(replicatedLog, { module: new URL(`../fixtures/programs/${name}.ts`, import.meta.url) });

const start = (
  system: System,
  { readyTimeoutMs = 30_000, signal = new AbortController().signal } = {},
) =>
  processRuntime({ toxiproxy: 'embedded' }).start(
    clusterSpec({ system, runFolder: folder, readyTimeoutMs }),
    signal,
  );

const nothingRecorded = () =>
  vi.waitUntil(() => recordOf(folder) === undefined, { timeout: 10_000, interval: 20 });

describe('a start that fails leaves nothing running and says why', () => {
  test('a node that dies at its start, with its error line', async () => {
    await expect(start(running('failing-node'))).rejects.toMatchObject({
      code: 'environment',
      message: expect.stringMatching(
        /^node n\d exited during startup: exit code 3, after logging "no disk today"$/,
      ) as string,
    });
    await nothingRecorded();
  });

  test('a node that never answers', async () => {
    await expect(start(running('idle-node'), { readyTimeoutMs: 1500 })).rejects.toMatchObject({
      code: 'environment',
      message: expect.stringMatching(/^node n\d did not respond within 1500 ms/) as string,
    });
    await nothingRecorded();
  });

  test('a start that is interrupted', async () => {
    const abort = new AbortController();
    const starting = start(running('idle-node'), { signal: abort.signal });
    await vi.waitUntil(() => (recordOf(folder)?.groups.length ?? 0) > 1, {
      timeout: 10_000,
      interval: 20,
    });
    abort.abort();
    await expect(starting).rejects.toBe(abort.signal.reason);
    await nothingRecorded();
  });
});
