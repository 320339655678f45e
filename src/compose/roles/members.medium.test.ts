import { describe, expect, test } from 'vitest';
import type { RolesDefinition } from '../../config/definitions/define-system.ts';
import { systemFrom } from '../../config/definitions/system.ts';
import type { NodeId } from '../../core/model/ids.ts';
import { hostNamesOf, memberAt, portsOfLink, roleAt } from '../../core/model/roles.ts';
import { topologyOf } from '../../core/model/topology.ts';
import { type Files, projectFolder } from '../project/folder.fixture.ts';

function read(services: readonly string[], changes: object = {}, files: Files = {}) {
  const folder = projectFolder({
    'compose.yaml': `name: shop\nservices:\n  ${services.join('\n  ')}`,
    Dockerfile: 'FROM node\nCMD ["node", "kv.js"]',
    ...files,
  });
  const definition = { compose: 'compose.yaml', ...changes } as RolesDefinition;
  const system = systemFrom('kv', 'kv', definition, undefined, folder);
  const topology = topologyOf({ nodes: 1, roles: system.plannedRoles });
  const deployment = { system, topology };
  const ports = topology.nodes.map((node) => roleAt(deployment, node).ports);
  return {
    system,
    ports,
    roles: topology.roles.map(({ name, nodes }) => `${name}=${nodes.join()}`).join(' '),
    member: (node: string) => memberAt(deployment, node as NodeId),
    names: (node: string) => hostNamesOf(deployment, node as NodeId),
    linked: (from: string, to: string) =>
      portsOfLink(deployment, { from: from as NodeId, to: to as NodeId }),
  };
}

/** Two services, with `#` replaced by their numbers. */
const twice = (line: string): string[] => ['1', '2'].map((n) => line.replaceAll('#', n));
const kv = (name: string, command: string): string =>
  `${name}: { image: kv, expose: [80], command: '${command}' }`;
const ownPorts = twice(`n#: { image: kv, ports: [800#], command: 'kv --peers n1:9001,n2:9002' }`);

describe('grouping', () => {
  test.each([
    ['n=n1,n2', ownPorts],
    ['n=n1,n2', twice(`n#: { image: kv, container_name: s#, environment: ['A=s1:80,s2:80'] }`)],
    ['n=n1,n2', ['n1: { build: ., image: kv, expose: [80] }', kv('n2', 'kv --join n1:80')]],
    ['node=nodeA,nodeB', [kv('nodeA', 'kv --raft :9'), kv('nodeB', 'kv --raft :9')]],
    ['kv.test=kv1.test,kv2.test', twice(kv('kv#.test', 'kv --node-id #'))],
    [
      'cluster=leader,follower1,follower2',
      [kv('leader', 'kv'), ...twice(kv('follower#', 'kv leader:80'))],
    ],
    [
      'kv=kv-seed,kv-peer',
      [kv('kv-seed', 'kv'), kv('kv-peer', 'sh -c "sleep 1 && kv --join kv-seed"')],
    ],
    ['cluster=red,blue', [kv('red', 'kv --raft-id 1'), kv('blue', 'kv --raft-id 2')]],
    ['cluster=ann,bob', [kv('ann', 'kv --peers bob:80'), kv('bob', 'kv --peers ann:80')]],
  ])('finds the cluster %s', (roles, services) => {
    expect(read(services).roles).toBe(roles);
  });

  test.each([
    ['a monorepo', [kv('orders', 'app --url users:80'), kv('users', 'app --url orders:80')]],
    ['a tool', [kv('broker', 'kv'), kv('topics', 'kv-topics --bootstrap-server broker:80')]],
    ['a subcommand', [kv('db', 'kv start'), kv('load', 'kv import --nodes db:80')]],
    ['an agent', [...twice(kv('n#', 'kv --join n1')), kv('edge', 'kv --join n1')]],
    ['two sets', [...twice(kv('a#', 'kv --peers b1')), ...twice(kv('b#', 'kv --peers a1'))]],
    ['two caches', twice(`cache#: { image: redis, expose: [700#], command: --port 700# }`)],
    [
      'a replica',
      ['main: { image: redis }', 'copy: { image: redis, command: --replicaof main 6379 }'],
    ],
  ])('keeps two roles for %s', (_, services) => {
    expect(read(services).system.plannedRoles).toHaveLength(2);
  });

  test('keeps a front end apart from the numbered services that it calls', () => {
    const front = `app0: { image: a, ports: [8000], depends_on: [app1, app2], environment: ['A=app1:8001'] }`;
    const { system } = read([front, ...twice('app#: { image: a, expose: [800#] }')]);
    expect(system.plannedRoles!.map((role) => role.servesClients)).toEqual([true, false, false]);
  });

  test.each([
    { roles: { n1: { faults: false } } },
    { clients: ['n1', 'n2'] },
    { roles: { seed: { command: ['seed'], job: true, dependsOn: ['n2'] } } },
  ])('keeps the roles that %j names, and says so', (changes) => {
    const { roles, system } = read(ownPorts, changes);
    expect(roles).toMatch(/^n1=n1 n2=n2/);
    expect(system.notes!('docker')).toEqual([expect.stringContaining('name n instead')]);
  });
});

describe('ports', () => {
  test.each([
    ['8001/9001 8002/9002', ownPorts],
    [
      '8001/9001 8002/9002',
      twice(`n#: { image: kv, command: 'kv --raft-addr :900# --http :800#' }`),
    ],
    ['80/9001 80/9002', [kv('n1', 'kv --bind :9001'), kv('n2', 'kv --bind :9002 --join n1:9001')]],
    [
      '80/90 80/90',
      twice('n#: { image: kv, ports: [90, 70, 80], environment: [RAFT_PORT=90, METRICS_PORT=70] }'),
    ],
    [
      '80/80 80/80',
      twice(`n#: { image: kv, ports: [80, 70], environment: ['PEERS=n1:80,n2:80'] }`),
    ],
    [
      '80/90 80/90',
      twice(
        `n#: { image: kv, ports: [80], networks: { a: { ipv4_address: 10.9.0.1# } }, command: 'kv 1@10.9.0.11:90' }`,
      ),
    ],
    [
      '2181/3888,2888 2182/3888,2888',
      twice(
        `z#: { image: zookeeper, ports: [218#], environment: ['ZOO_SERVERS=server.1=z1:2888:3888;2181 server.2=z2:2888:3888;2182'] }`,
      ),
    ],
    [
      '19091/19091 19092/19092',
      twice(
        `k#: { image: apache/kafka, ports: [909#], environment: ['KAFKA_ADVERTISED_LISTENERS=OUT://localhost:909#,IN://k#:1909#'] }`,
      ),
    ],
    [
      '2379/2380 2379/2380',
      twice(`e#: { image: patroni, command: 'etcd --initial-advertise-peer-urls http://e#:2380' }`),
    ],
    [
      '8001/9001,8001 8002/9002,8002',
      twice(
        `n#: { image: kv, network_mode: host, command: 'kv -haddr localhost:800# -raddr localhost:900# -join localhost:8001' }`,
      ),
    ],
    [
      '7001/17001 7002/17002',
      twice('r#: { image: redis, network_mode: host, command: --port 700# --cluster-enabled yes }'),
    ],
    ['26379/26379 26379/26379', twice('s#: { image: redis, command: redis-sentinel /s.conf }')],
  ])('for clients and peers are %s (case %#)', (expected, services) => {
    const found = read(services, { stockClient: 'etcd' }).ports.map(
      (each) => `${each?.client}/${each?.peers.join()}`,
    );
    expect(found.join(' ')).toBe(expected);
  });

  test.each([
    [
      9092,
      29_092,
      `image: apache/kafka, environment: ['KAFKA_ADVERTISED_LISTENERS=A://localhost:9092,B://n#:29092']`,
    ],
    [3000, 9229, 'image: api, ports: [3000, 9229], environment: [HEALTH_PORT=3000]'],
    [4222, 8221, 'image: nats, ports: [822#]'],
  ])("for the user's own client are %i, and %i is only suggested", (client, likely, keys) => {
    const { ports, system } = read(twice(`n#: { ${keys} }`));
    expect(ports.map((each) => each?.client)).toEqual([client, client]);
    expect(ports[0]?.others).toEqual({ [`port${likely}`]: likely });
    expect(system.notes!('docker')).toEqual([expect.stringContaining(`suggest ${likely}`)]);
  });

  test('of Sentinels follow their settings', () => {
    const sentinels = twice('s#: { image: a/redis, command: redis-sentinel /s.conf }');
    const { ports } = read([...sentinels, kv('api', 'serve')]);
    expect(ports[0]?.client).toBe(26_379);
  });

  test.each(['./etc/kv.toml:/etc/kv/kv.toml', './etc:/etc/kv'])('are read from %s', (volume) => {
    const services = twice(
      `n#: { image: kv, ports: [80], command: /etc/kv/kv.toml, volumes: ['${volume}:ro'] }`,
    );
    const files = { 'etc/kv.toml': '# n1:1\npeers = [\n  "n1:9001",\n  "n2:9002",\n]' };
    expect(read(services, {}, files).ports.map((each) => each?.peers)).toEqual([[9001], [9002]]);
  });

  test("between members include the client port and Redis's bus", () => {
    expect(read(ownPorts).linked('n1', 'n2')).toEqual([9002, 8002]);
    const redis = twice('r#: { image: redis, command: --port 700# --cluster-enabled yes }');
    expect(read(redis).linked('r1', 'r2')).toEqual([7002, 17_002]);
  });

  test('of an image that is built on a known one follow its command', () => {
    const Dockerfile = 'FROM redis:7\nCMD ["redis-server", "--port", "26379"]';
    expect(read(['a: { build: . }'], {}, { Dockerfile }).ports[0]?.client).toBe(26_379);
  });

  test('are not taken from the variables that workers share with a server', () => {
    const workers = twice('w#: { image: a, command: work, environment: [HTTP_PORT=80] }');
    expect(read([...workers, kv('api', 'serve')]).ports[0]).toBeUndefined();
  });

  test('that an image exposes replace the usual one, unless the project uses that', () => {
    const files = { Dockerfile: 'FROM redis:7\nEXPOSE 7000\nCMD ["./start.sh"]' };
    const clientPort = (...services: string[]) => read(services, {}, files).ports[0]?.client;
    expect(clientPort('a: { build: . }')).toBe(7000);
    expect(clientPort('a: { build: ., ports: [6379] }')).toBe(6379);
    expect(clientPort('a: { build: . }', kv('api', 'serve a:6379'))).toBe(6379);
  });

  test('include UDP', () => {
    const { ports } = read(twice('n#: { image: kv, expose: [80, 7946/udp] }'));
    expect(ports[1]).toMatchObject({ client: 80, udp: [7946] });
  });

  test('of the configuration win, and keep the links between members', () => {
    const members = { n2: { ports: { client: 2 } } };
    const { ports, linked } = read(ownPorts, { roles: { n: { ports: { client: 1 }, members } } });
    expect(ports.map((each) => each?.client)).toEqual([1, 2]);
    expect(linked('n1', 'n2')).toContain(9002);
  });
});

test('a member keeps its names, its address and its dependencies', () => {
  const { member, names } = read([
    'n1: { image: kv, hostname: one, container_name: c1, networks: { a: { ipv4_address: 10.9.0.2 } } }',
    `n2: { image: kv, networks: [a], depends_on: [n1], extra_hosts: ['first:10.9.0.2'], command: 'kv --join shop-n1-1:80' }`,
    'n3: { image: kv, networks: [a], depends_on: { n2: { condition: service_healthy } } }',
  ]);
  expect(names('n1')).toEqual(['n1', 'n', 'one', 'c1', 'first', 'shop-n1-1']);
  expect(member('n1')).toMatchObject({ hostname: 'one', ipAddress: '10.9.0.2' });
  expect([member('n2'), member('n3')]).toEqual([{ startsAfter: ['n1'] }, { dependsOn: ['n2'] }]);
});

test('a replica has the name of its container', () => {
  const { names } = read([`n: { image: kv, expose: [80], scale: 2, command: 'kv shop_n_2:80' }`]);
  expect([names('n-1'), names('n-2')]).toEqual([
    ['n-1', 'n'],
    ['n-2', 'n', 'shop_n_2'],
  ]);
});

test.each([
  [{ n3: {} }, 'members.n3: n3 is not a node of n'],
  [{ n1: { ipAddress: 'x' } }, 'must be an IPv4 address'],
  [{ n1: { aliases: ['a b'] } }, 'cannot be a host name'],
  [{ n1: { dependsOn: ['n2'] }, n2: { startsAfter: ['n1'] } }, 'waits for its own start'],
])('rejects the members %j', (members, message) => {
  expect(() => read(ownPorts, { roles: { n: { members } } })).toThrow(message);
});
