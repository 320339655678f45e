import { randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { nodeId } from '../../core/model/ids.ts';
import { errorLine } from '../error-line.ts';
import {
  abandonedRuns,
  readRecords,
  recordRun,
  temporaryFolderOf,
} from '../leftovers/run-record.ts';
import { unguarded } from '../../core/host/confinement.ts';
import { startReaper } from '../reaper.ts';
import { groupState } from './group.ts';
import { startNodeProcess } from '../process/node-process.ts';
import { superviseRun, type Supervisor } from './supervisor.ts';

const program = (name: string) =>
  fileURLToPath(new URL(`../../../test/fixtures/programs/${name}.ts`, import.meta.url));

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));

const start = (name: string, supervisor: Supervisor, nodeFolder = folder) =>
  startNodeProcess(
    {
      node: nodeId(1),
      confinement: unguarded('tool'),
      file: process.execPath,
      arguments: [program(name)],
      environment: {},
      address: { host: '127.0.0.1', port: 1, others: {} },
      dataFolder: join(nodeFolder, 'data'),
      folder: nodeFolder,
    },
    supervisor,
  );

/** Whether any process of the group is running, including the leader's children. */
const groupLives = (pid: number): boolean => {
  try {
    return process.kill(-pid, 0);
  } catch {
    return false;
  }
};
const untilGone = (pid: number) =>
  vi.waitUntil(() => !groupLives(pid), { timeout: 10_000, interval: 20 });

describe('a node process', () => {
  test('is killed with its children', async () => {
    await using supervisor = superviseRun(folder);
    const node = start('idle-node', supervisor);
    await node.kill();
    expect(await node.ended).toBe('SIGKILL');
    expect(await node.state()).toBe('dead');
    await untilGone(node.pid);
  });

  test('can be stopped and continued, which its state shows', async () => {
    await using supervisor = superviseRun(folder);
    const node = start('idle-node', supervisor);
    await node.pause();
    expect(groupState(node.pid)).toBe('stopped');
    expect(await node.state()).toBe('paused');
    await node.resume();
    expect(groupState(node.pid)).toBe('running');
    expect(await node.state()).toBe('running');
  });

  test('that exits unexpectedly reports its status, and its output is kept', async () => {
    await using supervisor = superviseRun(folder);
    expect(await start('failing-node', supervisor).ended).toBe('exit code 3');
    expect(errorLine(folder, { stderr: 0, stdout: 0 })).toBe('no disk today');
  });
});

describe('a supervisor', () => {
  test('leaves nothing running when it is disposed of, stopped nodes neither', async () => {
    const pids: number[] = [];
    {
      await using supervisor = superviseRun(folder);
      const nodes = [start('idle-node', supervisor), start('idle-node', supervisor)];
      await nodes[0]!.pause();
      pids.push(...nodes.map(({ pid }) => pid));
      expect(pids.every(groupLives)).toBe(true);
    }
    for (const pid of pids) await untilGone(pid);
  });

  test('leaves nothing running after kill -9 of the controller, stopped nodes neither', async () => {
    const controller = execa(process.execPath, [program('lonely-controller'), folder], {
      reject: false,
      buffer: false,
    });
    const pids = await firstLine(controller.stdout);
    expect(pids).toHaveLength(2);
    expect(pids.map(groupState)).toEqual(['stopped', 'running']);
    const temporary = temporaryFolderOf(readRecords().find((run) => run.folder === folder)!);
    expect(readdirSync(temporary)).toEqual(['n1']);
    controller.kill('SIGKILL');
    await controller;
    for (const pid of pids) await untilGone(pid);
    await vi.waitUntil(() => !abandonedRuns().some((run) => run.folder === folder), {
      timeout: 10_000,
    });
    expect(existsSync(temporary)).toBe(false);
  });

  test.runIf(process.platform === 'linux')(
    'leaves no node that its controller had no time to report, and spares those of other runs',
    async () => {
      await using supervisor = superviseRun(folder);
      const [unreported, other] = ['killed', 'killed-not'].map((run) =>
        start('idle-node', supervisor, join(folder, run, 'nodes', 'n1')),
      );
      const record = recordRun('process', randomUUID(), join(folder, 'killed'));
      const reaper = startReaper(import.meta.url, record);
      reaper.stdin.end();
      await reaper;
      expect(await unreported!.ended).toBe('SIGKILL');
      expect(await other!.state()).toBe('running');
      await other!.kill();
    },
  );

  test('has a temporary folder whose path leaves room for the name of a socket', async () => {
    let temporary: string;
    {
      await using supervisor = superviseRun(folder);
      temporary = supervisor.temporaryFolder;
      mkdirSync(temporary);
    }
    expect(existsSync(temporary)).toBe(false);
    expect(Buffer.byteLength(relative(tmpdir(), temporary))).toBeLessThan(40);
  });
});

function firstLine(output: NodeJS.ReadableStream): Promise<number[]> {
  return new Promise((resolve) => {
    let text = '';
    output.on('data', (chunk: Buffer) => {
      text += chunk.toString();
      if (text.includes('\n')) resolve(JSON.parse(text.split('\n')[0]!) as number[]);
    });
  });
}
