import { expect, test } from 'vitest';
import { listenersAt, readTcpListeners, readTcpTable } from './tcp-table.ts';

/** Printed by Linux on a little-endian machine. */
const tcp = `  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0100007F:1F90 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0 111 1 0000000000000000 100 0 0 10 0
   1: 0100007F:C350 0300807F:1F90 01 00000000:00000000 00:00000000 00000000     0        0 222 1 0000000000000000 20 4 30 10 -1
   2: 0100007F:C351 0300807F:1F90 06 00000000:00000000 03:00000EF4 00000000     0        0 0 3 0000000000000000
`;
const tcp6 = `  sl  local_address                         remote_address                        st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
   0: 0000000000000000FFFF00000100007F:C352 0000000000000000FFFF00000400807F:0947 01 00000000:00000000 00:00000000 00000000     0        0 333 1 0000000000000000 20 4 30 10 -1
   1: 00000000000000000000000001000000:C353 00000000000000000000000001000000:0947 01 00000000:00000000 00:00000000 00000000     0        0 444 1 0000000000000000 20 4 30 10 -1
`;

test('established connections are read, by the IPv4 address at their other end', () => {
  expect(readTcpTable(tcp + tcp6)).toEqual([
    { remoteHost: '127.128.0.3', inode: '222' },
    { remoteHost: '127.128.0.4', inode: '333' },
  ]);
});

test('servers that listen, closed connections and IPv6 are passed over', () => {
  expect(readTcpTable('')).toEqual([]);
  expect(readTcpTable(tcp.split('\n').slice(0, 2).join('\n'))).toEqual([]);
});

test('listening sockets are read by their port, and no others', () => {
  expect(readTcpListeners(tcp + tcp6)).toEqual([{ port: 8080, inode: '111' }]);
});

test('an address is served by listeners at it and at the wildcard, and no others', () => {
  const wildcard = `   0: ${'0'.repeat(32)}:0BB8 ${'0'.repeat(32)}:0000 0A\n`;
  expect(listenersAt(tcp + wildcard, '127.0.0.1')).toEqual([8080, 3000]);
  expect(listenersAt(tcp + wildcard, '127.128.0.3')).toEqual([3000]);
});
