/**
 * What it takes to add a pattern: its folder, a line in the registry, and a system that uses it.
 *
 * `test/fixtures/new-pattern` has such a folder and a small system. They are put into a copy of the
 * sources, with the lines that a contributor would write, and nothing else is changed there.
 */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Report } from '../../src/report/model.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { copyOfSources } from '../support/copy-of-sources.ts';

const { folder: copy, register, dsp, typecheck, remove } = copyOfSources();
afterAll(remove);

beforeAll(() => {
  cpSync('test/fixtures/new-pattern', copy, { recursive: true });
  register('nodes/patterns/registry.ts', {
    import: "import { idBlockPattern } from './id-block/pattern.ts';",
    after: 'export const patterns = {',
    line: "'id-block': idBlockPattern,",
  });
  register('nodes/systems.ts', {
    import: "import { idServer } from './id-server/system.ts';",
    after: 'export const systems = {',
    line: "'id-server': idServer,",
  });
  register('nodes/simulated-systems.ts', {
    import: "import { idServerNode, openSession as openIdSession } from './id-server/node.ts';",
    after: 'export const simulatedSystems: Readonly<Record<string, SimulatedSystem>> = {',
    line: "'id-server': { program: idServerNode, connect: openIdSession },",
  });
});

describe('a pattern that is a folder and a line of the registry', () => {
  const simulated = ['test', '--pattern', 'id-block', '--runtime', 'sim', '--seed', '1', '--json'];

  test('compiles, and does not without the line', async () => {
    expect(await typecheck()).toMatchObject({ stdout: '', exitCode: 0 });
    const registry = join(copy, 'nodes/patterns/registry.ts');
    const text = readFileSync(registry, 'utf8');
    writeFileSync(registry, text.replace("  'id-block': idBlockPattern,\n", ''));
    const { stdout } = await typecheck();
    writeFileSync(registry, text);
    expect(stdout).toMatch(/registry\.ts.*'"id-block-taken"' is missing/);
  });

  test('is listed, with its bug and its invariant', async () => {
    const listed = async (section: string) =>
      JSON.parse((await dsp('list', section, '--json')).stdout) as unknown;
    expect(await listed('patterns')).toContainEqual(
      expect.objectContaining({ name: 'id-block', system: 'id-server', bugs: ['end-in-memory'] }),
    );
    expect(await listed('bugs')).toContainEqual(
      expect.objectContaining({ name: 'id-block/end-in-memory', system: 'id-server' }),
    );
    expect(await listed('checkers')).toContainEqual(
      expect.objectContaining({ name: 'id-blocks-are-apart' }),
    );
  });

  test('is tested by its name, and judged by its invariant', async () => {
    const { stdout, exitCode } = await dsp(...simulated);
    expect(exitCode).toBe(0);
    const { checks } = JSON.parse(stdout) as VerdictFile;
    expect(checks).toContainEqual(
      expect.objectContaining({ checker: 'id-blocks-are-apart', verdict: { verdict: 'valid' } }),
    );
  });

  test('has its bug found by workload and invariant, and its events in the report', async () => {
    const { stdout, exitCode } = await dsp(...simulated, '--bug', 'id-block/end-in-memory');
    expect(exitCode).toBe(1);
    const { findings } = JSON.parse(stdout) as VerdictFile;
    const types = new Set(findings.map(({ type }) => type));
    expect(types).toEqual(new Set(['duplicate-id', 'id-blocks-are-apart']));
    const html = readFileSync(join(copy, 'results/latest/report.html'), 'utf8');
    const data = /<script type="application\/json" id="report-data">(.*?)<\/script>/s.exec(
      html,
    )![1]!;
    expect((JSON.parse(data) as Report).marks).toContainEqual(
      expect.objectContaining({
        event: 'id-block-taken',
        description: 'from 1, to 10',
        role: { change: 'taken', description: 'owns a block of ids' },
      }),
    );
  });

  test('is part of the selftest', async () => {
    const selftest = ['selftest', '--pattern', 'id-block', '--right-seeds', '0', '--json'];
    const { stdout, exitCode } = await dsp(...selftest);
    expect(JSON.parse(stdout)).toMatchObject({ hunts: [{ system: 'id-server', found: true }] });
    expect(exitCode).toBe(0);
  });
});
