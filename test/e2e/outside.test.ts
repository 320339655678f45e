/** What nodes can reach outside their cluster. All of it is a mock that the test starts. */
import { once } from 'node:events';
import { realpathSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, describe, expect, test } from 'vitest';
import { dockerForTests, leftInDocker } from '../support/docker.ts';
import { dsp, isolatedFolder } from '../support/dsp.ts';
import {
  asUser,
  hasContainerNetworks,
  hasNetworks,
  hasUserNamespaces,
} from '../support/networks.ts';

const full = { tags: 'full' };

const docker = await dockerForTests();

let folder: string;
beforeEach(() => {
  const isolated = isolatedFolder();
  folder = isolated.folder;
  return isolated.remove;
});

/** Gives the command a hosts file with the mock's name, and no real resolver. */
function withTestNames(command: readonly string[]) {
  writeFileSync(join(folder, 'hosts'), '127.0.0.1 localhost pay.test\n');
  writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.99\nsearch corp.test\n');
  const script =
    'for f in hosts resolv.conf; do mount --bind "$0/$f" /etc/$f || exit; done; exec "$@"';
  return execa('unshare', ['--mount', 'sh', '-c', script, folder, ...command], { stdin: 'ignore' });
}

describe.runIf(hasContainerNetworks && hasUserNamespaces()).each(['process', 'docker'])(
  '%s',
  (runtime) => {
    test.runIf(runtime === 'process' || docker !== undefined).each([
      ['as root', []],
      ['without root', asUser],
    ])(
      '%s, only the addresses in outside are reached, and the others are named',
      runtime === 'docker' ? full : {},
      async (_, user) => {
        const program = [
          process.execPath,
          'test/fixtures/programs/outside-calls.ts',
          folder,
          runtime,
        ];
        const { stdout } = await withTestNames([...user, ...program]);
        expect(JSON.parse(stdout)).toEqual({
          udp: 'sent',
          blocked: Array(5).fill('ECONNREFUSED'),
          allowed: ['db', 'db', 'db', 'pay'],
          arrived: ['db', 'db', 'db', 'pay'],
          named: [
            'n1 host.docker.internal:other',
            'n1 localhost:gateway',
            'n1 localhost:gateway udp',
            'n1 localhost:other',
            'n1 mail.test:pay',
            'n1 pay.test:other',
          ],
        });
        if (docker !== undefined) expect(await leftInDocker(docker, folder)).toEqual([]);
      },
    );
  },
);

describe.runIf(hasNetworks)('a service that calls a server of this host', () => {
  async function run(
    command: string,
    env: (address: string) => Record<string, string> = () => ({}),
  ) {
    let requests = 0;
    await using mock = createServer((_, response) => response.end(String(++requests)));
    await once(mock.listen(0, '127.0.0.1'), 'listening');
    const { port } = mock.address() as AddressInfo;
    const config = '--config test/fixtures/configs/needs-outside.config.ts';
    const flags = `${config} --option outside=${port} --nemesis none --time-limit 1 --out ${folder}`;
    const { exitCode, stdout, stderr } = await dsp(`${command} ${flags}`, env(`localhost:${port}`));
    const output = `${stderr}${stdout}`.replaceAll(/\s+/g, ' ');
    return { exitCode, output, requests, line: `outside: ['localhost:${port}']` };
  }

  test('ends the run with the line to add if it depends on it', async () => {
    const { exitCode, output, requests, line } = await run('test');
    expect({ exitCode, requests }, output).toEqual({ exitCode: 69, requests: 0 });
    expect(output).toContain(line);
  });

  test('prints the folder of a failed start, though its path has "session"', full, async () => {
    const { exitCode, output } = await run('test --ready-timeout-ms 1');
    expect(exitCode, output).toBe(69);
    expect(output).toContain(`${basename(realpathSync(join(folder, 'latest')))}/report.html`);
  });

  test('works with that line', async () => {
    const { exitCode, output, requests } = await run('test', (ALLOWED) => ({ ALLOWED }));
    expect(exitCode, output).toBe(0);
    expect(requests).toBeGreaterThan(0);
    expect(output).not.toMatch(/blocked|not isolated/);
  });

  test.each(['test', 'campaign --seeds 1'])('is named by a valid dsp %s', full, async (command) => {
    const { exitCode, output, requests, line } = await run(command, () => ({ OPTIONAL: '1' }));
    expect({ exitCode, requests }, output).toEqual({ exitCode: 0, requests: 0 });
    expect(output).toContain(line);
  });

  test('reaches it in the host’s network, of which a campaign warns once', full, async () => {
    const { output, requests } = await run('campaign --seeds 2 --quiet --network host');
    expect(output.match(/this run is not isolated/g), output).toHaveLength(1);
    expect(requests).toBeGreaterThan(0);
  });
});
