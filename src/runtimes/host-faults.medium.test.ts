import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { replaceFile } from '../../nodes/sdk/files.ts';
import { hostFolders } from '../../nodes/sdk/host/host-faults.ts';
import { faultyHost } from '../../nodes/sdk/host/node-host.ts';
import { nodeId } from '../core/model/ids.ts';
import { seededRandom } from '../core/random.ts';
import type { Clocks, Disks } from '../core/seams/host-faults.ts';
import { injectHostFaults, type HostFaultInjector } from './host-faults.ts';

const n1 = nodeId(1);
let folder: string;
let injector: HostFaultInjector;
let clocks: Clocks;
let disks: Disks;
let node: ReturnType<typeof faultyHost>;
/** Starts another process of the node. */
async function restart(): Promise<void> {
  await node[Symbol.asyncDispose]();
  node = faultyHost(folder, seededRandom(1));
}

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-host-'));
  injector = injectHostFaults({ nodes: [n1], seed: 's', diskModel: 'linux' }, () => folder);
  clocks = injector.clocks;
  disks = injector.disks({ whileDead: (_, act) => act(), onDiskFreed() {} });
  node = faultyHost(folder, seededRandom(1));
});
afterEach(async () => {
  await node[Symbol.asyncDispose]();
  rmSync(folder, { recursive: true });
});

const write = (name: string, text: string) => node.files.append(name, Buffer.from(text));
const textOf = async (name: string) => Buffer.from((await node.files.read(name)) ?? []).toString();

describe('the clocks of a node on this host', () => {
  /** Longer than the node caches the faults. */
  const noticed = () => sleep(3);
  const aheadMs = () => node.wallNow() - Date.now();

  test('are set off, and read back so, whether or not the node is restarted', async () => {
    await clocks.offset(n1, 60_000);
    await noticed();
    expect(aheadMs()).toBeCloseTo(60_000, -2);
    await restart();
    expect(aheadMs()).toBeCloseTo(60_000, -2);
    const { wallMs, trueMs } = await clocks.read(n1);
    expect(wallMs - trueMs).toBeCloseTo(60_000, 0);
    await clocks.heal(n1);
    await noticed();
    expect(aheadMs()).toBeCloseTo(0, -2);
  });

  test('drift, its timers too, and never go back', async () => {
    const before = node.monotonicNow();
    await clocks.drift(n1, 1000);
    await noticed();
    const drifted = node.monotonicNow();
    expect(drifted - before).toBeGreaterThan(1000);
    await new Promise<void>((resolve) => void node.after(10_000, resolve));
    await clocks.heal(n1);
    await noticed();
    expect(node.monotonicNow()).toBeGreaterThan(drifted);
  });
});

describe('a power failure of a node on this host', () => {
  test.each([
    ['data-lost', 'synced', 4],
    ['zeros', 'synced\0\0\0\0', 4],
    ['all-kept', 'synced1234', 0],
  ])('leaves what is synced, and the rest in the state %s', async (state, text, bytesLost) => {
    await replaceFile(node.files, 'f', Buffer.from('synced'));
    await write('f', '1234');
    expect(await disks.losePower(n1, state)).toMatchObject({ state, bytesLost });
    await restart();
    expect(await textOf('f')).toBe(text);
  });

  const append = { event: 'append', name: 'f', base64: btoa('1234') };
  test.each([
    ['an append that was not begun', `${JSON.stringify(append)}\n`, ''],
    ['half of an append', `${JSON.stringify(append)}\n`, '12'],
    ['half of a line', JSON.stringify(append).slice(0, 20), ''],
    ['a truncation that was not made', '{"event":"truncate","name":"f","length":0}\n', ''],
    ['a rename that was not made', '{"event":"rename","name":"f","to":"g"}\n', ''],
    ['a removal that was not made', '{"event":"remove","name":"f"}\n', ''],
  ])('keeps what was synced after a kill that left %s', async (_, recorded, written) => {
    await replaceFile(node.files, 'f', Buffer.from('synced'));
    const { journal, files } = hostFolders(folder);
    appendFileSync(journal, recorded);
    appendFileSync(join(files, 'f'), written);
    await restart();
    await write('f', '!');
    await node.files.syncFile('f');
    await node.files.syncFolder();
    await disks.losePower(n1);
    await restart();
    expect(await node.files.list()).toEqual(['f']);
    expect(await textOf('f')).toBe(`synced${written}!`);
  });

  test('undoes renames and removals unless the folder was synced', async () => {
    for (const name of ['a', 'b', 'c']) {
      await write(name, name);
      await node.files.syncFile(name);
    }
    await node.files.syncFolder();
    await node.files.rename('a', 'b');
    await node.files.remove('c');
    await write('d', 'd');
    await disks.losePower(n1, 'all-lost');
    await restart();
    expect(await node.files.list()).toEqual(['a', 'b', 'c']);
    expect(await Promise.all(['a', 'b', 'c'].map(textOf))).toEqual(['a', 'b', 'c']);
    await node.files.rename('a', 'b');
    await node.files.syncFolder();
    await disks.losePower(n1, 'all-lost');
    await restart();
    expect(await node.files.list()).toEqual(['b', 'c']);
  });

  test('may bring back what was truncated, unless that was synced', async () => {
    const found = new Set<string>();
    for (let times = 0; times < 20; times++) {
      await replaceFile(node.files, 'f', Buffer.from('abcdef'));
      await node.files.truncate('f', 2);
      await disks.losePower(n1);
      await restart();
      found.add(await textOf('f'));
    }
    expect(found).toEqual(new Set(['ab', 'abcdef']));
    await node.files.truncate('f', 1);
    await node.files.syncFile('f');
    await disks.losePower(n1);
    await restart();
    expect(await textOf('f')).toBe('a');
  });
});

describe('a faulty disk of a node on this host', () => {
  test('has a bit flipped until it is repaired', async () => {
    expect(await disks.damage(n1)).toBeUndefined();
    await replaceFile(node.files, 'f', Buffer.from('abcdef'));
    const description = await disks.damage(n1);
    expect(description).toMatch(/^bit \d+ of f$/);
    expect(await textOf('f')).not.toBe('abcdef');
    expect(await disks.read(n1)).toMatchObject({ damage: [description] });
    expect(injector.diskCauses(n1)).toHaveLength(1);
    await disks.repair(n1);
    expect(await textOf('f')).toBe('abcdef');
    expect(injector.diskCauses(n1)).toEqual([]);
  });

  test('is whole again after several bits that were flipped close to each other', async () => {
    await replaceFile(node.files, 'log', Buffer.from('synced'));
    for (let times = 0; times < 3; times++) await disks.damage(n1);
    await disks.repair(n1);
    expect(await textOf('log')).toBe('synced');
  });

  test('is not repaired where the damage was written over', async () => {
    await replaceFile(node.files, 'f', Buffer.from('abcdef'));
    await disks.damage(n1);
    await node.files.truncate('f', 0);
    await write('f', 'ABCDEF');
    await disks.repair(n1);
    expect(await textOf('f')).toBe('ABCDEF');
  });

  test('fails once to sync, and loses what it should have synced', async () => {
    await replaceFile(node.files, 'f', Buffer.from('synced'));
    await write('f', '1234');
    await disks.fail(n1, { of: 'sync', lasting: false });
    await sleep(3);
    await expect(node.files.syncFile('f')).rejects.toThrow('EIO');
    await node.files.syncFile('f');
    await disks.losePower(n1);
    await restart();
    expect(await textOf('f')).toBe('synced\0\0\0\0');
  });

  test('tears every write until it is repaired, in the next process too', async () => {
    await disks.fail(n1, { of: 'write', lasting: true });
    await restart();
    for (let times = 0; times < 2; times++) await expect(write('f', 'ab')).rejects.toThrow('EIO');
    await disks.repair(n1);
    await sleep(3);
    await write('f', 'ab');
  });

  test('syncs as slowly as asked', async () => {
    await disks.slow(n1, 60);
    await restart();
    const beganMs = performance.now();
    await node.files.syncFolder();
    expect(performance.now() - beganMs).toBeGreaterThan(55);
    expect(await disks.read(n1)).toMatchObject({ syncMs: 60, usualSyncMs: 0 });
  });
});

test('a node reports the operations that each fault of its disk affects', async () => {
  const none = { error: 0, full: 0, slow: 0 };
  expect(await disks.activity(n1)).toEqual({ isUsed: false, hits: none });
  await write('log', 'a');
  await disks.slow(n1, 1);
  await disks.fill(n1);
  await disks.fail(n1, { of: 'sync', lasting: true });
  await restart();
  expect(await disks.activity(n1)).toEqual({ isUsed: true, hits: none });
  await expect(write('log', 'b')).rejects.toThrow('ENOSPC');
  await expect(node.files.syncFile('log')).rejects.toThrow('EIO');
  expect((await disks.activity(n1)).hits).toEqual({ error: 1, full: 1, slow: 1 });
  await disks.fill(n1);
  expect((await disks.activity(n1)).hits).toEqual({ error: 1, full: 0, slow: 1 });
  expect([await injector.emptyDisk(n1), await injector.emptyDisk(n1)]).toEqual([true, false]);
});
