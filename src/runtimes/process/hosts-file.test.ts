import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { isAvailable } from '../../../test/support/needs.ts';
import { noHostsFile, underHostsFile, withDnsAfterFiles } from './hosts-file.ts';

let folder: string;
beforeEach(() => void (folder = mkdtempSync(join(tmpdir(), 'dsp-test-'))));
afterEach(() => rmSync(folder, { recursive: true, force: true }));
afterEach(() => vi.unstubAllEnvs());

const ownHosts = () => readFileSync('/etc/hosts', 'utf8');

/** Runs the command with a hosts file that maps `n2` to 127.200.0.7. */
function run(...command: readonly string[]) {
  const hostsFile = join(folder, "the run's hosts");
  writeFileSync(hostsFile, '127.200.0.7 n2\n');
  const [file, ...args] = underHostsFile(hostsFile, command);
  return execa(file!, args, { reject: false });
}

describe.runIf(isAvailable('namespaces', noHostsFile()))('under a hosts file', () => {
  test("a process finds it at /etc/hosts, and the host's own file is unchanged", async () => {
    const before = ownHosts();
    const running = run('sh', '-c', 'cat /etc/hosts && read -r _');
    let seen = '';
    running.stdout.on('data', (text) => (seen += String(text)));
    await vi.waitUntil(() => seen !== '', { timeout: 10_000 });
    expect(seen).toBe('127.200.0.7 n2\n');
    // Checked while the process is running.
    expect(ownHosts()).toBe(before);
    running.stdin.end();
    await running;
    expect(ownHosts()).toBe(before);
  });

  test('a name in the file resolves to its address, and other names do not resolve', async () => {
    const look = `require('dns').lookup('n2', (_, address) => console.log(address))`;
    const lookUp = [process.execPath, '-e', look] as const;
    expect((await run(...lookUp)).stdout).toBe('127.200.0.7');
    expect((await execa(lookUp[0], lookUp.slice(1))).stdout).toBe('undefined');
  });

  test('the command gets its arguments unchanged, and keeps its exit status', async () => {
    const words = ['two words', '$0', '"', "'", '*', ''];
    const { stdout } = await run('printf', '<%s>', ...words);
    expect(stdout).toBe(words.map((word) => `<${word}>`).join(''));
    expect((await run('sh', '-c', 'exit 42')).exitCode).toBe(42);
  });

  test('the command is the very process that was started, so a signal reaches it', async () => {
    const running = run('sh', '-c', 'echo $$ && exec sleep 600');
    running.stdout.once('data', (text) => {
      expect(Number(text)).toBe(running.pid);
      running.kill('SIGKILL');
    });
    expect((await running).signal).toBe('SIGKILL');
  });

  test('a missing command is reported', async () => {
    const { exitCode, stderr } = await run('no-such-server');
    expect(exitCode).toBe(127);
    expect(stderr).toContain('no-such-server');
  });
});

test('reports why a process cannot get a separate hosts file', () => {
  vi.stubEnv('PATH', folder);
  expect(noHostsFile()).toMatch(
    /^(a process cannot be given a separate hosts file|only Linux gives)/,
  );
});

test.each([
  ['hosts:   files dns myhostname', 'hosts:   files dns myhostname'],
  ['hosts: resolve [!UNAVAIL=return] dns', 'hosts: files dns resolve [!UNAVAIL=return] dns'],
])('DNS directly follows the hosts file, given "%s"', (line, expected) => {
  expect(withDnsAfterFiles(`passwd: files\n${line}\n`)).toBe(`passwd: files\n${expected}\n`);
});
