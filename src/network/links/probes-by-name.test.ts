/**
 * The probes that can be checked without their servers: MySQL, MongoDB and Kafka prefix their
 * messages with a length, and wait silently for the rest of one that is too short.
 */
import { describe, expect, test } from 'vitest';
import { probesByName } from './probes-by-name.ts';

const dataOf = (name: keyof typeof probesByName): Buffer => Buffer.from(probesByName[name].ask);

describe('a probe whose protocol frames messages says its own length', () => {
  test.each([
    ['kafka', (ask: Buffer) => ask.readInt32BE(0) + 4],
    ['mongodb', (ask: Buffer) => ask.readInt32LE(0)],
    ['mysql', (ask: Buffer) => ask.readUIntLE(0, 3) + 4],
    ['postgresql', (ask: Buffer) => ask.readInt32BE(0)],
  ] as const)('%s', (name, lengthIn) => {
    expect(lengthIn(dataOf(name))).toBe(dataOf(name).length);
  });
});

test('the document of the MongoDB probe fills the rest of its message', () => {
  const ask = dataOf('mongodb');
  expect(ask.readInt32LE(21)).toBe(ask.length - 21);
  expect(ask.at(-1)).toBe(0);
});

test('only MySQL and NATS speak first', () => {
  const greeting = Object.entries(probesByName).filter(([, { greets }]) => greets);
  expect(greeting.map(([name]) => name)).toEqual(['mysql', 'nats']);
});
