/**
 * Says what a Redis command would do to a lease, which is a lock that expires.
 *
 * A script's source is not on the wire, since drivers send its hash. So scripts are recognised by
 * the arguments that Redlock's libraries pass: a key, a random token, and a duration except for the
 * release.
 */
import { unquoted } from '../../../sql/tokens.ts';
import type { LeaseCommand } from '../protocol.ts';
import { commandWords } from './classify.ts';

const leaseCommand = /^(?:SET|SETNX|P?EXPIRE|DEL|UNLINK|GETDEL|DELEX|DELIFEQ|EVAL|EVALSHA|FCALL) /;
const tokenCharsMin = 16;
/** A smaller number among a script's arguments is a flag or a count. */
const scriptLeaseMsMin = 50;

export function leaseCommandOf(text: string): LeaseCommand | undefined {
  if (!leaseCommand.test(text)) return undefined;
  const [name = '', key = '', ...values] = commandWords(text).map(unquoted);
  switch (name) {
    case 'SET':
      return ofSet(key, values);
    case 'SETNX':
      return { kind: 'take', key, token: values[0], isGranted: (result) => result === '1' };
    case 'EXPIRE':
    case 'PEXPIRE':
      return { kind: 'extend', key, ms: Number(values[0]) * (name === 'EXPIRE' ? 1000 : 1) };
    case 'EVAL':
    case 'EVALSHA':
    case 'FCALL':
      return ofScript(values);
    default:
      return { kind: 'free', key };
  }
}

function ofSet(key: string, [token, ...rest]: readonly string[]): LeaseCommand | undefined {
  const options = rest.map((option) => option.toUpperCase());
  if (!options.includes('NX')) return undefined;
  const unitAt = options.findIndex((option) => option === 'EX' || option === 'PX');
  const msPerUnit = options[unitAt] === 'EX' ? 1000 : 1;
  const ms = unitAt === -1 ? undefined : Number(options[unitAt + 1]) * msPerUnit;
  // With GET, the reply is the previous value.
  const success = options.includes('GET') ? 'nil' : 'OK';
  return { kind: 'take', key, token, ms, isGranted: (result) => result === success };
}

function ofScript([keyCount, ...values]: readonly string[]): LeaseCommand | undefined {
  const [key] = values;
  if (key === undefined || !(Number(keyCount) >= 1)) return undefined;
  const parameters = values.slice(Number(keyCount));
  const isNumber = (value: string): boolean => /^\d+$/.test(value);
  const token = parameters.find((value) => value.length >= tokenCharsMin && !isNumber(value));
  const ms = parameters
    .filter(isNumber)
    .map(Number)
    .find((each) => each >= scriptLeaseMsMin);
  if (ms === undefined) return { kind: 'free', key, token: token ?? parameters[0] ?? '' };
  if (token === undefined) return undefined;
  return { kind: 'take', key, token, ms, isScript: true, isGranted: isScriptSuccess };
}

const isScriptSuccess = (result: string): boolean => /^(?:'?OK'?|[1-9]\d*)$/.test(result);
