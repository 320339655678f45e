import { describe, expect, test } from 'vitest';
import { projectFolder } from '../project/folder.fixture.ts';
import type { RoleNode } from '../../core/seams/role.ts';
import { rolesFromCompose } from './compose-roles.ts';
import type { RoleDefinition } from '../../config/definitions/define-role.ts';
import { valueFor } from './combine.ts';

const names =
  'api/main.js api/src/a.js api/dist/out.js lib/b.js target/shop-1.jar ops/start.sh .env.prod uploads/a';
const node = { runtime: 'process', dataFolder: '/disk' } as RoleNode;

function convert(lines: string, services = 'a: { build: . }', a: RoleDefinition = {}) {
  const folder = projectFolder({
    ...Object.fromEntries(names.split(' ').map((name) => [name, ''])),
    'api/package.json': '{ "scripts": { "start": "node main.js" } }',
    Dockerfile: `FROM node AS first; WORKDIR /w; CMD node main.js; ${lines}`.replaceAll('; ', '\n'),
    'compose.yaml': `services: { ${services} }`,
  });
  const converted = rolesFromCompose('compose.yaml', { a }, folder);
  const short = (text = ''): string => text.replaceAll(folder, '.');
  const role = converted.roles['a']!;
  return {
    role,
    cwd: short(role.workingFolder),
    command: () => short(valueFor(role.command!, node).join(' ')),
    notes: converted.notes('process').join('\n'),
    shell: converted.services.get('a')!.shell,
    mounts: (name = 'a') =>
      converted.roles[name]!.mounts!(name)
        .slice(3)
        .map(({ content, source, paths }) => short(`${content} ${source}: ${paths.join(' ')}`))
        .join(),
  };
}

describe('COPY', () => {
  test.each([
    ['COPY . .', '.', ''],
    ['COPY --chown=1:1 ["api", "/w/b"]; WORKDIR b', './api', ''],
    ['COPY . .; WORKDIR api', './api', 'copy .: /w'],
    ['COPY api/package*.json ./; COPY api/src src', './api', ''],
    ['COPY lib .; COPY api .', './api', 'copy ./lib/b.js: ./api/b.js /w/b.js'],
    ['COPY api .; COPY lib /common', './api', 'copy ./lib: ./common /common'],
    ['COPY lib/b.js /tmp/build/', '.', 'copy ./lib/b.js: '],
    ['COPY lib/b.js main.js; COPY api .', './api', ''],
    ['ADD target/*.jar app.jar', '.', 'copy ./target/shop-1.jar: ./app.jar /w/app.jar'],
    ['COPY api/src src; FROM node; COPY --from=0 /w/dist .; CMD node out.js', './api/dist', ''],
    ['COPY --from=nginx /lib .; COPY ../../etc etc; COPY missing .', '.', ''],
  ])('%s runs in %s', (lines, cwd, mounts) => {
    const converted = convert(lines);
    expect([converted.cwd, converted.mounts()]).toEqual([cwd, mounts]);
  });

  test.each([
    ['/usr/local/bin', 'start.sh'],
    ['/start', '/start'],
    ['run', './run'],
  ])('a program that is copied to %s is found', (target, program) => {
    expect(convert(`COPY ops/start.sh ${target}; CMD ["${program}"]`).command()).toBe(
      './ops/start.sh',
    );
  });

  test('a bind mount at the WORKDIR replaces the copied files', () => {
    expect(convert('COPY lib .', 'a: { build: ., volumes: [./api:/w] }').cwd).toBe('./api');
  });

  test('a program in a bind mount outside the WORKDIR is found', () => {
    const { command } = convert(
      'CMD ["/tools/start.sh"]',
      'a: { build: ., volumes: [./ops:/tools] }',
    );
    expect(command()).toBe('./ops/start.sh');
  });

  test('does not put an env file in effect', () => {
    const { mounts, notes } = convert('COPY .env.prod .env');
    expect([mounts(), notes]).toEqual(['', expect.stringContaining('COPY to /w/.env')]);
  });

  test("is not followed for the user's command", () => {
    expect(convert('COPY api .', undefined, { command: ['x'] })).toMatchObject({
      cwd: '.',
      shell: undefined,
    });
  });
});

test.each([
  ['CMD node main.js', 'ignores'],
  ['ENTRYPOINT node main.js', 'ignores'],
  ['CMD ["node", "main.js"]', undefined],
  ['SHELL ["/bin/bash", "-c"]; CMD node main.js', undefined],
  ['COPY api .; CMD ["npm", "start"]', 'dies'],
  ['FROM node:alpine; COPY api .; CMD npm start', undefined],
])('the shell of %s: %s', (lines, shell) => {
  expect(convert(lines).shell).toBe(shell);
});

describe('a volume', () => {
  const a = "a: { build: ., volumes: ['vol:/data'], environment: [F=/data/f] }";
  const part = '{ type: volume, source: vol, target: /v, volume: { subpath: b } }';

  test.each<[string, string, RoleDefinition, boolean]>([
    ['one node', a, {}, false],
    ['replicas', a, { count: 2 }, true],
    ['two services', `${a}, b: { image: b, volumes: ['vol:/v:ro'] }`, {}, true],
    ['different subpaths', `${a}, b: { image: b, volumes: [${part}] }`, {}, false],
    ['replicas with a dataFolder', a, { count: 2, dataFolder: '/data' }, false],
    ['peers', a, { count: 2, ports: { client: 1, peers: [2] } }, false],
    ['a database', `${a}, b: { image: mongo, volumes: ['vol:/data/db'] }`, {}, false],
  ])('of %s', (_, services, changes, isShared) => {
    const { role, mounts } = convert('VOLUME /data', services, changes);
    expect([
      mounts(),
      valueFor(role.environment!, node)['F'],
      role.dataFolder,
      valueFor(role.container!, node).volumes?.['/data']?.name,
    ]).toEqual(
      isShared
        ? ['empty vol: /data', '/data/f', '/dsp-data', 'vol']
        : ['disk vol: /data', '/disk/f', '/data', undefined],
    );
  });

  test('that one image fills has these files for all', () => {
    const services =
      "a: { build: ., volumes: ['up:/w/uploads'] }, b: { build: ., volumes: ['up:/up'] }";
    expect(convert('COPY . .', services).mounts('b')).toBe('copy ./uploads: /up');
  });

  test('that is read-only shows the copy that another service writes to', () => {
    const { role } = convert(
      '',
      "a: { image: a, volumes: ['./lib:/l:ro'] }, b: { image: b, volumes: ['./lib:/l'] }",
    );
    expect(valueFor(role.container!, node).copies).toHaveProperty(['/l']);
  });
});
