import { expect, test } from 'vitest';
import { redactionScope } from './current.ts';
import { placeholders } from '../core/text/secret-placeholder.ts';
import { redactServerCommand } from './server-command.ts';

/** `|` separates the arguments. What is between ‹ and › is hidden, and nothing else. */
test.each([
  'consul|agent|-encrypt=‹pUqJrVyVRj5jsiYEkM/tFQYfWyJIv4s3XkvDwy7Cu5s=›|-server',
  'server|‹Zk3Fq9LmX2vB7nT4wRa8Yc1D›|--join=‹/k3Fq9LmX2vB7nT4wRa8Yc==›',
  'nats-server|--pass|‹sword fish›|--auth|‹swordfish›|-p|4222',
  'vault|server|-dev-root-token-id=‹root›',
  'api|--dsn|root:‹swordfish›@tcp(db:3306)/shop|postgres://ann:‹x›@db/shop',
  'redis-server|--requirepass|‹x›|--user|ann|on|>‹swordfish›',
  'sh|-c|echo "requirepass ‹swordfish›" > a.conf && redis-server a.conf 2>&1',
  "sh|-c|mysql -p‹'sword fish'› shop && redis-cli -a ‹swordfish› ping",
  'mysql|-p‹123›|shop',
  'mysql|-p‹sword fish›|shop',
  'redis-cli|-a|‹$word›|ping',
  'mongosh|-u|ann|-p|‹swordfish›',
  'etcd|--data-dir|$DATA|--client-cert-auth=true|--key|/etc/a.pem|--peers=n1=http://n1:2380',
  'java|-XX:G1HeapRegionSize=4m|-cp|/opt/zookeeper-3.9.2/lib/a.jar|quorum.QuorumPeerMain',
])('%s', (marked) => {
  using _ = redactionScope();
  const redacted = redactServerCommand(marked.replaceAll(/[‹›]/g, '').split('|'));
  expect(redacted.join('|').replaceAll(placeholders, '…')).toBe(marked.replaceAll(/‹.*?›/g, '…'));
});
