import { expect, test } from 'vitest';
import type { RoleDefinition } from '../../../config/definitions/define-role.ts';
import { projectFolder } from '../../project/folder.fixture.ts';
import { rolesFromCompose } from '../compose-roles.ts';

function read(
  services: readonly string[],
  roles: Record<string, RoleDefinition> = {},
  outside: string[] = [],
) {
  const folder = projectFolder({ 'compose.yaml': `services:\n  ${services.join('\n  ')}` });
  return rolesFromCompose('compose.yaml', roles, folder, { outside });
}

const first = `n1: { image: kv, ports: ['7001:7000'] }`;
const second = (keys: string, peer = 'n1:7000'): string =>
  `n2: { image: kv, command: '--peers ${peer}', ${keys} }`;
const db = (keys = ''): string => `db: { image: postgres, ports: ['5433:5432'], ${keys} }`;
const api = (keys: string, url = 'db:5432'): string =>
  `api: { image: api, environment: { DB: '${url}' }, ${keys} }`;
const fixed = 'networks: { default: { ipv4_address: 10.9.0.2 } }';

test.each([
  ['n2.network_mode', /by name/, first, second('network_mode: host')],
  ['n2.network_mode', /exclude/, first, second('network_mode: none')],
  ['n2.network_mode', /by name/, first, second(`network_mode: 'container:vpn'`)],
  [
    'api.network_mode',
    /db:5432 for localhost:5433/,
    db(),
    api('network_mode: host', 'localhost:5433'),
  ],
  [
    'api.network_mode',
    /db:5432 for 127.0.0.1:5432/,
    db(),
    api(`network_mode: 'service:db'`, '127.0.0.1:5432'),
  ],
  [
    'n2.command',
    /expose/,
    'n1: { image: kv, network_mode: host }',
    second('network_mode: host', 'localhost:9001'),
  ],
  ['n2.networks', /common network/, first, second('networks: [other]')],
  ['n2.command', /write n1:7000/, first, second('', 'host.docker.internal:7001')],
  ['n2.command', /write n1:7000/, first, second('', '192.0.2.1:7001')],
  ['n2.command', /write n1:7000/, first, second(`extra_hosts: ['pc:host-gateway']`, 'pc:7001')],
  ['n2.command', /advertise n2/, first, second('', 'n1 --cluster-announce-ip 192.0.2.1')],
  ['n2.extra_hosts', /remove the entry/, first, second(`extra_hosts: ['n1=192.0.2.1']`)],
  ['api.links', /write db/, db(), api(`links: ['db:api']`)],
  ['api.external_links', /named old/, db(), api(`external_links: ['shop_db_1:old']`, 'old:5432')],
  ['api.dns', /aliases/, db(fixed), api('dns: 10.9.0.2')],
  [
    'db.networks',
    /write db/,
    api('', '[fd00::2]:5432'),
    db(`networks: { default: { ipv6_address: 'fd00::2' } }`),
  ],
  [
    'db.networks',
    /write db/,
    api('', '10.1.0.2,10.2.0.2'),
    db('networks: { a: { ipv4_address: 10.1.0.2 }, b: { ipv4_address: 10.2.0.2 } }'),
  ],
])('refuses %s with its line, and advises %s (case %#)', (key, hint, ...services) => {
  expect(() => read(services)).toThrow(`compose.yaml:3: services.${key}: `);
  expect(() => read(services)).toThrow(
    expect.objectContaining({ hint: expect.stringMatching(hint) as unknown }),
  );
});

test.each([
  [
    'ignored in api: extra_hosts',
    `auth: { image: auth, ports: ['80:80'] }`,
    api(`extra_hosts: ['auth:host-gateway']`),
  ],
  [
    'ignored in api: network_mode',
    `web: { image: web, environment: ['CORS_ORIGIN=http://localhost:5173'] }`,
    api(`network_mode: 'service:web'`),
  ],
  ['ignored in api: network_mode', db(), api(`network_mode: 'service:db'`)],
  ['ignored in api: network_mode', db(), api('network_mode: host', 'localhost:9100')],
  ['ignored in api: dns', db(), api('dns: [192.0.2.53]')],
  ['ignored in api: extra_hosts', db(), api(`extra_hosts: ['host.docker.internal:host-gateway']`)],
  [
    'ignored: networks',
    db('networks: [back]'),
    `${api('networks: [front]')}\nnetworks: { back: {}, front: {} }`,
  ],
])('only notes "%s" where no connection depends on it', (note, ...services) => {
  expect(read(services).notes('docker')).toEqual([`compose.yaml: ${note}`]);
});

test('honours a name for a fixed address, and an internal network', () => {
  const services = [
    db(fixed),
    `${api('extra_hosts: { main: 10.9.0.2 }')}\nnetworks: { default: { internal: true } }`,
  ];
  const { roles, notes } = read(services);
  expect([roles['db']!.aliases, notes('docker')]).toEqual([['main'], []]);
});

test('accepts an address that the configuration replaces or allows', () => {
  const services = [db(), api('network_mode: host', 'localhost:5433')];
  expect(read(services, { api: { environment: { DB: 'db:5432' } } }).roles).toHaveProperty('api');
  expect(read(services, {}, ['localhost:5433']).roles).toHaveProperty('api');
});

test.each([
  ['compose.yaml:2', 'n2: { <<: *member }', ''],
  ['base.yaml:4', 'n2: { extends: { file: base.yaml, service: member } }', ''],
  ['compose.override.yaml:3', 'n2: { image: kv }', '  n2:\n    network_mode: host'],
])('finds an inherited key at %s', (line, service, override) => {
  const folder = projectFolder({
    'compose.yaml': `x-member: &member\n  network_mode: host\n  image: kv\nservices:\n  n1: { image: kv, command: --peers n2 }\n  ${service}`,
    'base.yaml': 'services:\n  member:\n    image: kv\n    network_mode: host',
    'compose.override.yaml': `services:\n${override}`,
  });
  expect(() => rolesFromCompose('compose.yaml', {}, folder)).toThrow(`${line}: services.n2`);
});
