/**
 * Finds out which links (the proxies between two hosts) have carried connections other than dsp's
 * own probes, from Toxiproxy's log. A link is used if it has accepted more connections than probes.
 *
 * The real and the embedded server log `Accepted client` with the proxy's name for every
 * connection. The real server's metrics cannot replace that: they count the bytes of a connection
 * only when it ends, so members that keep their connections open would seem silent.
 */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { fields } from '../../core/data/fields.ts';
import { type HostPair, type Link, linkName } from '../../core/model/ids.ts';
import type { LinkProbe } from '../../core/seams/runtime.ts';
import { refusingProxy } from './link-state.ts';

export interface LinkUsage {
  /** Runs a probe of the link, without counting its connection as use. */
  discount(link: Link, probe: () => Promise<LinkProbe>): Promise<LinkProbe>;
  wasUsed(link: HostPair): Promise<boolean>;
  /** The names of the proxies that were used. */
  usedProxies(): ReadonlySet<string>;
}

/** Ignores what the log contains already: it may be from an earlier server. */
export function trafficIn(logFile: string): LinkUsage {
  /** The byte offset up to which the log has been read. */
  let position = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0;
  /** The number of accepted connections, by proxy name. */
  const accepted = new Map<string, number>();
  /**
   * The number of probes, by link name, which is also the name of the probed proxy. A probe counts
   * from its start, because the log may show it before it ends.
   */
  const probes = new Map<string, number>();
  const used = new Set<string>();
  const usedProxies = new Set<string>();

  /**
   * Counts the log's new lines and updates `used`. It is synchronous because, on a busy host, each
   * turn of the event loop would delay the start of a fault.
   */
  function readLog(): void {
    let partialLine = Buffer.alloc(0);
    for (const chunk of chunksOf(logFile, position)) {
      const bytes = Buffer.concat([partialLine, chunk]);
      const end = bytes.lastIndexOf('\n') + 1;
      for (const line of bytes.toString('utf8', 0, end).split('\n')) {
        const proxy = acceptingProxy(line);
        if (proxy !== undefined) add(accepted, proxy, 1);
      }
      position += end;
      partialLine = bytes.subarray(end);
    }
    for (const [proxy, count] of accepted) {
      if (count <= (probes.get(proxy) ?? 0)) continue;
      usedProxies.add(proxy);
      used.add(proxy.split(':')[0]!);
    }
  }

  return {
    async discount(link, probe) {
      add(probes, linkName(link), 1);
      const result = await probe();
      // A probe that never connected is not in the log.
      if (result.unconnected) add(probes, linkName(link), -1);
      return result;
    },
    usedProxies() {
      readLog();
      return usedProxies;
    },
    async wasUsed(link) {
      if (!used.has(linkName(link))) readLog();
      return used.has(linkName(link));
    },
  };
}

const chunkBytes = 65_536;

/** Each chunk is valid until the next is read. */
function* chunksOf(file: string, start: number): Generator<Buffer> {
  const buffer = Buffer.allocUnsafe(chunkBytes);
  const descriptor = openSync(file, 'r');
  try {
    for (let offset = start; ;) {
      const length = readSync(descriptor, buffer, 0, chunkBytes, offset);
      if (length === 0) return;
      offset += length;
      yield buffer.subarray(0, length);
    }
  } finally {
    closeSync(descriptor);
  }
}

const add = (counts: Map<string, number>, link: string, count: number): void =>
  void counts.set(link, (counts.get(link) ?? 0) + count);

/**
 * Returns the name of the proxy if the line reports an accepted client. A proxy's name is that of
 * its link, and may have a port after a colon. A stand-in counts as the proxy that it replaces.
 */
function acceptingProxy(line: string): string | undefined {
  if (!line.includes('"Accepted client"')) return undefined;
  try {
    return String(fields(JSON.parse(line))['name']).replace(refusingProxy(''), '');
  } catch {
    return undefined;
  }
}
