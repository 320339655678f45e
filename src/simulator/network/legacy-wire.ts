/**
 * The old implementation of two faults: holding back a request to a database, and losing a reply.
 * It is used only to replay plans with `rules` version 8 or lower, which predate the protocol
 * parsers in `src/wire/taps`.
 *
 * It summarizes each request as text (`BEGIN; UPDATE …`), and matches patterns against the summary.
 * Recorded runs replay only if every decision stays the same, so do not fix anything here.
 */
import type { Link } from '../../core/model/ids.ts';
import type { Random } from '../../core/random.ts';
import type { ReplyDropper } from '../../wire/taps/dropper.ts';
import type { Chunk } from '../../wire/taps/tap.ts';
import type { ConnectionTap } from './medium.ts';
import type { StreamPart } from './stream-part.ts';

// Patterns for summaries of SQL and Redis requests.
const opensTransaction = /(?:^|[;,] )(?:BEGIN|START TRANSACTION|WATCH|MULTI)\b/i;
const endsTransaction =
  /(?:^|[;,] )(?:COMMIT|END|ROLLBACK(?! TO)|EXEC|DISCARD|UNWATCH)\b[^;,]*;?$/i;
const writesData = /^(?:INSERT|UPDATE|DELETE|MERGE|REPLACE|H?SET(?:EX)?|DEL)\b/i;
const commit = /(?:^|[;,] )(?:COMMIT|EXEC)\b/i;

const noRequests: Chunk = { requests: [], holdMs: 0, brief: undefined };

/**
 * Returns a function for one connection that says how many milliseconds to hold a part, and
 * attaches the part's summary to it.
 */
export function legacyHolds(random: Random, share: number) {
  const describe = requestDescriber();
  let isInTransaction = false;
  return (part: StreamPart, nowMs: number): number => {
    const summary = part.bytes.length === 0 ? undefined : describe(part.bytes);
    if (summary === undefined) return 0;
    part.chunk = { ...noRequests, brief: () => summary };
    const isWriteOrInTransaction = isInTransaction || writesData.test(summary);
    isInTransaction =
      (isInTransaction || opensTransaction.test(summary)) && !endsTransaction.test(summary);
    const fraction = isWriteOrInTransaction ? random.fractionAt(Math.round(nowMs * 1000)) : 1;
    // A `share` of these requests is held, for 2 to 200 ms with a log-uniform distribution.
    return fraction >= share ? 0 : 2 * 100 ** (fraction / share);
  };
}

/**
 * Creates the tap that observes one connection and loses replies. It collects the bytes of a
 * request, and at the first data of the reply asks `dropper` whether to lose it. After a loss the
 * tap is broken, and passes no more data.
 */
export function legacyTap(dropper: ReplyDropper, link: Link, reset: () => void): ConnectionTap {
  const describe = requestDescriber();
  /** The request that awaits a reply: its bytes so far, or the kind of a JSON message. */
  let request: Uint8Array | string | undefined;
  const tap: ConnectionTap = {
    isBroken: false,
    fromSender(data) {
      if (typeof data === 'string' || typeof request !== 'object') request = data;
      else if (request.length < bytesDescribedMax) request = Buffer.concat([request, data]);
      return noRequests;
    },
    deliver: () => !tap.isBroken,
    fromReceiver() {
      if (tap.isBroken || request === undefined) return !tap.isBroken;
      const summary = typeof request === 'string' ? request : describe(request);
      request = undefined;
      tap.isBroken = dropper.loses(
        { link, reset, brief: () => summary },
        commit.test(summary ?? ''),
      );
      return !tap.isBroken;
    },
  };
  return tap;
}

/** Enough for the statements of one round trip. */
const bytesDescribedMax = 4096;
const summaryCharsMax = 80;

/**
 * Returns a function that summarizes requests. It remembers prepared statements, so each connection
 * needs its own.
 */
export function requestDescriber(): (bytes: Uint8Array) => string | undefined {
  const prepared = new Map<string, string>();
  return (sent) => {
    const length = Math.min(sent.length, bytesDescribedMax);
    const bytes = Buffer.from(sent.buffer, sent.byteOffset, length);
    const summary =
      summarizeHttp(bytes) ??
      summarizeRedis(bytes) ??
      summarizeMysql(bytes) ??
      summarizePostgres(bytes, prepared);
    return summary ? truncate(summary) : undefined;
  };
}

function truncate(summary: string): string {
  const line = summary.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
  return line.length > summaryCharsMax ? `${line.slice(0, summaryCharsMax).toWellFormed()}…` : line;
}

/**
 * Returns the method and path. It drops the query, and the origin that a request to a proxy names,
 * which may include a password.
 */
function summarizeHttp(bytes: Buffer): string | undefined {
  const line = /^([A-Z]+) (?:\w+:\/\/[^/\s]*)?([^\s?]*)\S* HTTP\/1\.\d\r\n/;
  const [, method, path] = line.exec(bytes.toString('latin1')) ?? [];
  return method && `${method} ${path}`;
}

/** Redis commands whose first argument is not a key, and is left out of the summary. */
const withoutKey = /^(?:AUTH|HELLO|MIGRATE|EVAL.*|ECHO|PING)$/;

/** Each command with its first argument: `MULTI, INCR visits, EXEC`. */
function summarizeRedis(bytes: Buffer): string | undefined {
  const text = bytes.toString('latin1');
  const commands: string[] = [];
  let offset = 0;
  /** Consumes a RESP header such as `*3` (array) or `$5` (string), and returns its number. */
  const consumeHeader = (sign: string): number | undefined => {
    const [whole, foundSign, digits] =
      /^([*$])(\d+)\r\n/.exec(text.slice(offset, offset + 16)) ?? [];
    if (whole === undefined || foundSign !== sign) return undefined;
    offset += whole.length;
    return Number(digits);
  };
  for (let count = consumeHeader('*'); count !== undefined; count = consumeHeader('*')) {
    const words: string[] = [];
    for (let i = 0; i < count; i++) {
      const length = consumeHeader('$');
      if (length === undefined) break;
      if (i < 2) words.push(bytes.toString('utf8', offset, offset + length));
      offset += length + 2;
    }
    const [name = '', key = ''] = words;
    const command = name.toUpperCase();
    commands.push(withoutKey.test(command) ? command : `${command} ${key}`.trim());
  }
  return commands.length === 0 ? undefined : commands.join(', ');
}

const preparedMax = 1000;

/**
 * Summarizes the statements in PostgreSQL client messages. Each message has a type byte and a
 * 4-byte length that includes itself. The types that matter are `Q` (query), `P` (parse), `B`
 * (bind) and `p` (password). `prepared` maps the names of prepared statements to their SQL.
 */
function summarizePostgres(bytes: Buffer, prepared: Map<string, string>): string | undefined {
  // The startup message has no type: its length is followed by the protocol's major version, 3.
  if (bytes.length >= 8 && bytes.readUInt32BE(0) === bytes.length && bytes.readUInt16BE(4) === 3)
    return 'login';
  const statements: string[] = [];
  let parsed: string | undefined;
  for (let offset = 0; offset + 5 <= bytes.length;) {
    const type = String.fromCodePoint(bytes[offset]!);
    const length = bytes.readUInt32BE(offset + 1);
    if (!'QPBDECHSp'.includes(type) || length < 4 || length >= 2 ** 24) break;
    // A message may be incomplete only if the bytes were cut off at `bytesDescribedMax`.
    if (offset + 1 + length > bytes.length && bytes.length < bytesDescribedMax) break;
    if (type === 'p') return 'login';
    // `Q` begins with the SQL, `P` with a name and the SQL, `B` with a portal and a statement's
    // name.
    const [first = '', second = ''] = bytes
      .toString('utf8', offset + 5, offset + 1 + length)
      .split('\0');
    if (type === 'Q') statements.push(withoutLiterals(first, postgresLiteral));
    if (type === 'B') statements.push(prepared.get(second) ?? 'a prepared statement');
    if (type === 'P') {
      parsed = withoutLiterals(second, postgresLiteral);
      if (prepared.size >= preparedMax) prepared.clear();
      prepared.set(first, truncate(parsed));
    }
    offset += 1 + length;
  }
  return statements.length > 0 ? statements.join('; ') : parsed && `PREPARE ${parsed}`;
}

const comQuery = 0x03;
const comPrepare = 0x16;
const comExecute = 0x17;

/**
 * Summarizes a MySQL command. Bytes 0 to 2 of a packet are its length, byte 3 is a sequence number
 * (0 for a command), and byte 4 is the command.
 */
function summarizeMysql(bytes: Buffer): string | undefined {
  if (bytes.length < 5 || bytes[3] !== 0) return undefined;
  const end = 4 + bytes.readUIntLE(0, 3);
  if (Math.min(end, bytesDescribedMax) !== bytes.length) return undefined;
  if (bytes[4] === comExecute) return 'a prepared statement';
  if (bytes[4] !== comQuery && bytes[4] !== comPrepare) return undefined;
  // With CLIENT_QUERY_ATTRIBUTES, the text follows the number of attributes and that of their sets.
  const text = bytes.toString('utf8', bytes[5] === 0 && bytes[6] === 1 ? 7 : 5);
  if (!/^\s*[a-z(/#-]/i.test(text)) return undefined;
  return `${bytes[4] === comPrepare ? 'PREPARE ' : ''}${withoutLiterals(text, mysqlLiteral)}`;
}

/** These match string literals. One whose end was cut off reaches to the end of the text. */
const postgresLiteral = /\be'(?:[^'\\]|\\.|'')*'?|'(?:[^']|'')*'?|(\$(?!\d)\w*\$).*?(?:\1|$)/gis;
const mysqlLiteral = /#[^\n]*|'(?:[^'\\]|\\.|'')*'?|"(?:[^"\\]|\\.|"")*"?/gs;

/**
 * Replaces each literal with `?`. It also removes comments, because a quote in a comment would be
 * read as the start of a literal.
 */
function withoutLiterals(sql: string, literal: RegExp): string {
  const commentOrLiteral = new RegExp(`--[^\\n]*|/\\*.*?(?:\\*/|$)|${literal.source}`, 'gis');
  return sql.replace(commentOrLiteral, (found) => (/^[-/#]/.test(found) ? ' ' : '?')).trim();
}
