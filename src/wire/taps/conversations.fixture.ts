/** Conversations that follow the documentation of each protocol, with their correct readings. */
import { traceparentFor } from '../../sql/tags.ts';
import {
  bulk,
  column,
  columns,
  commands,
  eof,
  execute,
  int32,
  my,
  mysqlLogin,
  ok,
  parse,
  pg,
  postgresLogin,
  ready,
  sync,
  type Turn,
  values,
} from './readers.fixture.ts';

/** A turn, and the lines of the requests that it begins. */
type Step = readonly [...Turn, ...lines: string[]];

const done = (tag: string): string => pg('C', `${tag}\0`);
const error = (severity = 'ERROR'): string => pg('E', `S${severity}\0C23505\0Mno\0\0`);
const prepared = my(1, '\0\x01\0\0\0\x01\0\x01\0\0\0\0', column('?', 3), eof, column('n', 1), eof);
const run = (rest: string, id = '\x01\0\0\0'): string => my(0, `\x17${id}\0\x01\0\0\0\0${rest}`);
const confirmed = (type: string, name: string, ...counts: readonly number[]): string =>
  counts.map((count) => `${type}3\r\n${bulk(name)}${bulk('c')}:${count}\r\n`).join('');
const request = (line: string, ...headers: readonly string[]): string =>
  [`${line} HTTP/1.1`, ...headers, '\r\n'].join('\r\n');
const response = (status: number, ...headers: readonly string[]): string =>
  [`HTTP/1.1 ${status} X`, ...headers, '\r\n'].join('\r\n');
const chunked = 'Transfer-Encoding: chunked';
const notUnderstood = 'unread: bytes that were not understood';

const steps: Readonly<Record<string, readonly Step[]>> = {
  'PostgreSQL: simple queries': [
    ...postgresLogin,
    [
      pg('Q', 'BEGIN; DELETE\0'),
      done('BEGIN') + done('DELETE 2') + pg('Z', 'T'),
      'BEGIN; DELETE → BEGIN; DELETE 2 (open)',
    ],
    [
      pg('Q', 'A\0'),
      columns(25, 'a=b') + pg('D', values("'")).repeat(4) + done('SELECT 4') + ready,
      "A → 4 rows: a_b=''''; a_b=''''; a_b=''''; …",
    ],
    [pg('Q', 'B\0'), error() + pg('Z', 'E'), 'B → !23505: no (open)'],
    [pg('Q', 'C\0'), error('FATAL'), 'C → !23505: no'],
  ],
  'PostgreSQL: binary values of a statement that was described earlier': [
    ...postgresLogin,
    [parse('A') + pg('D', 'S\0') + sync, pg('t', `\0\x01${int32(21)}`) + columns(23, 'n') + ready],
    [
      parse('B') + execute('\0u') + sync,
      pg('D', values('x')) + done('SELECT 1') + ready,
      "B [(2 bytes)] → ?='x'",
    ],
    [
      parse('A') + execute('\0u') + sync,
      pg('N', '\0') + pg('D', values(int32(-2))) + done('SELECT 1') + ready,
      'A [117] → n=-2',
    ],
    [
      pg('C', 'S\0') + execute('hunter2') + sync,
      error() + ready,
      'a prepared statement → !23505: no',
    ],
  ],
  'PostgreSQL: errors at Sync, at Parse and in a pipeline': [
    ...postgresLogin,
    [parse('A') + execute() + sync, done('INSERT 0 1') + error() + ready, 'A → !23505: no'],
    [execute() + pg('H'), done('INSERT 0 1'), 'A → INSERT 1'],
    [sync, error() + ready, 'COMMIT /* implicit */ → !23505: no'],
    [
      execute().repeat(3) + sync + execute() + sync,
      done('UPDATE 1') + error() + ready + done('UPDATE 2') + ready,
      'A → UPDATE 1',
      'A → !23505: no',
      'A → !skipped after the error',
      'A → UPDATE 2',
    ],
    [parse('B'), error()],
    [execute() + sync, ready, 'B → !23505: no'],
  ],
  'PostgreSQL: COPY with two Syncs': [
    ...postgresLogin,
    [parse('COPY') + execute() + sync, pg('G', '\0\0\0'), 'COPY → COPY 1'],
    [pg('d', '1\n') + pg('c') + sync, done('COPY 1') + ready],
    [pg('Q', 'A\0'), done('SELECT 0') + ready, 'A → no rows'],
  ],
  'MySQL: queries, prepared statements and cursors': [
    ...mysqlLogin(),
    [my(0, '\x03UPDATE t'), my(1, '\0\x02\0\x03\0\0\0'), 'UPDATE t → 2 rows (open)'],
    [my(0, '\x03A'), my(1, '\x01', column('n', 3), eof, '\x0242', eof), 'A → n=42'],
    [my(0, '\x16B ?'), prepared],
    [
      run('\x01\x02\0\xfe\xff'),
      my(1, '\x01', column('n', 1), eof, '\0\0\x07', eof),
      'B ? [-2] → n=7',
    ],
    [run('\0\x05\0'), my(1, '\x01', column('n', 1), '\xfe\0\0\x42\0'), 'B ? [5] → a cursor'],
    [my(0, '\x1c\x01\0\0\0\x01\0\0\0'), my(1, '\0\0\x07', eof)],
    [my(0, '\x18\x01\0\0\0\0\0long') + run('\x01\xfc\0'), my(1, ok), "B ? ['…'] → OK"],
    [my(0, '\x11root\0hunter2') + my(0, '\x0e'), my(1, '\x01\x03', ok) + my(1, ok)],
    [
      my(0, '\x19\x01\0\0\0') + my(0, '\x03COMMIT'),
      my(1, '\xff\xbd\x04#40001Deadlock'),
      'COMMIT → !1213: Deadlock',
    ],
  ],
  'MySQL: query attributes, and no EOF packets': [
    ...mysqlLogin('\0\x02\0\x09'),
    [
      my(0, '\x03\x01\x01\0\x01\xfe\0\x01k\x01vA'),
      my(1, '\x01', column('n', 3), '\xfb', `${eof}\0\0`),
      'A → n=NULL',
    ],
  ],
  'MariaDB: a pipelined preparation, cached columns, a batch and its progress': [
    ...mysqlLogin(undefined, '\x1f'),
    [
      my(0, "\x16A '?', ?") + run('\x01\x01\0\x05', int32(-1)),
      prepared + my(1, '\x01\0', eof, '\0\0\x07', eof),
      "A '?', ? [5] → n=7",
    ],
    [
      my(0, '\xfa\x01\0\0\0\x80\0\x01\0\0\x08\0\x09'),
      my(1, '\xff\xff\xff\x01', '\0\x02\0\x02\0\0\0'),
      "A '?', ? [8] → 2 rows",
    ],
  ],
  'Redis: pipelines, inline commands and the types of RESP3': [
    [
      'PING\r\n\r\nset a "b c"\n',
      '+PONG\r\n-OOM full\r\n',
      'PING → PONG',
      "SET a 'b c' → !OOM full",
    ],
    [
      commands('get \xc3\xa9', 'get \xff'),
      '>1\r\n+x\r\n_\r\n$-1\r\n',
      "GET 'é' → nil",
      'GET (1 bytes) → nil',
    ],
    [
      commands('hgetall u'),
      `%2\r\n${bulk('a\r\n')}|1\r\n+k\r\n+v\r\n,1.5\r\n${bulk('')}*0\r\n`,
      "HGETALL u → ['a\r\n', 1.5, '', []]",
    ],
    [
      commands('a', 'b'),
      `*9\r\n${':1\r\n'.repeat(9)}${'*1\r\n'.repeat(5)}#t\r\n`,
      `A → [${'1, '.repeat(8)}…]`,
      'B → [[[[[t]]]]]',
    ],
    [commands('get a'), bulk(`a ${'b'.repeat(1100)}`), "GET a → 'a …'"],
    [
      commands('monitor', 'ping'),
      '+OK\r\n+1.5 [0 x] "get"\r\n+PONG\r\n',
      'MONITOR → OK',
      'PING → PONG',
    ],
  ],
  'Redis: passwords': [
    [
      commands('auth hunter2', 'hello 3 auth u hunter2'),
      "+OK\r\n-ERR 'hunter2'\r\n",
      'AUTH → OK',
      'HELLO → !ERR',
    ],
    [
      commands('multi', 'config get requirepass', 'exec'),
      `+OK\r\n+QUEUED\r\n*1\r\n${commands('requirepass hunter2')}`,
      'MULTI → OK',
      'CONFIG get → QUEUED',
      'EXEC → …',
    ],
  ],
  ...Object.fromEntries(
    ['*', '>'].map((type, i) => [
      `Redis: subscriptions in RESP${2 + i}`,
      [
        [
          commands('subscribe b c', 'psubscribe c'),
          confirmed(type, 'subscribe', 1, 2) + confirmed(type, 'psubscribe', 3),
          "SUBSCRIBE b c → ['subscribe', 'c', 2]",
          "PSUBSCRIBE c → ['psubscribe', 'c', 3]",
        ],
        [commands('ping'), `${type}${commands('message c m').slice(1)}+PONG\r\n`, 'PING → PONG'],
        [
          commands('unsubscribe', 'punsubscribe'),
          confirmed(type, 'unsubscribe', 2, 1) + confirmed(type, 'punsubscribe', 0),
          "UNSUBSCRIBE → ['unsubscribe', 'c', 1]",
          "PUNSUBSCRIBE → ['punsubscribe', 'c', 0]",
        ],
        [commands('mget a'), commands('message'), "MGET a → ['message']"],
      ] satisfies Step[],
    ]),
  ),
  'HTTP: bodies, pipelines and the ids of actions': [
    [
      request('POST /a?b', 'X-Dsp-Action: 7', 'Cookie: hunter2', 'Content-Length: 2'),
      response(100),
    ],
    ['{}', `${response(201, chunked)}1\r\na\r\n1\r\nb\r\n0\r\n\r\n`, '#7 POST /a?b [{}] → 201 ab'],
    [
      request('HEAD /', `traceparent: ${traceparentFor(8)}`) + request('GET http://u:hunter2@h/b'),
      response(200, 'Content-Length: 5') + response(304, 'Content-Length: 5'),
      '#8 HEAD / → 200',
      'GET /b → 304',
    ],
    [
      request('PUT /c', 'Content-Length: 2'),
      `${response(413, 'Content-Length: 2')}\x1f\x8b`,
      'PUT /c → !413 (2 bytes)',
    ],
    [
      `..${request('PUT /d', 'Connection: Upgrade', 'Upgrade: h2c', chunked)}1\r\na\r\n0\r\n\r\n`,
      `${response(200)}to the end`,
      'PUT /d [a] → 200 to the end',
    ],
  ],
  'a WebSocket': [
    [request('GET /'), `${response(101)}\x81\0`, 'GET / → 101', 'unread: an unknown protocol'],
  ],
  'a negative length in HTTP': [[`${request('PUT /', 'Content-Length: -38')}a`, '', notUnderstood]],
  'HTTP/2': [['PRI * HTTP/2.0\r\n', '', 'unread: HTTP/2']],
  TLS: [['\x16\x03\x01\x02\0\x01\0', '\x16\x03\x03', 'unread: TLS']],
  'TLS in PostgreSQL': [[postgresLogin[0]![0], 'S', 'unread: TLS']],
  'TLS in MySQL': [...mysqlLogin('\0\x0a\0\0'), ['', '', 'unread: TLS']],
  'compression in MySQL': [...mysqlLogin('\x20\x02\0\0'), ['', '', 'unread: compression']],
  'a replica of Redis': [[commands('psync ? -1'), '', 'unread: replication']],
  'Redis without replies': [[commands('client reply off'), '', 'unread: requests without replies']],
  AMQP: [['AMQP\0\0\x09\x01', '', 'unread: an unknown protocol']],
  'Kafka, whose Metadata request has the number of a version of PostgreSQL': [
    [
      `${int32(12)}\0\x03\0\0${int32(1)}\0\0\0\0`,
      `${int32(8)}${int32(1)}${int32(0)}`,
      notUnderstood,
    ],
  ],
  SMTP: [['', '220 ready\r\n', 'unread: an unknown protocol']],
};

export const conversations = Object.entries(steps).map(([name, all]) => ({
  name,
  turns: all.map(([client, server]): Turn => [client, server]),
  lines: all.flatMap((step) => step.slice(2)),
}));
