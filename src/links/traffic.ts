/**
 * Finds out which links have carried connections other than probes, from Toxiproxy's log.
 *
 * Both servers log `Accepted client` with the proxy's name for every connection. The real server's
 * metrics cannot replace that: they count the bytes of a connection only when it ends, so members
 * that keep their connections open would seem silent.
 */
import { createReadStream, statSync } from 'node:fs';
import { fields } from '../core/fields.ts';
import { type HostPair, type Link, linkName } from '../core/ids.ts';
import type { LinkProbe } from '../core/seams/runtime.ts';
import { createMutex } from './mutex.ts';

export interface Traffic {
  /** Runs a probe of the link, whose connection does not count. */
  discount(link: Link, probe: () => Promise<LinkProbe>): Promise<LinkProbe>;
  wasUsed(link: HostPair): Promise<boolean>;
}

/** Ignores what the log contains already: it may be from an earlier server. */
export function trafficIn(logFile: string): Traffic {
  let position = statSync(logFile, { throwIfNoEntry: false })?.size ?? 0;
  const inTurn = createMutex();
  const accepted = new Map<string, number>();
  /** Probes count from their start, because the log may show them before they end. */
  const probes = new Map<string, number>();
  const used = new Set<string>();

  async function readLog(): Promise<void> {
    let rest = Buffer.alloc(0);
    for await (const chunk of createReadStream(logFile, { start: position })) {
      const bytes = Buffer.concat([rest, chunk as Buffer]);
      const end = bytes.lastIndexOf('\n') + 1;
      for (const line of bytes.toString('utf8', 0, end).split('\n')) {
        const link = acceptingLink(line);
        if (link !== undefined) add(accepted, link, 1);
      }
      position += end;
      rest = bytes.subarray(end);
    }
    for (const [link, count] of accepted) if (count > (probes.get(link) ?? 0)) used.add(link);
  }

  return {
    async discount(link, probe) {
      add(probes, linkName(link), 1);
      const result = await probe();
      if (result.unconnected) add(probes, linkName(link), -1);
      return result;
    },
    async wasUsed(link) {
      if (!used.has(linkName(link))) await inTurn(readLog);
      return used.has(linkName(link));
    },
  };
}

const add = (counts: Map<string, number>, link: string, count: number): void =>
  void counts.set(link, (counts.get(link) ?? 0) + count);

/** A proxy's name is that of its link, and may have suffixes after a colon. */
function acceptingLink(line: string): string | undefined {
  if (!line.includes('"Accepted client"')) return undefined;
  try {
    return String(fields(JSON.parse(line))['name']).split(':')[0];
  } catch {
    return undefined;
  }
}
