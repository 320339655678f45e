import { expect, test } from 'vitest';
import { clientsHost, nodeIds } from './ids.ts';
import { TrafficLog } from './traffic-log.ts';

test('lists each port once, in the order of the nodes, without clients or a node itself', () => {
  const log = new TrafficLog();
  log.add('n2', 'n1', 'udp', 7946);
  log.add('n1', 'n2', 'tcp', 2380);
  log.add('n1', 'n2', 'tcp', 2380);
  log.add('n1', 'n1', 'tcp', 2380);
  log.add(clientsHost, 'n1', 'tcp', 2379);
  expect(log.between(nodeIds(2))).toEqual([
    { from: 'n1', to: 'n2', protocol: 'tcp', port: 2380 },
    { from: 'n2', to: 'n1', protocol: 'udp', port: 7946 },
  ]);
});

test('folds the ports beyond its limit into port 0, and still records other routes', () => {
  const log = new TrafficLog();
  for (let port = 1; port <= 1000; port++) log.add('n1', 'n2', 'tcp', port);
  log.add('n1', 'n3', 'tcp', 80);
  const ports = log.between(nodeIds(3)).map(({ port }) => port);
  expect(ports).toEqual([...Array.from({ length: 33 }, (_, i) => i), 80]);
});
