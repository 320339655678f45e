/** The versions of dsp, Node and the simulated databases that a run uses. */
import { readFileSync } from 'node:fs';
import type { Entry } from '../core/history/entry.ts';
import type { Cluster } from '../core/seams/runtime.ts';

/**
 * dsp's own version is that of its `package.json`, which is above `src/` in a checkout and above
 * `dist/` in the package.
 */
export function versions(): { readonly dsp: string; readonly node: string } {
  for (const path of ['../../package.json', '../../../package.json']) {
    try {
      const manifest = JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8')) as {
        version?: string;
      };
      if (manifest.version !== undefined) return { dsp: manifest.version, node: process.version };
    } catch {
      // Try the other location.
    }
  }
  return { dsp: 'unknown', node: process.version };
}

/** The value of the set-up mark. `servers` is a list such as `db: PostgreSQL 15.14`. */
export function setUpMark({ toxiproxy, networkLimits, servers: byNode }: Cluster): object {
  const servers = Object.entries(byNode ?? {}).map(([node, version]) => `${node}: ${version}`);
  return { ...versions(), toxiproxy, ...networkLimits, ...(servers.length > 0 && { servers }) };
}

/** The database versions in a simulated run's set-up mark; empty for other runs. */
export function serversIn(entries: Iterable<Entry>): string {
  const { servers } = (Iterator.from(entries).find(({ f }) => f === 'set-up')?.value ?? {}) as {
    servers?: unknown;
  };
  return Array.isArray(servers) ? servers.join(', ') : '';
}
