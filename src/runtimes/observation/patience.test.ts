import { expect, test } from 'vitest';
import type { ProgramRun } from '../../core/model/observed-start.ts';
import { Patience, quietSeconds, type StartState } from './patience.ts';
import { serversAmong } from './servers.ts';
import { logOf, sampleTrace } from './trace.fixture.ts';

const [shell, server] = logOf([sampleTrace]).runs as [ProgramRun, ProgramRun];
const servers = serversAmong([server], new Map([['77', 'tcp']]));

const sleep = (seconds: string): ProgramRun => ({
  ...shell,
  program: '/bin/sleep',
  words: ['sleep', seconds],
});

function secondsUntilOver(stateAt: (seconds: number) => Partial<StartState>): number {
  const patience = new Patience();
  const usual = { news: 1, cpuSeconds: 0, runs: [shell, server], servers };
  let seconds = 0;
  while (!patience.isOver({ ...usual, seconds, ...stateAt(seconds) })) seconds += 1;
  return seconds;
}

test('a script that has ended gets the least time, and one without a server the most', () => {
  expect(secondsUntilOver(() => ({ runs: [server] }))).toBe(quietSeconds.afterEnd);
  expect(secondsUntilOver(() => ({}))).toBe(quietSeconds.whileRunning);
  expect(secondsUntilOver(() => ({ servers: [] }))).toBe(quietSeconds.whileWaiting);
});

test('a build is awaited, although it starts nothing', () => {
  const building = (seconds: number) => ({ servers: [], cpuSeconds: Math.min(seconds, 100) });
  expect(secondsUntilOver(building)).toBe(100 + quietSeconds.whileWaiting);
});

test('a sleep before the set-up is awaited, but not those that keep a script alive', () => {
  const withRuns = (...more: ProgramRun[]) => ({ runs: [shell, server, ...more] });
  const { whileRunning } = quietSeconds;
  expect(secondsUntilOver(() => withRuns(sleep('30')))).toBe(30 + whileRunning);
  expect(secondsUntilOver(() => withRuns(sleep('infinity')))).toBe(whileRunning);
  const loop = (seconds: number) => withRuns(...Array.from({ length: seconds }, () => sleep('1')));
  expect(secondsUntilOver(loop)).toBe(2 + whileRunning);
});
