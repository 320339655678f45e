/** Finds the keys that a Redis command reads and writes, with the command table of ioredis. */
import { exists, getKeyIndexes, hasFlag } from '@ioredis/commands';
import { memoize } from '../../../core/data/memoize.ts';
import type { Access } from '../../../sql/access.ts';
import { keywords, literalPattern, unquoted } from '../../../sql/tokens.ts';

export const classifyCommand = memoize(classify);

/**
 * The part of a command's class that its name decides. Unlike the whole text, the name is usually
 * in the cache.
 */
export function classifyName(text: string): Pick<Access, 'kind' | 'transaction'> {
  const end = text.indexOf(' ');
  return classifyCommand(end === -1 ? text : text.slice(0, end));
}

/** SQL statements whose first word is also a Redis command. */
const sqlLookalike =
  /^(SELECT|COPY|REPLACE|DISCARD ALL|SET (\w+ ?=|\S+ TO |@|(LOCAL|SESSION|NAMES|TRANSACTION|TIME) ))/i;

/** Whether a text starts with the upper-case name of a Redis command, and is not SQL. */
export const resemblesCommand = (text: string): boolean =>
  !sqlLookalike.test(text) && exists(/^[A-Z_]*/.exec(text)![0].toLowerCase());

const word = new RegExp(String.raw`${literalPattern}|\S+`, 'g');

/** Splits a command, as the reader writes it, into its name and its arguments. */
export const commandWords = (text: string): string[] => text.match(word) ?? [];

const transactionCommands = new Map<string, Pick<Access, 'kind' | 'transaction'>>([
  ['watch', { kind: 'begin', transaction: 'open' }],
  ['multi', { kind: 'begin', transaction: 'open' }],
  ['exec', { kind: 'commit', transaction: 'closed' }],
  ['discard', { kind: 'rollback', transaction: 'closed' }],
  ['unwatch', { kind: 'rollback', transaction: 'closed' }],
  ['reset', { kind: 'session', transaction: 'closed' }],
]);
/** These commands may have effects, although Redis does not flag them as writes. */
const unflaggedWrites = keywords('eval evalsha fcall publish spublish xgroup');
/** The table lacks the commands of modules, such as `JSON.GET`, so their names decide. */
const moduleRead = /\.(m?get|m?exists|m?range|search|aggregate|query|info|type|\w*len)$/;

function classify(text: string): Access {
  const [first = '', ...values] = commandWords(text).map(unquoted);
  const name = first.toLowerCase();
  // The table is a plain object, so `exists` is also true for names such as `constructor`.
  const isKnown = exists(name) && !(name in Object.prototype);
  // A module's command has a dot in its name, and is assumed to have its key first.
  if (!isKnown && !name.includes('.'))
    return { kind: name === 'login' ? 'session' : 'other', reads: [], writes: [] };
  // The library loops up to the number of keys that a command claims to have, so limit numbers.
  const cappedValues = values.map((value) =>
    Number(value) > values.length ? values.length : value,
  );
  // `…` stands for arguments that the reader left out.
  const keys = (isKnown ? getKeyIndexes(name, cappedValues) : [0])
    .map((index) => values[index] ?? '…')
    .filter((key) => key !== '…');
  const isWrite = isKnown
    ? unflaggedWrites.has(name) || hasFlag(name, 'write')
    : !moduleRead.test(name);
  if (isWrite) {
    // A command such as SUNIONSTORE writes its first key and reads the others.
    const writtenKeyCount = /.store$/.test(name) ? 1 : keys.length;
    return {
      kind: 'write',
      reads: keys.slice(writtenKeyCount),
      writes: keys.slice(0, writtenKeyCount),
    };
  }
  const kind = !isKnown || hasFlag(name, 'readonly') ? 'read' : 'session';
  return { kind, reads: keys, writes: [], ...transactionCommands.get(name) };
}
