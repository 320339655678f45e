import { expect, test } from 'vitest';
import type { Step } from '../step.ts';
import type { CommandKind, TestCommand } from './template.ts';
import { isSingleUse, type Timeline, Timelines, timelinesOf } from './timelines.ts';

const commandsOf = (...kinds: CommandKind[]): TestCommand[] =>
  kinds.map((kind, index) => ({ name: `${kind}${index}`, kind, words: [] }));

const namesIn = ({ repeated, singleton, check }: Timeline): string =>
  [singleton, ...repeated, check].flatMap((command) => command?.name ?? []).join(' ');

const step = { name: { id: 'kill:all' } } as Step;

test('each singleton gets a timeline without other drivers', () => {
  const commands = commandsOf('singleton_driver', 'singleton_driver', 'serial_driver', 'anytime');
  expect(timelinesOf(commands).map(namesIn)).toEqual([
    'serial_driver2 anytime3',
    'singleton_driver0 anytime3',
    'singleton_driver1 anytime3',
  ]);
});

test('only a singleton or a check uses up a cluster', () => {
  const usesUp = (...kinds: CommandKind[]) => timelinesOf(commandsOf(...kinds)).map(isSingleUse);
  expect(usesUp('first', 'parallel_driver', 'anytime')).toEqual([false]);
  expect(usesUp('parallel_driver', 'eventually')).toEqual([true]);
  expect(usesUp('singleton_driver', 'anytime')).toEqual([true]);
});

test('each check has a timeline of its own, with all the steps again', () => {
  const commands = commandsOf('serial_driver', 'eventually', 'finally');
  const timelines = new Timelines(commands, undefined);
  timelines.noteStep(step);
  expect(namesIn(timelines.current)).toBe('serial_driver0 eventually1');
  expect(timelines.advance()).toEqual([step]);
  expect(namesIn(timelines.current)).toBe('serial_driver0 finally2');
  expect(timelines.advance()).toEqual([]);
});
