import { expect, test } from 'vitest';
import { rolesFromCompose } from '../roles/compose-roles.ts';
import { projectFolder } from './folder.fixture.ts';

function read(fields: string) {
  const folder = projectFolder({
    'compose.yaml': `services:\n  api: { build: ., ${fields} }\n  db: { image: mongo }\n`,
    Dockerfile: 'FROM node\nSTOPSIGNAL 3\nCMD ["node", "a.js"]\n',
  });
  return rolesFromCompose('compose.yaml', {}, folder);
}

test.each([
  ['stop_grace_period: 1m30s', { stopGraceSeconds: 90, stopSignal: 'SIGQUIT' }],
  ['stop_grace_period: 500ms, stop_signal: int', { stopGraceSeconds: 0.5, stopSignal: 'SIGINT' }],
])('%s says how a role is stopped', (fields, expected) => {
  expect(read(fields).roles['api']).toMatchObject(expected);
});

test('a value that dsp cannot use is named as ignored', () => {
  expect(read('stop_grace_period: 10, stop_signal: SIGRTMIN+3').notes('docker')).toEqual([
    'compose.yaml: ignored in api: stop_signal, stop_grace_period',
  ]);
});

test('a well-known image is ready-made, and a service that is built here is not', () => {
  const { api, db } = read('user: a').roles;
  expect([api!.readyMade, db!.readyMade]).toEqual([undefined, true]);
});
