/**
 * Probes links from where their senders are: a link between nodes from inside the sender's network,
 * by a program that starts there with the first probe. Without root, the clients have a network
 * too; a probe through the relay would seem connected even if its packets are dropped.
 */
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { extname } from 'node:path';
import { execa } from 'execa';
import { environmentError } from '../../../core/errors.ts';
import { clientsHost, type HostId, type Link } from '../../../core/model/ids.ts';
import type { LinkProbe } from '../../../core/seams/runtime.ts';
import type { Address } from '../../../core/seams/system.ts';
import {
  acceptsConnection,
  type Prober,
  probeLink,
  scriptFor,
  type ProbeScripts,
} from '../../../network/links/probe.ts';
import { nodeFlags } from '../../node-flags.ts';
import { inNetworkOf } from './namespaces.ts';
import type { Network } from './network.ts';

export interface ProbeRequest {
  readonly id: number;
  readonly link: Link;
  readonly address: Address;
  readonly greets: boolean;
  /** Base64. */
  readonly ask: string;
  readonly timeoutMs: number;
}

type Probes = (request: Omit<ProbeRequest, 'id'>) => Promise<LinkProbe>;

/** `onSpawn` receives each program that it starts. */
export function proberIn(
  { places, namespaces, addresses, gateway }: Network,
  scripts: ProbeScripts,
  onSpawn: (pid: number, what: string) => void,
): Prober {
  const started = new Map<HostId, Probes>();
  const probesFrom = (node: HostId): Probes => {
    const keeper = node === clientsHost ? gateway!.pid : namespaces.nodes.get(node)!;
    const probes =
      started.get(node) ??
      startProgram(inNetworkOf(keeper), (pid) => onSpawn(pid, `probes of ${node}`));
    started.set(node, probes);
    return probes;
  };
  const nodeBehind = new Map(
    [...namespaces.nodes.keys()].flatMap((to) =>
      [clientsHost, ...namespaces.nodes.keys()].map((from) => [addresses.behind({ from, to }), to]),
    ),
  );
  return {
    async probe(link, _, timeoutMs, bytesMin) {
      const script = scriptFor(scripts, link, bytesMin);
      const address = places.link(link);
      if (link.from === clientsHost && gateway === undefined)
        return probeLink(link, address, script, timeoutMs);
      const ask = Buffer.from(script.ask).toString('base64');
      return probesFrom(link.from)({ link, address, greets: script.greets, ask, timeoutMs });
    },
    /** The address is the one at which only the link's proxy reaches the node. */
    async accepts({ host, port }, timeoutMs) {
      const node = nodeBehind.get(host)!;
      return gateway === undefined
        ? acceptsConnection({ host: addresses.direct(node), port }, timeoutMs)
        : gateway.isListening(node, port);
    },
  };
}

const program = fileURLToPath(new URL(`./prober-main${extname(import.meta.url)}`, import.meta.url));

function startProgram(prefix: readonly string[], onSpawn: (pid: number) => void): Probes {
  const [file, ...args] = [...prefix, process.execPath, ...nodeFlags, program] as const;
  const running = execa(file, args, {
    stdin: 'pipe',
    stderr: 'ignore',
    buffer: false,
    reject: false,
    killDescendants: true,
  });
  if (running.pid === undefined) throw environmentError('no probe can be started');
  onSpawn(running.pid);
  running.stdin.on('error', () => {});
  const waiting = new Map<number, { resolve(probe: LinkProbe): void; reject(why: Error): void }>();
  createInterface(running.stdout).on('line', (line) => {
    const { id, probe } = JSON.parse(line) as { readonly id: number; readonly probe: LinkProbe };
    waiting.get(id)?.resolve(probe);
    waiting.delete(id);
  });
  let ended = false;
  const failed = () => environmentError("the program that probes links in a node's network ended");
  void running.then(() => {
    ended = true;
    for (const each of waiting.values()) each.reject(failed());
  });
  let last = 0;
  return (request) =>
    new Promise((resolve, reject) => {
      if (ended) return reject(failed());
      const id = ++last;
      waiting.set(id, { resolve, reject });
      running.stdin.write(`${JSON.stringify({ id, ...request })}\n`);
    });
}
