/** Redacts a Redis command and its reply by the names of its keys and hash fields. */
import { redactor } from '../../redaction/current.ts';
import { type Secrecy, strictest } from '../../redaction/names.ts';
import { literalPattern, unquoted } from '../../wire/tokens.ts';
import {
  keySecrecy,
  keySeparator,
  perRedactor,
  type Redactable,
  type Redacted,
  redactText,
} from '../common/redaction.ts';
import { classifyCommand, commandWords } from './classify.ts';

/** Any argument of these commands may be a password. */
const passwordCommand = /^(?:AUTH|HELLO \d AUTH|MIGRATE|ACL|CONFIG|SENTINEL)\b/i;
const literals = new RegExp(String.raw`${literalPattern}|(?<![\w-])-?\d[\d.]*`, 'g');

/** By connection, the secrecy of the queued commands, whose replies come in the reply to `EXEC`. */
const queuedSecrecy = perRedactor(() => new Map<number | undefined, Secrecy>());

export function redactCommand({ text, connection, result }: Redactable): Redacted {
  const words = commandWords(text);
  const { kind, transaction, reads, writes } = classifyCommand(text);
  const keys = [...writes, ...reads];
  const ofCommand = passwordCommand.test(text) ? 'always' : undefined;
  const ofKeys = strictest(keys.map(keySecrecy));
  const ofWords = words.map(keySecrecy);
  const shown = words.map((word, i) => {
    if (i === 0) return redactText(word);
    if (keys.includes(unquoted(word))) return ofWords[i] ? redactKey(word) : redactText(word);
    // A script's hash and its number of keys are not secret.
    if (i <= 2 && /^(?:EVAL|FCALL)/.test(text)) return redactText(word);
    return redactor().literal(word, strictest([ofCommand, ofWords[i - 1], ofKeys]));
  });

  const queued = queuedSecrecy();
  const isQueued = result === 'QUEUED';
  const ofQueued = isQueued || kind === 'commit' ? queued.get(connection) : undefined;
  const ofReply = strictest([ofCommand, ofQueued, ...ofWords]);
  if (transaction === 'closed') queued.delete(connection);
  else if (isQueued && ofReply) queued.set(connection, ofReply);

  const isCount = kind === 'write' && result?.length === 1;
  let ofPrevious: Secrecy;
  const redactValue = (value: string): string => {
    // The value of a hash's field follows its name.
    const secrecy = strictest([ofPrevious, ofReply]);
    ofPrevious = keySecrecy(value);
    return ofPrevious && !secrecy ? redactKey(value) : redactor().literal(value, secrecy);
  };
  return {
    text: shown.join(' '),
    parameters: [],
    redactResult: (reply) => (isCount ? reply : redactText(reply.replace(literals, redactValue))),
    hidden: words.map((word, i) => [word, shown[i]!]),
  };
}

/** Hides the random parts of a key that follow a secret's name, as in `session:8f3a…`. */
function redactKey(key: string): string {
  let secrecy: Secrecy;
  const parts = redactor().knownValues(key).split(keySeparator);
  for (const [i, part] of parts.entries())
    if (redactor().names.secrecyOf(part)) secrecy = 'if-random';
    else parts[i] = redactor().literal(part, secrecy);
  return parts.join('');
}
