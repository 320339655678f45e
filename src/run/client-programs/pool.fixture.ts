/** A pool of real processes of the scripted client, which ends with the test. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { NodeId } from '../../core/model/ids.ts';
import type { ProgramSession } from './client-program.ts';
import { ClientPool, type PoolSpec } from './pool.ts';
import { connectThrough } from './session.ts';

const client = join(import.meta.dirname, '../../../test/fixtures/programs/scripted-client.ts');

export interface ScriptedPool {
  readonly pool: ClientPool;
  readonly folder: string;
  readonly said: readonly string[];
  readonly open: (host?: string, timeoutMs?: number) => Promise<ProgramSession>;
}

export function poolOf(mode = '', spec: Partial<PoolSpec> = {}): ScriptedPool {
  const folder = mkdtempSync(join(tmpdir(), 'dsp-clients-'));
  const said: string[] = [];
  const pool = new ClientPool({
    command: [process.execPath, client, mode],
    workingFolder: folder,
    folder,
    nodes: ['n1', 'n2'],
    sessions: 1,
    operationTimeoutMs: 200_000,
    readyTimeoutMs: 200_000,
    log: (line) => said.push(line),
    ...spec,
  });
  onTestFinished(async () => {
    await pool[Symbol.asyncDispose]();
    rmSync(folder, { recursive: true });
  });
  const open = async (host = 'up', timeoutMs = 200_000) => {
    const address = { host, port: 80, others: {} };
    const context = { client: 'c', node: 'n1' as NodeId, nodes: { n1: address }, options: {} };
    const connect = connectThrough(pool, ['get', 'put'], timeoutMs);
    return (await connect(address, context)) as ProgramSession;
  };
  return { pool, folder, said, open };
}

export const who = (session: ProgramSession): Promise<{ pid: number; waits: number }> =>
  session.call('who');
