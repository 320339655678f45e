/**
 * Parses Linux's tables of TCP connections, `/proc/net/tcp` and `/proc/net/tcp6`; see proc(5). The
 * tables of UDP sockets have the same columns.
 */
import { existsSync, readFileSync } from 'node:fs';
import { ephemeralPortFirst } from '../core/model/traffic-log.ts';
import type { TransportProtocol } from '../core/seams/traffic.ts';

export interface TcpConnection {
  /** The remote IPv4 address. */
  readonly remoteHost: string;
  /** The socket's inode, which also identifies it in `/proc/<pid>/fd`. */
  readonly inode: string;
}

export interface TcpListener {
  readonly port: number;
  readonly inode: string;
}

const established = '01';
const listening = '0A';
const unconnected = '07';

export const tcpTablesOf = (pid: number): string => socketTablesOf(pid, 'tcp');

/** The tables of the network namespace of the process `pid`. A host may have no IPv6 table. */
export const socketTablesOf = (pid: number, protocol: TransportProtocol): string =>
  [`/proc/${pid}/net/${protocol}`, `/proc/${pid}/net/${protocol}6`]
    .map((path) => (existsSync(path) ? readFileSync(path, 'utf8') : ''))
    .join('\n');

/** The established connections in the text of one or several concatenated tables. */
export const readTcpTable = (text: string): readonly TcpConnection[] =>
  rowsOf(text).flatMap(({ remote, state, inode }) => {
    const remoteHost = ipv4Of(remote.split(':')[0]!);
    return state === established && remoteHost !== undefined ? [{ remoteHost, inode }] : [];
  });

export const readTcpListeners = (text: string): readonly TcpListener[] =>
  rowsOf(text)
    .filter(({ state }) => state === listening)
    .map(({ local, inode }) => ({ port: Number.parseInt(local.split(':')[1]!, 16), inode }));

/** The ports at which a connection to one of these IPv4 addresses finds a listener. */
export const listenersAt = (text: string, ...hosts: readonly string[]): readonly number[] =>
  rowsOf(text).flatMap(({ local, state }) => {
    const [address = '', port = ''] = local.split(':');
    return state === listening && covers(address, hosts) ? [Number.parseInt(port, 16)] : [];
  });

/** The sockets of a UDP table that receive at these IPv4 addresses, at a port that they chose. */
export const udpReceiversAt = (text: string, ...hosts: readonly string[]): readonly TcpListener[] =>
  rowsOf(text).flatMap(({ local, state, inode }) => {
    const [address = '', hexadecimalPort = ''] = local.split(':');
    const port = Number.parseInt(hexadecimalPort, 16);
    const receives = state === unconnected && covers(address, hosts);
    return receives && port < ephemeralPortFirst ? [{ port, inode }] : [];
  });

/** The ports that are bound to `::1` itself, not to the wildcard. */
export const listenersAtIpv6Localhost = (text: string): readonly number[] =>
  rowsOf(text)
    .filter(({ local, state }) => state === listening && /^0{24}01000000:/.test(local))
    .map(({ local }) => Number.parseInt(local.split(':')[1]!, 16));

/** The connections that wait to be accepted at this port; without `host`, at any address. */
export function backlogAt(
  text: string,
  { host, port }: { readonly host?: string; readonly port: number },
): number {
  let backlog = 0;
  for (const { local, state, queues } of rowsOf(text)) {
    const [address = '', hexPort = ''] = local.split(':');
    if (state !== listening || Number.parseInt(hexPort, 16) !== port) continue;
    // For a listener, the receive queue is its backlog.
    if (host === undefined || covers(address, [host]))
      backlog += Number.parseInt(queues.split(':')[1]!, 16);
  }
  return backlog;
}

const covers = (boundAddress: string, hosts: readonly string[]): boolean =>
  /^0+$/.test(boundAddress) || hosts.includes(ipv4Of(boundAddress) ?? '');

const rowsOf = (text: string) =>
  text.split('\n').map((line) => {
    const [, local = '', remote = '', state, queues = '', , , , , inode = ''] = line
      .trim()
      .split(/\s+/);
    return { local, remote, state, queues, inode };
  });

/** Servers that also listen for IPv6 see an IPv4 client at an IPv4-mapped IPv6 address. */
const ipv4InIpv6 = /^0{16}ffff0000(?=[0-9a-f]{8}$)/i;

/** `0100007F` is 127.0.0.1; undefined for an IPv6 address. */
function ipv4Of(hexadecimal: string): string | undefined {
  const bytes = hexadecimal.replace(ipv4InIpv6, '').match(/../g) ?? [];
  return bytes.length === 4
    ? bytes
        .toReversed()
        .map((byte) => Number.parseInt(byte, 16))
        .join('.')
    : undefined;
}
