import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { replaceFile } from '../../../nodes/sdk/files.ts';
import { faultyHost } from '../../../nodes/sdk/host/node-host.ts';
import { nodeId, type Link } from '../../core/model/ids.ts';
import { seededRandom } from '../../core/random.ts';
import { freePort } from '../../network/links/free-port.ts';
import { probe, startNode } from '../../network/links/node.fixture.ts';
import { agentAt, type Agent, type AgentConfig } from './agent.ts';
import { containerFaults } from './host-faults.ts';
import { agentProber } from './prober.ts';

const n1 = nodeId(1);
const n2 = nodeId(2);
const program = fileURLToPath(new URL('./agent-main.ts', import.meta.url));

let folder: string;
let agent: Agent;
let stop: () => Promise<unknown>;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'dsp-agent-'));
  const port = await freePort('127.0.0.1');
  const faulty = { nodes: [n1, n2], seed: 's', diskModel: 'linux' as const, disksIn: folder };
  const config: AgentConfig = { host: '127.0.0.1', port, faulty };
  const running = execa(process.execPath, [program, JSON.stringify(config)], { reject: false });
  stop = () => {
    running.kill('SIGKILL');
    return running;
  };
  agent = agentAt(`http://127.0.0.1:${port}`);
  await vi.waitUntil(() => agent.isReady(), { timeout: 20_000, interval: 20 });
});
afterEach(async () => {
  agent[Symbol.dispose]();
  await stop();
  rmSync(folder, { recursive: true });
});

test('the agent sees what a probe from here would see', async () => {
  const link = { from: n1, to: n2 } satisfies Link;
  const prober = agentProber(agent, () => probe);
  await using node = await startNode();
  expect(await prober.probe(link, node.address, 5000)).toMatchObject({
    link,
    forward: 'open',
    backward: 'open',
  });
  const closed = { host: '127.0.0.1', port: await freePort('127.0.0.1') };
  expect(await prober.probe(link, closed, 5000)).toMatchObject({
    forward: 'refused',
    backward: 'refused',
  });
  expect(await prober.accepts(node.address, 5000)).toBe(true);
  expect(await prober.accepts(closed, 5000)).toBe(false);
});

describe('the agent beside the disks of nodes', () => {
  const nodeOn = (id: string) => faultyHost(join(folder, id), seededRandom(1));

  test('sets the clock of one node off, and not that of another', async () => {
    const { clocks } = containerFaults(agent);
    await clocks.offset(n1, 60_000);
    await using first = nodeOn(n1);
    await using second = nodeOn(n2);
    expect(first.wallNow() - Date.now()).toBeCloseTo(60_000, -2);
    expect(second.wallNow() - Date.now()).toBeCloseTo(0, -2);
    const { wallMs, trueMs } = await clocks.read(n1);
    expect(wallMs - trueMs).toBeCloseTo(60_000, 0);
  });

  test('damages and repairs the disk of a node that is dead, whose end that explains', async () => {
    const faults = containerFaults(agent);
    const killed: string[] = [];
    const disks = faults.disks({
      whileDead: (node, act) => (killed.push(node), act()),
      onDiskFreed() {},
    });
    await using node = nodeOn(n1);
    await replaceFile(node.files, 'f', Buffer.from('abcdef'));
    const description = await disks.damage(n1);
    expect(await disks.read(n1)).toMatchObject({ damage: [description] });
    for (const each of [n1, n2]) await faults.examine(each);
    expect([n1, n2].map((id) => faults.diskCauses(id).length)).toEqual([1, 0]);
    await disks.repair(n1);
    await faults.examine(n1);
    expect(faults.diskCauses(n1)).toEqual([]);
    expect(killed).toEqual([n1, n1]);
    expect(Buffer.from((await node.files.read('f'))!).toString()).toBe('abcdef');
  });

  test('empties the disk of one node, which may then write again', async () => {
    await using first = nodeOn(n1);
    await using second = nodeOn(n2);
    for (const { files } of [first, second]) await replaceFile(files, 'f', Buffer.from('abc'));
    await containerFaults(agent).emptyDisk(n1);
    expect(await first.files.list()).toEqual([]);
    expect(await second.files.list()).toEqual(['f']);
    await using restarted = nodeOn(n1);
    await replaceFile(restarted.files, 'g', Buffer.from('abc'));
    expect(await restarted.files.list()).toEqual(['g']);
  });

  test('says why it could not do what it was asked, and is named where it is gone', async () => {
    const { clocks } = containerFaults(agent);
    const refusal = (message: RegExp) => ({
      code: 'environment',
      message: expect.stringMatching(message) as string,
    });
    rmSync(join(folder, n1), { recursive: true });
    await expect(clocks.offset(n1, 1)).rejects.toMatchObject(refusal(/^the agent .* ENOENT/));
    await stop();
    await expect(clocks.offset(n2, 1)).rejects.toMatchObject(refusal(/^the agent .* at 127\./));
  });
});
