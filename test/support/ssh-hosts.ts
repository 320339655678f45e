/**
 * Hosts for a test of a running cluster: each has its own network, processes and /run, and an sshd
 * that accepts a key made here. They and a client network are joined by a bridge, and nothing of
 * them is in this machine's own network.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { vi } from 'vitest';
import { noNetworks } from '../../src/runtimes/network/namespaces/available.ts';
import { isAvailable } from './needs.ts';

const sshd = '/usr/sbin/sshd';

export const hasSshHosts = (): boolean =>
  isAvailable('networks', noNetworks()) &&
  isAvailable(
    'ssh',
    process.getuid?.() === 0 && existsSync(sshd) ? undefined : 'they need root and openssh-server',
  );

export interface SshHosts extends AsyncDisposable {
  /** What a command begins with to run in the client network. */
  readonly inside: readonly [string, ...string[]];
  ssh(host: string, script: string): Promise<string>;
}

/** Writes `ssh_config` into the folder. Scripts in its `bin` are on the hosts' PATH. */
export async function sshHosts(folder: string, addresses: readonly string[]): Promise<SshHosts> {
  await using starting = new AsyncDisposableStack();
  await writeConfigs(folder);
  /** Resolves once the script has printed a line. Its namespaces end with it. */
  const isolated = async (flags: readonly string[], script: string) => {
    const options = { reject: false, cwd: folder, killSignal: 'SIGKILL' } as const;
    const child = execa('unshare', ['--net', ...flags, 'sh', '-ec', script], options);
    starting.defer(async () => void (await (child.kill(), child)));
    await new Promise((resolve) => child.stdout.once('data', resolve).once('close', resolve));
    return { pid: child.pid!, stdin: child.stdin };
  };
  const hub = await isolated(
    [],
    `ip link set lo up; ip link add hub type bridge; ip address add 10.77.0.254/24 dev hub
     ip link set hub up; echo; read _`,
  );
  const inside = ['nsenter', `--net=/proc/${hub.pid}/ns/net`] as const;
  const run = (...command: readonly string[]) =>
    execa(inside[0], [inside[1], ...command], { cwd: folder, stdin: 'ignore' });
  for (const [index, address] of addresses.entries()) {
    const host = await isolated(
      ['--pid', '--mount-proc', '--kill-child'],
      `echo; read _; mount -t tmpfs run /run; mkdir -m 755 /run/sshd; echo ${address} >/run/address
       ip link set lo up; ip address add ${address}/24 dev eth0; ip link set eth0 up
       exec ${sshd} -D -e -f ${folder}/sshd_config`,
    );
    const add = `link add v${index} up master hub type veth peer name eth0 netns ${host.pid}`;
    await run('ip', ...add.split(' '));
    host.stdin.write('\n');
  }
  const ssh = async (host: string, script: string) =>
    (await run('ssh', '-F', 'ssh_config', host, script)).stdout;
  for (const address of addresses) await vi.waitFor(() => ssh(address, 'true'), 60_000);
  const started = starting.move();
  return { inside, ssh, [Symbol.asyncDispose]: () => started.disposeAsync() };
}

async function writeConfigs(folder: string): Promise<void> {
  mkdirSync(join(folder, 'bin'), { recursive: true });
  for (const key of ['host_key', 'user_key'])
    await execa('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(folder, key)]);
  const write = (name: string, ...lines: readonly string[]) =>
    writeFileSync(join(folder, name), `${lines.join('\n')}\n`);
  write(
    'sshd_config',
    `HostKey ${folder}/host_key`,
    `AuthorizedKeysFile ${folder}/user_key.pub`,
    `SetEnv PATH=${folder}/bin:${process.env['PATH']}:/usr/sbin HOME=/run`,
    'AuthenticationMethods publickey',
    'StrictModes no',
    'UsePAM no',
  );
  write(
    'ssh_config',
    'User root',
    `IdentityFile ${folder}/user_key`,
    'IdentitiesOnly yes',
    'IdentityAgent none',
    `UserKnownHostsFile ${folder}/known_hosts`,
    'StrictHostKeyChecking accept-new',
    'KexAlgorithms curve25519-sha256',
    'BatchMode yes',
  );
}
