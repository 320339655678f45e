/** What `dsp init` drafts for a cluster runs, and a bug in its client is never a verdict. */
import { cpSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { hasProgram } from '../support/needs.ts';
import { ownProject, type OwnProject } from '../support/own-project.ts';

let project: OwnProject;
beforeAll(async () => void (project = await ownProject()));
afterAll(() => project[Symbol.dispose]());

/** Drafts the fixture's store in a new folder. `run` tests it with an edited configuration. */
async function drafted(name: string, ...flags: string[]) {
  const folder = join(project.folder, name);
  cpSync(new URL('../fixtures/local-cluster', import.meta.url), folder, { recursive: true });
  symlinkSync(new URL('../../node_modules', import.meta.url), join(folder, 'node_modules'));
  expect(await project.dsp('init', name, ...flags)).toMatchObject({ exitCode: 0, stderr: '' });
  const config = join(name, 'dsp.config.mts');
  const text = readFileSync(join(project.folder, config), 'utf8');
  expect(text.split('\n').length).toBeLessThan(30);
  expect(await project.typeErrors(config)).toBe('');
  const run = (edited: string) => {
    project.write(config, edited);
    const settings =
      '--nemesis none --time-limit 4 --rate 20 --concurrency 3 --operation-timeout-ms 5000';
    return project.dsp('test', '--config', config, ...settings.split(' '));
  };
  return { folder, text, run };
}

const usageError = (message: string) => ({
  exitCode: 64,
  stderr: expect.stringContaining(message),
});

test('a Procfile with a .proto file needs no edit, and leaves no data in the checkout', async () => {
  const { folder, text, run } = await drafted('grpc');
  expect(await run(text)).toMatchObject({ exitCode: 0 });
  expect(readdirSync(folder).filter((name) => name.startsWith('key-'))).toEqual([]);
  expect(await run(text.replace('pair:', 'pairs:'))).toMatchObject(
    usageError('WriteRequest has no field pairs'),
  );
});

test('an HTTP client gives a verdict only once both paths are right', async () => {
  const { text, run } = await drafted('http', '--client', 'http');
  expect(await run(text)).toMatchObject(usageError('the client is not finished'));
  const wrongRead = text.replace('FILL-IN', 'kv').replace('FILL-IN', 'keys');
  expect(await run(wrongRead)).toMatchObject(usageError('get has never found a value'));
  expect(await run(text.replaceAll('FILL-IN', 'kv'))).toMatchObject({ exitCode: 0 });
});

test.runIf(hasProgram('etcd', 'etcd'))(
  "a Compose file's own etcd servers are tested, and do not pass unless they are joined",
  async () => {
    mkdirSync(join(project.folder, 'etcd'));
    const command =
      'etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://localhost:2379';
    const member = { image: 'etcd:3.5', command, environment: { ETCD_DATA_DIR: '/data' } };
    project.write(
      'etcd/compose.yaml',
      JSON.stringify({ services: { etcd1: member, etcd2: member, etcd3: member } }),
    );
    await project.dsp('init', 'etcd');
    const { exitCode, stdout, stderr } = await project.dsp(
      'test',
      '--config',
      'etcd/dsp.config.mts',
    );
    expect(stderr).toContain('the installed etcd stands in');
    expect(stdout + stderr).toContain('not joined into one cluster');
    expect(exitCode).toBe(69);
  },
);

test("the client program calls the store's command-line client", async () => {
  const { text, run } = await drafted('program', '--client', 'program');
  expect(await run(text)).toMatchObject(usageError('the client is not finished'));
  expect(await run(text.replace("'FILL-IN'", "'python3', 'kvctl.py'"))).toMatchObject({
    exitCode: 0,
  });
});
