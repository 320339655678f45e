/**
 * dsp's side of one guard, the process in a node's network that blocks outbound connections and
 * tunnels the allowed ones (`guard-main.ts`). This side connects tunnelled connections to their
 * real targets, and requests the list of blocked ones.
 */
import { connect } from 'node:net';
import { extname } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable, Writable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { BlockedTarget } from '../../../core/model/blocked-calls.ts';
import { formatOutside } from '../../../core/model/outside.ts';
import type { HostEntry } from '../host-entries.ts';
import type { NameTableState } from '../names/name-table.ts';
import type { EgressPolicy, EgressRoute } from './policy.ts';
import { Tunnel, type TunnelMessage } from './tunnel.ts';

export const guardProgram = new URL(`./guard-main${extname(import.meta.url)}`, import.meta.url);

export interface GuardConfig extends EgressPolicy {
  /** The node's host name, if it declares one. */
  readonly hostname?: string | undefined;
  /** The cluster's names, for programs that query DNS and skip the hosts file. */
  readonly hosts: readonly HostEntry[];
}

export type ToGuard =
  | TunnelMessage
  | { readonly kind: 'report' }
  | { readonly kind: 'names'; readonly hosts: readonly HostEntry[] | undefined };

export type FromGuard =
  | TunnelMessage
  | { readonly kind: 'open'; readonly id: number; readonly route: number }
  | { readonly kind: 'names'; readonly state: NameTableState }
  | { readonly kind: 'blocked'; readonly targets: readonly BlockedTarget[] };

export interface GuardProcess {
  readonly stdin: Writable;
  readonly stdout: Readable;
  readonly stderr: Readable;
}

export interface Guard extends Disposable {
  /** Reads the firewall back. Rejects if the guard has exited or does not respond. */
  blocked(): Promise<readonly BlockedTarget[]>;
  /** Reads the cluster's names and their look-ups, after replacing them with any `hosts`. */
  names(hosts?: readonly HostEntry[]): Promise<NameTableState>;
}

const responseMsMax = 30_000;

/**
 * Starts to exchange messages with a running guard. Its `open` messages refer to `routes` by index.
 */
export function attachGuard(
  { stdin, stdout, stderr }: GuardProcess,
  routes: readonly EgressRoute[],
  warn: (line: string) => void,
): Guard {
  stdin.on('error', () => {});
  const send = (message: ToGuard): void => void stdin.write(`${JSON.stringify(message)}\n`);
  const tunnel = new Tunnel(send);
  const open = (id: number, { target, isInRun }: EgressRoute): void => {
    const onFailure = ({ code }: NodeJS.ErrnoException): void =>
      warn(`${formatOutside(target)} is in outside, but this host cannot connect to it: ${code}`);
    const socket = connect(target, () => socket.off('error', onFailure));
    if (!isInRun) socket.once('error', onFailure);
    tunnel.join(id, socket);
  };
  // The callers that wait for a report, in the order of their requests.
  const waiting: ((targets: readonly BlockedTarget[]) => void)[] = [];
  const waitingForNames: ((state: NameTableState) => void)[] = [];
  const lines = createInterface(stdout).on('line', (line) => {
    // A guard that is killed may leave half a line.
    if (stdout.readableEnded) return;
    const message = JSON.parse(line) as FromGuard;
    if (message.kind === 'open') open(message.id, routes[message.route]!);
    else if (message.kind === 'blocked') waiting.shift()?.(message.targets);
    else if (message.kind === 'names') waitingForNames.shift()?.(message.state);
    else tunnel.receive(message);
  });
  const exited = text(stderr).catch(() => '');
  const request = <T>(message: ToGuard, queue: ((response: T) => void)[]): Promise<T> =>
    new Promise((resolve, reject) => {
      queue.push(resolve);
      send(message);
      void exited.then((log) => reject(new Error(log.split('\n')[0] || 'its guard exited')));
      setTimeout(() => reject(new Error('its guard does not respond')), responseMsMax).unref();
    });
  return {
    blocked: () => request({ kind: 'report' }, waiting),
    names: (hosts) => request({ kind: 'names', hosts }, waitingForNames),
    [Symbol.dispose]() {
      lines.close();
      stdout.resume();
      tunnel[Symbol.dispose]();
      stdin.end();
    },
  };
}
