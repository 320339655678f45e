/** Drafts a `grpcClient` with the service, methods and fields of the project's `.proto` file. */
import type { Field, Method, Type } from 'protobufjs';
import { enumNamesOf, messageTypeOf } from '../../../../core/data/proto-file.ts';
import { fillInMark } from '../../../../core/seams/client-bug.ts';
import { fillIn } from '../../scaffold.ts';
import { accessor, commentText, fieldName, quotedSource } from '../../typescript.ts';
import { type Draft, guess, projectPathCode } from '../nodes-draft.ts';
import { type GrpcApi, keyField, operationField, pathTo, valueField } from './grpc-api.ts';
import { notLeaderComment, notLeaderWords, offersLine } from './http.ts';

export function grpcDraft(api: GrpcApi | undefined): Draft {
  const file = api?.file ?? `${fillInMark}.proto`;
  const calls =
    api?.put && api.get ? callLines(api.put, api.get) : unfinishedLines(api?.methods ?? []);
  return {
    lines: [
      offersLine,
      `connect: grpcClient(${projectPathCode(file)}, {`,
      ...calls.map((line) => `  ${line}`),
      '}),',
    ],
    imports: ['grpcClient'],
    rows: [['client', 'gRPC', file]],
  };
}

const nameOf = (method: Method): string => `${method.parent!.name}.${method.name}`;

const unfinishedLines = (methods: readonly Method[]): string[] => [
  fillIn(
    commentText(
      `the methods that write and read a key${methods.length > 0 ? `, of ${methods.map(nameOf).join(', ')}` : ''}`,
      200,
    ),
  ),
  `put: (call, key, value) => call('${fillInMark}.Put', { key, value }),`,
  `get: async (call, key) => (await call('${fillInMark}.Get', { key })).value,`,
  `notLeader: /${notLeaderWords}/i, ${notLeaderComment}`,
];

function callLines(put: Method, get: Method): string[] {
  const callOf = (method: Method, isWrite: boolean): string =>
    `call(${quotedSource(nameOf(method))}, ${requestCode(method.resolvedRequestType!, isWrite)})`;
  const value = pathTo(valueField, get.resolvedResponseType!)!
    .map(({ name, repeated }) => accessor('', [name]) + (repeated ? '[0]' : ''))
    .join('?');
  // Names in a `.proto` file are identifiers, so they need no escaping in a pattern.
  const replyFields = [put, get].flatMap((method) => method.resolvedResponseType!.fieldsArray);
  const flags = (name: RegExp, state: boolean): string[] =>
    replyFields
      .filter((field) => field.type === 'bool' && name.test(field.name))
      .map((field) => `"${field.name}":${state}`);
  const states = (name: RegExp): string[] =>
    replyFields
      .flatMap(enumNamesOf)
      .filter((each) => name.test(each))
      .map((each) => `:"${each}"`);
  const pattern = (...alternatives: string[]): string =>
    `/${[...new Set(alternatives)].join('|')}/i`;
  const refused = /(not|wrong)_?leader|redirect/i;
  const absent = /not_?(found|exist)|no_?key/i;
  const succeeded = /(^|_)(ok|done|success(ful)?|no_?err(or)?)$/i;
  const isFailure = (name: string, _index: number, all: readonly string[]): boolean => {
    if ([refused, absent, succeeded, /unspecified|found/i].some((other) => other.test(name)))
      return false;
    // Beside a value for success, any other must not count as an acknowledgement.
    return (
      all.some((each) => succeeded.test(each)) ||
      /fail|err|timeout|unavailable|abort|reject/i.test(name)
    );
  };
  const failed = replyFields
    .flatMap((field) => enumNamesOf(field).filter(isFailure))
    .map((name) => `:"${name}"`);
  return [
    guess('the methods, and what their replies mean'),
    `put: (call, key, value) => ${callOf(put, true)},`,
    `get: async (call, key) => (await ${callOf(get, false)})${value},`,
    `missing: ${pattern('^NOT_FOUND|key not found|ErrNoKey', ...flags(/^(found|exists?)$/i, false), ...states(absent))},`,
    `notLeader: ${pattern(notLeaderWords, ...flags(refused, true), ...flags(/^is_?leader$/i, false), ...states(refused))}, ${notLeaderComment}`,
    ...(failed.length > 0 ? [`failed: ${pattern(...failed)},`] : []),
  ];
}

function requestCode(type: Type, isWrite: boolean): string {
  const wanted = isWrite ? [keyField, valueField] : [keyField];
  const holders = new Set(wanted.map((name) => pathTo(name, type)?.[0]));
  const entries = type.fieldsArray.flatMap((field) => {
    const inner = messageTypeOf(field);
    const code = inner
      ? holders.has(field) && requestCode(inner, isWrite)
      : plainFieldCode(field, isWrite);
    if (!code) return [];
    const value = field.repeated ? `[${code}]` : code;
    return value === field.name ? value : `${fieldName(field.name)}: ${value}`;
  });
  return `{ ${entries.join(', ')} }`;
}

function plainFieldCode(field: Field, isWrite: boolean): string | undefined {
  if (keyField.test(field.name)) return 'key';
  if (valueField.test(field.name)) return isWrite ? 'value' : undefined;
  if (operationField.test(field.name)) {
    const verb = isWrite ? /put|set|write/i : /get|read/i;
    return quotedSource(enumNamesOf(field).find((name) => verb.test(name)) ?? fillInMark);
  }
  // With a constant id, a store that detects duplicates would drop all writes but the first.
  if (/^(client|clerk|request|req|command)_?id$/i.test(field.name))
    return field.type === 'string'
      ? 'crypto.randomUUID()'
      : 'crypto.getRandomValues(new Uint32Array(1))[0]! >>> 1';
  return /^(seq|serial)/i.test(field.name) ? '1' : undefined;
}
