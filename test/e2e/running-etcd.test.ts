/** The examples of the manual, on an etcd that was started by hand on three hosts with sshd. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readHistory } from '../../src/store/read-history.ts';
import { filesIn } from '../support/document.ts';
import { launcher } from '../support/dsp.ts';
import { untilViolation } from '../support/find-bug.ts';
import { hasProgram } from '../support/needs.ts';
import { type OwnProject, ownProject } from '../support/own-project.ts';
import { hasSshHosts, type SshHosts, sshHosts } from '../support/ssh-hosts.ts';

const addresses = ['10.77.0.1', '10.77.0.2', '10.77.0.3'];
const members = addresses.map((host, index) => `n${index + 1}=http://${host}:2380`);

const startEtcd = `#!/bin/sh
kill -0 "$(cat /run/etcd.pid 2>/dev/null)" 2>/dev/null && exit
host=$(cat /run/address)
etcd --name "n\${host##*.}" --data-dir /run/etcd --initial-cluster ${members.join()} \\
  --listen-peer-urls "http://$host:2380" --initial-advertise-peer-urls "http://$host:2380" \\
  --listen-client-urls "http://$host:2379" --advertise-client-urls "http://$host:2379" \\
  </dev/null >>/run/etcd.log 2>&1 &
echo $! >/run/etcd.pid
`;

describe.runIf(hasSshHosts() && hasProgram('etcd', 'etcd'))('etcd on three hosts', () => {
  let project: OwnProject;
  let hosts: SshHosts;
  const onAll = (script: string) => Promise.all(addresses.map((host) => hosts.ssh(host, script)));
  const dsp = (line: string) =>
    execa(
      hosts.inside[0],
      [...hosts.inside.slice(1), process.execPath, launcher, ...line.split(' ')],
      {
        cwd: project.folder,
        reject: false,
        env: { CI: 'true', NO_COLOR: '1', TMPDIR: project.elsewhere },
      },
    );

  beforeAll(async () => {
    project = await ownProject([]);
    const config = filesIn('docs/guides/running-clusters.md')('dsp.config.ts');
    project.write('package.json', '{ "type": "module" }');
    project.write('isolate.ts', filesIn('docs/guides/scenarios.md')('isolate.ts'));
    project.write(
      'dsp.config.ts',
      `import { isolate } from './isolate.ts';\n${config.replace("system: 'staging'", '$&, nemeses: { isolate }')}`,
    );
    hosts = await sshHosts(project.folder, addresses);
    writeFileSync(join(project.folder, 'bin', 'start-etcd'), startEtcd, { mode: 0o755 });
    await onAll('start-etcd');
    // A member answers once the cluster has a leader.
    const ask = `exec 3<>/dev/tcp/$(cat /run/address)/2379 && printf 'GET /version HTTP/1.0\\r\\n\\r\\n' >&3 && read <&3`;
    await onAll(`until (${ask}) 2>/dev/null; do sleep 0.2; done`);
  });

  afterAll(async () => {
    await hosts?.[Symbol.asyncDispose]();
    project?.[Symbol.dispose]();
  });

  async function expectUntouched(): Promise<void> {
    expect(await onAll('nft list tables')).toEqual(['', '', '']);
    for (const state of await onAll('grep State /proc/$(cat /run/etcd.pid)/status'))
      expect(state).toMatch(/running|sleep/);
  }

  test('the examples have no type errors', async () => {
    project.write('alone.ts', filesIn('docs/guides/running-clusters.md')('dsp.config.ts'));
    expect((await project.typeErrors('alone.ts')) + (await project.typeErrors('isolate.ts'))).toBe(
      '',
    );
  });

  test.each(['kill', 'pause', 'isolate'])(
    'it is valid under %s, and left running',
    async (name) => {
      const { exitCode, stdout, stderr } = await dsp(
        `test --nemesis ${name} --option ${name}.target=leader --seed 1 --time-limit 8 --calm-seconds 1,1 --fault-seconds 3,3 --status-timeout-ms 2000 --out ${name}`,
      );
      expect(exitCode, stdout + stderr).toBe(0);
      const folder = join(project.folder, name, 'latest');
      const first = [...readHistory(folder).entries].find(
        ({ process, f, type }) =>
          process === `nemesis:${name}` && f === 'start' && type !== 'invoke',
      );
      expect(first).toMatchObject({ type: 'ok', value: { evidence: { hitsLeader: true } } });
      expect(readFileSync(join(folder, 'dsp.log'), 'utf8')).toMatch(`${name} of n`);
      await expectUntouched();
    },
  );

  test('serializable reads of an isolated member are stale', async () => {
    const { exitCode, stdout, stderr } = await dsp(
      `test --nemesis isolate --option reads=serializable ${untilViolation} --calm-seconds 1,1 --fault-seconds 5,5`,
    );
    expect(exitCode, stdout + stderr).toBe(1);
    expect(stderr).toContain('add rule ip dsp in ip saddr { 10.77.0.2, 10.77.0.3 } drop');
    await expectUntouched();
  });
});
