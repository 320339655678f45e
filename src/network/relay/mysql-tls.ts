/**
 * Terminates the TLS of MySQL's clients, so that the relay can read and hold their statements.
 *
 * MySQL 8 generates a certificate that no authority has signed, and drivers accept it by default,
 * so they accept the relay's too. The relay has a second TLS connection to the server, and passes
 * the login through unchanged. Hiding the server's offer of TLS would not do: without TLS,
 * `caching_sha2_password` needs the server's RSA key, which Connector/J refuses to fetch.
 */
import type { Socket } from 'node:net';
import { connect, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import type { Link } from '../../core/model/ids.ts';
import { selfSigned } from '../links/certificate.ts';
import { resetSocket } from '../links/reset-socket.ts';
import { tlsRequestBytes, tlsRequestIn } from '../../wire/protocols/mysql/session.ts';
import { TlsFailures, type TlsOutcome } from './tls-failures.ts';

/** The relay's two sockets for one connection: to the client, and to the server. */
export interface Ends {
  readonly sender: Socket;
  readonly receiver: Socket;
}

/** Takes over the connection. The client has already received the server's `greeting`. */
type Handover = (ends: Ends, greeting: Buffer) => void;

/** A server that sends more before its client's first byte is not MySQL. */
const greetingBytesMax = 4096;
/** Positions in a MySQL packet: its sequence number, and the byte that marks an error. */
const sequenceOffset = 3;
const markOffset = 4;
const errorMark = 0xff;

export class MysqlTls {
  readonly failures = new TlsFailures();
  #contexts: { readonly asServer: SecureContext; readonly asClient: SecureContext } | undefined;

  /** Calls `next` with sockets that carry plain text, whether or not the client asks for TLS. */
  accept(link: Link, ends: Ends, next: Handover): void {
    relayGreeting(ends, (greeting, sent) => {
      const decrypts = tlsRequestIn(sent) === true && !ends.receiver.destroyed;
      // Put back the bytes that the next reader needs: all of them, or those after the SSLRequest.
      const unread = decrypts ? sent.subarray(tlsRequestBytes) : sent;
      if (unread.length > 0) ends.sender.unshift(unread);
      if (decrypts) {
        ends.receiver.write(sent.subarray(0, tlsRequestBytes));
        return next(this.#decrypt(link, ends), greeting);
      }
      next(ends, greeting);
      ends.sender.resume();
    });
  }

  #decrypt(link: Link, ends: Ends): Ends {
    const { asServer, asClient } = (this.#contexts ??= {
      // Without the id, a server that asks for certificates fails clients that resume a session.
      asServer: createSecureContext({ ...selfSigned(), sessionIdContext: 'dsp' }),
      asClient: createSecureContext(),
    });
    // Both peers are nodes of this run, reached through the run's own links.
    const unverified = { rejectUnauthorized: false };
    const sender = new TLSSocket(ends.sender, {
      isServer: true,
      secureContext: asServer,
      requestCert: true,
      ...unverified,
    });
    const receiver = connect({ socket: ends.receiver, secureContext: asClient, ...unverified });
    void outcomeOf(sender, receiver).then((outcome) => outcome && this.failures.add(link, outcome));
    return {
      sender: withReset(sender, ends.sender),
      receiver: withReset(receiver, ends.receiver),
    };
  }
}

/**
 * Watches a connection until it shows whether the client accepts the relay's TLS. Resolves to
 * undefined if the server ends the connection for a reason that has nothing to do with TLS.
 */
function outcomeOf(sender: TLSSocket, receiver: TLSSocket): Promise<TlsOutcome | undefined> {
  return new Promise((resolve) => {
    let hasSentLogin = false;
    const fail = (reason: string): void => resolve({ type: 'failed', reason });
    const closed = (): void =>
      resolve({ type: hasSentLogin ? 'closed-after-login' : 'closed-before-login' });
    const fromSender = (packet: Buffer): void => {
      hasSentLogin = true;
      // The sequence number restarts at 0 with the first command after the login.
      if (packet[sequenceOffset] !== 0) return;
      resolve({ type: 'sent-command' });
      sender.off('data', fromSender);
      receiver.off('data', fromReceiver);
    };
    const fromReceiver = (packet: Buffer): void => {
      if (packet[markOffset] !== errorMark) return;
      if (sender.getPeerX509Certificate() === undefined) resolve(undefined);
      else fail("the server refused a login without the client's certificate");
    };
    sender.on('data', fromSender).on('end', closed);
    receiver.on('data', fromReceiver).on('end', () => resolve(undefined));
    sender.on('error', (error) => (isTlsError(error) ? fail(error.reason) : closed()));
    receiver.on('error', (error) => (isTlsError(error) ? fail(error.reason) : resolve(undefined)));
  });
}

/** Whether the error is a TLS alert or a mismatch of versions, and not a lost connection. */
const isTlsError = (error: NodeJS.ErrnoException): error is Error & { reason: string } =>
  /^ERR_SSL_(?!UNEXPECTED_EOF)/.test(error.code ?? '');

/**
 * Relays the server's greeting until the client's first bytes show whether it asks for TLS. Then
 * pauses the client's socket, and calls `done` with the bytes of both sides.
 */
function relayGreeting(
  { sender, receiver }: Ends,
  done: (greeting: Buffer, sent: Buffer) => void,
): void {
  let greeting = Buffer.alloc(0);
  let sent = Buffer.alloc(0);
  let isOver = false;
  const finish = (): void => {
    isOver = true;
    sender.pause().off('data', fromSender).off('end', senderEnded);
    receiver.off('data', fromReceiver).off('end', receiverEnded);
    done(greeting, sent);
  };
  const fromSender = (bytes: Buffer): void => {
    sent = Buffer.concat([sent, bytes]);
    if (tlsRequestIn(sent) !== undefined) finish();
  };
  const fromReceiver = (bytes: Buffer): void => {
    greeting = Buffer.concat([greeting, bytes]);
    sender.write(bytes);
    if (greeting.length > greetingBytesMax) finish();
  };
  const senderEnded = (): void => void receiver.end(sent);
  const receiverEnded = (): void => void sender.end();
  sender.on('data', fromSender).on('end', senderEnded);
  receiver.on('data', fromReceiver).on('end', receiverEnded);
  sender.on('error', () => isOver || resetSocket(receiver));
  receiver.on('error', () => isOver || resetSocket(sender));
}

/** Node.js can reset only a TCP socket, so this makes the TLS socket reset the one below it. */
function withReset(secure: TLSSocket, plain: Socket): Socket {
  secure.resetAndDestroy = () => {
    resetSocket(plain);
    return secure.destroy();
  };
  return secure;
}
