import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test, vi } from 'vitest';
import type { ExternalFault } from '../../core/seams/external.ts';
import { unfinishedRecords } from '../leftovers/undo-record.ts';
import { openLedger } from './ledger.ts';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-ledger-'));
  vi.stubEnv('TMPDIR', folder);
  return () => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  };
});

const open = (address = 'h:1') => openLedger(folder, [address], () => {});

/** Its first `idleUndos` calls of `undo` do nothing. */
function fault(idleUndos: number, more: Partial<ExternalFault> = {}): ExternalFault {
  let isActive = false;
  let left = idleUndos;
  return {
    name: 'x',
    timeoutMs: 0,
    apply: async () => void (isActive = true),
    undo: async () => void (isActive &&= left-- > 0),
    isActive: async () => isActive,
    undoneBy: 'by hand',
    noEffect: (step) => new Error(`${step} had no effect`),
    ...more,
  };
}

test('an undo without effect does not end the run, and is repeated after healing', async () => {
  using ledger = open();
  await ledger.inject(fault(1));
  await expect(ledger.undo('x')).rejects.toThrow('undo had no effect');
  expect([ledger.state('x'), ledger.failed.aborted]).toEqual(['active', false]);
  await ledger.undoAll();
  expect(ledger.state('x')).toBeUndefined();
  await expect(ledger.inject(fault(0))).rejects.toThrow('the run is ending');
});

test('a fault that stays keeps the next run of this process from its cluster only', async () => {
  {
    using ledger = open();
    await ledger.inject(fault(Infinity));
    expect(unfinishedRecords()).toEqual([]);
    await expect(ledger.undoAll()).rejects.toThrow('undo had no effect');
  }
  expect(unfinishedRecords()).toMatchObject([{ faults: [{ name: 'x', undo: 'by hand' }] }]);
  expect(open).toThrow('an earlier run has not undone its x');
  using other = open('h:2');
  expect(other.failed.aborted).toBe(false);
});

test.each([false, true])('a failed step ends the run unless it was disturbed: %s', async (is) => {
  using ledger = open();
  const apply = () => Promise.reject(new Error('refused'));
  const failing = fault(0, { apply, isDisturbed: async () => is });
  await expect(ledger.inject(failing)).rejects.toThrow('refused');
  expect([ledger.state('x'), ledger.failed.aborted]).toEqual(['attempted', !is]);
  await ledger.undoAll();
});

test('a program that is missing is named', async () => {
  using ledger = open();
  await expect(ledger.run('it', ['no-such-program-of-dsp'], 60_000)).rejects.toThrow(
    'it cannot run: no-such-program-of-dsp was not found',
  );
});
