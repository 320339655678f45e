import { expect, test } from 'vitest';
import { scaled } from '../../../../../test/support/size.ts';
import { allKept, linuxStates, randomState } from '../../../../core/faults/crash-state.ts';
import { seededRandom } from '../../../../core/random.ts';
import { LinuxDisk, runLengths } from './linux-disk.fixture.ts';

const orderedDisk = (): LinuxDisk => new LinuxDisk({ log: 'o' }, 'linux', 'in-order');
const states = [...linuxStates, allKept, randomState, randomState, randomState];

test('a large append is still lost or cut', () => {
  const disk = orderedDisk();
  disk.write('log', 'n'.repeat(9000));
  expect(disk.states().map(({ name }) => name)).toEqual(['data-lost', 'torn', 'all-kept']);
  disk.losePower('torn');
  expect(disk.contents()).toEqual({ log: 'o1 n8191' });
});

test.each([
  ['is cut off', false, 'o1'],
  ['leaves a gap if the server goes on', true, 'o1 _2 b1'],
])('an append whose sync has failed %s', (_, goesOn, log) => {
  const disk = orderedDisk();
  disk.write('log', 'aa');
  disk.file('log').failSync();
  if (goesOn) {
    disk.write('log', 'b');
    disk.file('log').sync();
  }
  disk.losePower(allKept);
  expect(disk.contents()).toEqual({ log });
});

test('every state leaves the file as it was during or between the writes since its sync', () => {
  for (let seed = 0; seed < scaled(200); seed++) {
    const random = seededRandom(seed);
    const disk = orderedDisk();
    const file = disk.file('log');
    let possible = ['o1'];
    for (const letter of 'abcdef') {
      const before = Buffer.from(file.content());
      const start = random.chance(0.6) ? file.size : random.integer(0, file.size);
      const end = start + random.pick([30, 1500, 5000]);
      disk.write('log', letter.repeat(end - start), start);
      for (let at = Math.ceil(start / 512) * 512; at < end; at += 512)
        possible.push(runLengths(Buffer.concat([file.slice(0, at), before.subarray(at)])));
      if (random.chance(0.2)) disk.file(letter);
      if (random.chance(0.15)) {
        file.sync(random.pick([undefined, [start, end] as const]));
        possible = [];
      }
      possible.push(runLengths(file.content()));
    }
    const { model } = disk.losePower(random.pick(states), seed);
    expect(possible, `seed ${seed}`).toContain(runLengths(file.content()));
    expect(model).not.toBe('posix');
  }
});

test('a log that is appended to and truncated never has zeros', () => {
  for (let seed = 0; seed < scaled(200); seed++) {
    const random = seededRandom(seed);
    const disk = orderedDisk();
    const file = disk.file('log');
    for (const letter of 'abcdef') {
      disk.write('log', letter.repeat(random.pick([30, 1500, 5000])));
      if (random.chance(0.3)) file.truncate(random.integer(0, file.size));
      if (random.chance(0.2)) disk.journal.commit();
      if (random.chance(0.15)) file.sync();
    }
    disk.losePower(random.pick(states), seed);
    expect(runLengths(file.content()), `seed ${seed}`).not.toContain('_');
  }
});
