/**
 * The state of a member's Raft node, which etcd publishes in one piece at `/debug/vars`.
 *
 * `maintenance/status` cannot say who leads a term. Its `raftTerm` is the term of the last applied
 * entry (`setTerm` in etcd's server.go), so a new leader shows its predecessor's term at first.
 */
import type { HttpConnection } from '../sdk/host/http-connection.ts';
import { fieldsOf, isGatewayJson } from './gateway.ts';

export const noMember = '0';

/** Ids are decimal, as in the gateway's responses. */
export interface RaftStatus {
  readonly id: string;
  /** `noMember` if it knows none. */
  readonly leaderId: string;
  /** Whether it is handing its lead over. */
  readonly isTransferring: boolean;
  readonly term: number;
  readonly commitIndex: number;
}

/** Undefined for a server without a running Raft node, such as a proxy. */
export async function askRaftStatus(
  connection: HttpConnection,
  signal: AbortSignal,
): Promise<RaftStatus | undefined> {
  const response = await connection.ask({ method: 'GET', path: '/debug/vars' }, signal);
  // Go prints each variable on its own line. Parsing only this one skips the large `memstats`.
  const line = /^"raft\.status": .*\}/m.exec(response.text)?.[0];
  const text = line === undefined ? response.text : `{${line}}`;
  const status = fieldsOf({ ...response, text })?.['raft.status'];
  if (!isGatewayJson(status) || status['id'] === noMember) return undefined;
  return {
    id: decimalOf(status['id']),
    leaderId: decimalOf(status['lead']),
    isTransferring: status['leadtransferee'] !== noMember,
    term: Number(status['term']),
    commitIndex: Number(status['commit']),
  };
}

const decimalOf = (hexadecimal: unknown): string => String(BigInt(`0x${String(hexadecimal)}`));
