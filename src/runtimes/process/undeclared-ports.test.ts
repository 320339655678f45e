import { connect } from 'node:net';
import { expect, test } from 'vitest';
import { type NodeId, nodeIds } from '../../core/model/ids.ts';
import { freeAddresses } from '../network/loopback.ts';
import { undeclaredPorts } from './undeclared-ports.ts';

const [n1, n2] = nodeIds(2) as [NodeId, NodeId];

/** A member that tries to connect until the port is open. */
function tryUntilOpen(address: { readonly host: string; readonly port: number }): void {
  const socket = connect(address);
  socket.on('error', ({ message }) => {
    if (message.includes('ECONNREFUSED')) setTimeout(tryUntilOpen, 20, address);
  });
}

test('a port at which all members listen and one looks for another is found', async () => {
  const [address] = await freeAddresses(1);
  const { port } = address!;
  tryUntilOpen(address!);
  const links = [{ link: { from: n1, to: n2 }, address: address! }];
  const listening = [
    [port, 1, 2],
    [port, 2, 3],
  ];
  expect(await undeclaredPorts({ listening, declared: [2], links })).toEqual([
    { from: n1, to: n2, port },
  ]);
});

test('declared ports, and those of one member alone, are left alone', async () => {
  const [address] = await freeAddresses(1);
  const links = [{ link: { from: n1, to: n2 }, address: address! }];
  const { port } = address!;
  expect(await undeclaredPorts({ listening: [[port], [port]], declared: [port], links })).toEqual(
    [],
  );
  expect(await undeclaredPorts({ listening: [[port], []], declared: [], links })).toEqual([]);
});
