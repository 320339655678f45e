import { realpathSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { projectFolder } from '../../compose/project/folder.fixture.ts';
import { hostEntriesFor, type UsedPaths } from './host-memory.ts';

function host() {
  const top = realpathSync(projectFolder({ 'shm/my app/a': '', 'shm/db': '', 'shm/db-2': '' }));
  const shm = join(top, 'shm');
  const entriesFor = (used: Partial<UsedPaths>) =>
    hostEntriesFor({ workingFolder: top, folders: [], settings: [], ...used }, shm);
  return { top, shm, entriesFor };
}

test('a node sees nothing that it has no use for', () => {
  expect(host().entriesFor({ settings: ['db', undefined] })).toEqual({ ofRun: [], named: [] });
});

test('a folder of the run stays visible, also through a link', () => {
  const { top, shm, entriesFor } = host();
  symlinkSync(join(shm, 'my app'), join(top, 'results'));
  expect(entriesFor({ folders: [join(top, 'results/run')] }).ofRun).toEqual(['my app']);
});

test('a project directly in /dev/shm keeps every entry', () => {
  const { shm, entriesFor } = host();
  expect(entriesFor({ workingFolder: shm }).ofRun).toEqual(['db', 'db-2', 'my app']);
});

test('a setting names an entry only in full, and only one that exists', () => {
  const { shm, entriesFor } = host();
  const settings = [`--socket=${shm}/db-2/s`, `${shm}/new`];
  expect(entriesFor({ settings }).named).toEqual(['db-2']);
});
