/**
 * Faults of the disk of a server in a container, which knows nothing of them: Redis, in an image
 * that has no shell, and not as root.
 */
import { globSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { readRecords } from '../../src/runtimes/leftovers/run-record.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { dsp, freshFolder } from '../support/dsp.ts';
import { firstViolation } from '../support/find-bug.ts';
import { canServeDisks } from '../support/served-disk.ts';
import { hasProgram } from '../support/needs.ts';

const docker = await dockerForTests();
const hasRedis = hasProgram('redis', 'redis-server');

/** Makes an image of this host's server and its libraries, with the cache that locates them. */
const makeImage = `
  server=$(command -v redis-server)
  for file in $server /etc/ld.so.cache $(ldd $server | grep -o '/[^ ]*')
  do install -D "$file" "$1/root$file"
  done
  install -d -o 999 -g 999 -m 700 "$1/root/data"
  tar -C "$1/root" -c . | docker import --change 'VOLUME /data' --change 'USER 999:999' - "$2"`;

describe.runIf(docker !== undefined && hasRedis && canServeDisks())(
  'Redis in a container, on a disk with faults',
  () => {
    const image = `dsp-test-redis:${process.pid}`;
    let out: string;
    beforeAll(async () => {
      const folder = freshFolder();
      await execa('sh', ['-ec', makeImage, 'sh', folder, image]);
      rmSync(folder, { recursive: true });
    });
    afterAll(() => docker!.getImage(image).remove());
    beforeEach(() => void (out = freshFolder()));
    afterEach(async () => {
      expect(await leftInDocker(docker!, out)).toEqual([]);
      rmSync(out, { recursive: true, force: true });
    });

    const config = 'test/fixtures/configs/redis-log.config.ts';
    const stockConfig = 'test/fixtures/configs/redis-stock.config.ts';
    const start = (flags: string, seed = 1) =>
      dsp(
        `test --runtime docker --config ${config} --image redis=${image} --out ${out} --json ` +
          `--calm-seconds 1 --fault-seconds 0.5 --seed ${seed} ${flags}`,
      );
    const run = async (flags: string, seed = 1) =>
      JSON.parse((await start(`--time-limit 5 ${flags}`, seed)).stdout) as VerdictFile;

    test('loses what it has not synced in a power failure', async () => {
      const verdict = await firstViolation((seed) =>
        run('--nemesis power-loss --option disk.model=ordered --option fsync=no', seed),
      );
      expect(verdict, verdict.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
      expect(verdict.findings[0]?.type).toBe('lost-element');
      expect(globSync('*/*/disks/*/n1/appendonlydir/*.aof', { cwd: out })).not.toEqual([]);
    });

    test('loses nothing if it syncs, and its files are kept if asked for', async () => {
      // A failed sync may leave zeros in the log, on which Redis refuses to start.
      const verdict = await run(
        '--nemesis power-loss,disk-error,disk-full --option disk.model=ordered --option disk-error.of=write --option fsync=always --keep',
      );
      expect(verdict, verdict.summary).toMatchObject({ verdict: 'valid' });
      const [archive] = globSync('*/*/nodes/n1/data.tar', { cwd: out });
      const { stdout } = await execa('tar', ['-tf', join(out, archive!)]);
      expect(stdout).toMatch(/^data\/appendonlydir\/.*\.aof$/m);
    });

    test('its crash images pass if it syncs, and fail if not', { tags: 'full' }, async () => {
      const sweep = async (fsync: string) => {
        const { stdout } = await dsp(
          `sweep --runtime docker --config ${stockConfig} --image redis=${image} --out ${out} --json ` +
            `--seed 1 --depth first --only crash-images:load --option disk.model=ordered --option fsync=${fsync}`,
        );
        return JSON.parse(stdout) as VerdictFile;
      };
      const synced = await sweep('always');
      expect(synced, synced.summary).toMatchObject({ verdict: 'valid' });
      expect(synced.sweepPoints!.states.tried).toBeGreaterThan(0);
      const unsynced = await sweep('no');
      expect(unsynced, unsynced.summary).toMatchObject({ verdict: 'invalid', kind: 'safety' });
      expect(unsynced.findings[0]).toMatchObject({ cluster: 2 });
    });

    test('the script of a kept disk mounts all its volumes', { tags: 'full' }, async () => {
      const { exitCode, stdout } = await dsp(
        'sweep --runtime docker --config test/fixtures/configs/redis-volume.config.ts ' +
          `--image redis=${image} --out ${out} --seed 1 --only power-loss:all --option disk.model=ordered`,
      );
      expect(exitCode, stdout).toBe(1);
      const [script] = globSync('latest/disks/*/n1.sh', { cwd: out });
      const server = execa('sh', [join(out, script!)], { env: { TMPDIR: out }, reject: false });
      for await (const line of server) if (line.includes('Ready to accept')) server.kill();
      expect((await server).stdout).toContain('DB loaded from append only file');
    });

    test('leaves nothing if the controller is killed while its container starts', async () => {
      const running = start('--nemesis power-loss --time-limit 60');
      const mounted = () => {
        const run = readRecords().find(
          ({ folder, runtime }) => folder.startsWith(out) && runtime === 'docker',
        );
        return run && readFileSync('/proc/self/mountinfo', 'utf8').includes(run.runId) && run.runId;
      };
      const runId = await vi.waitUntil(mounted, { timeout: 60_000, interval: 2 });
      running.kill('SIGKILL');
      await running;
      const left = () => leftInDocker(docker!, out);
      await vi.waitUntil(async () => (await left()).length === 0, { timeout: 60_000 });
      expect(readFileSync('/proc/self/mountinfo', 'utf8')).not.toContain(runId);
    });
  },
);
