/**
 * Redacts a Redis command and its reply by the names of its keys and hash fields. Such a name gives
 * a `Secrecy`, which says whether a value is hidden always or only if it looks random. If several
 * names apply to a value, the strictest wins.
 */
import { redactor } from '../../../redaction/current.ts';
import { type Secrecy, strictest } from '../../../redaction/names.ts';
import { literalPattern, unquoted } from '../../../sql/tokens.ts';
import {
  keySecrecy,
  keySeparator,
  perRedactor,
  type Redactable,
  type Redacted,
  redactText,
} from '../common/redaction.ts';
import { classifyCommand, classifyName, commandWords } from './classify.ts';

/** Any argument of these commands may be a password. */
const passwordCommand = /^(?:AUTH|HELLO \d AUTH|MIGRATE|ACL|CONFIG|SENTINEL)\b/i;
/** Matches the values in a formatted reply: quoted strings, sizes of binary data, and numbers. */
const literals = new RegExp(String.raw`${literalPattern}|(?<![\w-])-?\d[\d.]*`, 'g');

/** By connection, the secrecy of the queued commands, whose replies come in the reply to `EXEC`. */
const queuedSecrecy = perRedactor(() => new Map<number | undefined, Secrecy>());

/** A command without its secrets. */
interface RedactedCommand extends Pick<Redacted, 'text' | 'hidden'> {
  /** What the command says about the secrecy of its reply. */
  readonly secrecy: Secrecy;
}

export function redactCommand({ text, connection, result }: Redactable): Redacted {
  const isPlain = hasOnlyPlainWords(text);
  const command = isPlain ? { text, hidden: [], secrecy: undefined } : redactWords(text);
  const { kind, transaction } = isPlain ? classifyName(text) : classifyCommand(text);

  // Decide how secret the reply is. Inside MULTI, carry that over to the reply of EXEC.
  const queued = queuedSecrecy();
  const isQueued = result === 'QUEUED';
  const ofQueued = isQueued || kind === 'commit' ? queued.get(connection) : undefined;
  const replySecrecy = strictest([command.secrecy, ofQueued]);
  if (transaction === 'closed') queued.delete(connection);
  else if (isQueued && replySecrecy) queued.set(connection, replySecrecy);

  // A write's one-character reply is a count, such as that of the fields added, and stays visible.
  const isCount = kind === 'write' && result?.length === 1;
  let previousValueSecrecy: Secrecy;
  const redactValue = (value: string): string => {
    // The value of a hash's field follows its name.
    const secrecy = strictest([previousValueSecrecy, replySecrecy]);
    previousValueSecrecy = keySecrecy(value);
    return previousValueSecrecy && !secrecy ? redactKey(value) : redactor().literal(value, secrecy);
  };
  return {
    text: command.text,
    parameters: [],
    redactResult: (reply) => (isCount ? reply : redactText(reply.replace(literals, redactValue))),
    hidden: command.hidden,
  };
}

/** Words that need no quotes, and in which only a colon can join a name to a value. */
const plainWords = /^[\w:-]+(?: [\w:-]+)*$/;

/** A fast test for commands such as `INCR visits:7`, in which `redactWords` finds no secret. */
export function hasOnlyPlainWords(text: string): boolean {
  if (!plainWords.test(text) || passwordCommand.test(text)) return false;
  const current = redactor();
  if (current.mayHaveSecretValue(text)) return false;
  const { names } = current;
  return !names.mayOccurIn(text) || !text.match(/[\w-]+/g)?.some((part) => names.secrecyOf(part));
}

/** An argument is secret if the command, a key or the word before it says so. */
export function redactWords(text: string): RedactedCommand {
  const words = commandWords(text);
  const { reads, writes } = classifyCommand(text);
  const keys = [...writes, ...reads];
  const commandSecrecy = passwordCommand.test(text) ? 'always' : undefined;
  const keysSecrecy = strictest(keys.map(keySecrecy));
  const wordSecrecies = words.map(keySecrecy);
  const shown = words.map((word, i) => {
    if (i === 0) return redactText(word);
    if (keys.includes(unquoted(word))) return wordSecrecies[i] ? redactKey(word) : redactText(word);
    // A script's hash and its number of keys are not secret.
    if (i <= 2 && /^(?:EVAL|FCALL)/.test(text)) return redactText(word);
    return redactor().literal(word, strictest([commandSecrecy, wordSecrecies[i - 1], keysSecrecy]));
  });
  return {
    text: shown.join(' '),
    hidden: words.map((word, i) => [word, shown[i]!]),
    secrecy: strictest([commandSecrecy, ...wordSecrecies]),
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
