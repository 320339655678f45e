/** Runs `test/fixtures/programs/address-outcomes.ts`, and says what it must print. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { imagesForTests } from './docker.ts';

export type Layout = 'fixed' | '127.0.0.1' | '::1';

/** `prefix` may change the user. Rejects with the program's error. */
export async function addressOutcomes(
  runtime: 'process' | 'docker',
  layout: Layout,
  prefix: readonly string[] = [],
): Promise<unknown> {
  const folder = mkdtempSync(join(tmpdir(), 'addresses-'));
  const program = [process.execPath, 'test/fixtures/programs/address-outcomes.ts'];
  const args = [folder, runtime, layout, JSON.stringify(imagesForTests)];
  const { stdout } = await execa('env', [...prefix, ...program, ...args], { stdin: 'ignore' });
  return JSON.parse(stdout);
}

export function expectedOutcomes(layout: Layout, hasDatagrams = layout !== '::1'): object {
  const isFixed = layout === 'fixed';
  const reached = `b saw ${isFixed ? '203.0.113.2' : layout}`;
  const name = 'a.store.test';
  const addresses: unknown[] = [isFixed ? '203.0.113.2' : expect.any(String)];
  return {
    self: { hostname: name, variable: name, addresses, reverse: name },
    peer: reached,
    alias: reached,
    ...(hasDatagrams && { datagram: reached }),
    clientByAddress: expect.stringMatching(/^b saw/),
    clientByAlias: expect.stringMatching(/^b saw/),
    listeningPorts: [isFixed ? 14_701 : 24_701],
    probe: 'open',
    slowed: 'failed',
    cut: 'failed',
    ...(isFixed && { atInterface: reached, cutAtInterface: 'failed' }),
    clientCut: 'failed',
    healed: reached,
  };
}
