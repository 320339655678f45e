/** `node:os` on a simulated host. Its values are fixed, so that a run repeats on other machines. */
import os from 'node:os';
import type { NodeJsHost } from './host.ts';
import { refusing } from './refusing.ts';

export function osOf(host: NodeJsHost): object {
  const interfaceOf = (address: string, netmask: string, bits: number) => ({
    address,
    netmask,
    family: 'IPv4',
    mac: '00:00:00:00:00:00',
    internal: address.startsWith('127.'),
    cidr: `${address}/${bits}`,
  });
  const gigabyte = 2 ** 30;
  const cpu = {
    model: 'simulated',
    speed: 0,
    times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
  };
  return {
    // The functions named here are the real ones. Any other that is not replaced ends the run.
    ...refusing(host, 'os', os, 'arch endianness machine platform type'),
    release: () => '6.0.0',
    version: () => 'simulated',
    getPriority: () => 0,
    hostname: () => host.hostname ?? host.id,
    networkInterfaces: () => ({
      lo: [interfaceOf('127.0.0.1', '255.0.0.0', 8)],
      eth0: [interfaceOf(host.network.addressOf(host.id), '255.255.255.0', 24)],
    }),
    cpus: () => [cpu, cpu],
    availableParallelism: () => 2,
    totalmem: () => 4 * gigabyte,
    freemem: () => 2 * gigabyte,
    loadavg: () => [0, 0, 0],
    uptime: () => Math.floor(host.monotonicNow() / 1000),
    homedir: () => '/root',
    tmpdir: () => '/tmp',
    userInfo: () => ({ uid: 0, gid: 0, username: 'root', homedir: '/root', shell: '/bin/sh' }),
  };
}
