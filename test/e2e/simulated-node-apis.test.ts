/** What Node.js offers to a service, compared between a real process and a simulated node. */
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { runProgram } from '../../src/simulator/nodejs/simulated-program.fixture.ts';

const program = join(import.meta.dirname, '../fixtures/npm/node-apis.mjs');

test('a program has the same results in the simulator as on Node.js, and the same again', async () => {
  const real = await execa(process.execPath, [program], { reject: false });
  const simulated = await runProgram(program);
  expect(simulated.log.map((line) => line.replace('n1: ', ''))).toEqual(real.stdout.split('\n'));
  expect(simulated.ends).toEqual([`n1: exit code ${real.exitCode}`]);
  expect(await runProgram(program)).toEqual(simulated);
});
