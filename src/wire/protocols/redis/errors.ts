/** The errors that dsp injects into Redis commands. */
import { errorMarker } from '../common/error-marker.ts';
import type { ServerErrorCode, ProtocolErrors } from '../protocol.ts';

const messages: Readonly<Record<ServerErrorCode, string>> = {
  LOADING: 'Redis is loading the dataset in memory',
  READONLY: "You can't write against a read only replica.",
};

/** A replica, and a server that is loading its data, still accept these commands. */
const publishCommand = /^S?PUBLISH /;

export const redisErrors: ProtocolErrors = {
  encode(code) {
    const text = `${code} ${messages[code]}`;
    return { text, bytes: Buffer.from(`-${text}\r\n`) };
  },
  outagesOf: ({ exchange, access }) =>
    access.transaction !== undefined || publishCommand.test(exchange.text) ? [] : ['LOADING'],
  readOnlyErrorOf: ({ exchange, access }) =>
    access.kind === 'write' && !publishCommand.test(exchange.text) ? 'READONLY' : undefined,
  asksForRole: (text) => /^(ROLE|INFO( '?replication'?)?)$/i.test(text),
};

/**
 * The unknown command that the server gets in place of a failed one. After MULTI it makes EXEC
 * fail, as a write on a replica does.
 */
export const redisSubstitute = Buffer.from(`*1\r\n$${errorMarker.length}\r\n${errorMarker}\r\n`);
