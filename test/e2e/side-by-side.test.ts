/** Runs that share a temporary folder, as the jobs of a CI runner do. */
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test, vi } from 'vitest';
import { signalNode } from '../../src/runtimes/supervisor/group.ts';
import type { VerdictFile } from '../../src/store/verdict-file.ts';
import { dsp, isolatedFolder, launcher } from '../support/dsp.ts';
import { hasUserNamespaces } from '../support/networks.ts';

const runs = 20;
const zones = ['UTC0', 'JST-9', 'PST8', 'IST-5:30', 'NZST-12'];

/** No /proc, so that dsp has to ask `ps`. */
const imitateMac = `Object.defineProperty(process, 'platform', { value: 'darwin' });
const fs = require('node:fs');
for (const name of ['readFileSync', 'readdirSync', 'readlinkSync', 'statSync']) {
  const real = fs[name];
  fs[name] = (path, ...rest) => real(/^\\/proc\\b/.test(path) ? '/no' + path : path, ...rest);
}
require('node:module').syncBuiltinESMExports();
`;

const asRoot = process.getuid?.() === 0 ? [] : ['--map-current-user'];
const inPidNamespace = ['unshare', ...asRoot, '--pid', '--fork', '--kill-child', '--mount-proc'];

/**
 * A node of Maelstrom's echo workload. It starts only when the gate exists, so that all runs are
 * alive at once however slow the host is, and it fails if the file on its disk is gone by then.
 */
const node = `#!/bin/sh
echo mine > "$DSP_NODE_DATA/file"
until [ -e "$GATE" ]; do sleep 1; done
[ -e "$DSP_NODE_DATA/file" ] || exit 1
exec "$NODE" "$0.mjs"
`;

const echo = `import { createInterface } from 'node:readline';
for await (const line of createInterface({ input: process.stdin })) {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
}
`;

test.runIf(hasUserNamespaces())(
  'twenty runs in different time zones and pid namespaces keep their files and are valid',
  { timeout: 900_000 },
  async () => {
    const { folder, remove } = isolatedFolder();
    onTestFinished(remove);
    const mac = join(folder, 'mac.cjs');
    const program = join(folder, 'node');
    writeFileSync(mac, imitateMac);
    writeFileSync(program, node, { mode: 0o755 });
    writeFileSync(`${program}.mjs`, echo);
    const gateOf = (index: number) => join(folder, `gate-${index}`);
    const disks = () => globSync('results-*/*/*/nodes/*/data/file', { cwd: folder });

    const start = (index: number) => {
      const [file, ...prefix] = index % 2 === 0 ? inPidNamespace : ['env'];
      const flags = `test --system maelstrom --workload maelstrom-echo --option bin=${program} --nemesis none --concurrency 1 --nodes 1 --time-limit 1 --ready-timeout-ms 600000 --json --out ${folder}/results-${index}`;
      const running = execa(file!, [...prefix, process.execPath, launcher, ...flags.split(' ')], {
        reject: false,
        stdin: 'ignore',
        detached: true,
        env: {
          TZ: zones[index % zones.length]!,
          GATE: gateOf(index),
          NODE: process.execPath,
          NODE_OPTIONS: index % 3 === 0 ? `--require ${mac}` : '',
        },
      });
      onTestFinished(() => {
        if (running.nodeChildProcess.exitCode === null) signalNode(running.pid!, 'SIGKILL');
      });
      return running;
    };

    // Each run looks for leftovers at its start, and finds all earlier ones.
    const started = [];
    for (let index = 0; index < runs; index++) {
      const running = start(index);
      started.push(running);
      const hasStarted = () => disks().some((disk) => disk.startsWith(`results-${index}/`));
      await vi.waitUntil(() => hasStarted() || running.nodeChildProcess.exitCode !== null, waiting);
      if (running.nodeChildProcess.exitCode !== null) expect.fail((await running).stderr);
    }
    for (const out of ['results-0', 'results-1', 'results-3'])
      expect((await dsp(['clean', '--out', join(folder, out)], noDocker(folder))).exitCode).toBe(0);
    expect(disks()).toHaveLength(runs);

    // One after the other, because an overloaded host would make the verdicts `unknown`.
    for (const [index, running] of started.entries()) {
      writeFileSync(gateOf(index), '');
      const { stdout, stderr, exitCode } = await running;
      expect(exitCode, stdout + stderr).toBe(0);
      expect((JSON.parse(stdout) as VerdictFile).verdict).toBe('valid');
      expect(disks()).toHaveLength(runs - index - 1);
    }
    for (const log of globSync('results-*/*/*/dsp.log', { cwd: folder }))
      expect(readFileSync(join(folder, log), 'utf8')).not.toContain('had left');
    expect(globSync('tmp/dsp-*/*', { cwd: folder })).toEqual([]);
  },
);

const waiting = { timeout: 200_000, interval: 100 };

/** Leftovers in Docker are those of other tests. */
const noDocker = (folder: string) => ({ DOCKER_HOST: `unix://${folder}/no-docker.sock` });
