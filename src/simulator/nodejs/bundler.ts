/** Loads the bundler so that it gives its memory back. */
import type { rolldown } from 'rolldown';

/**
 * Its allocator reads these when it is loaded. By default it keeps huge pages that are nearly
 * empty: about 110 MB in each worker of a campaign.
 */
const allocator = { MIMALLOC_ALLOW_THP: '0', MIMALLOC_PURGE_DELAY: '0' };

let loaded: Promise<typeof rolldown> | undefined;

export const bundler = (): Promise<typeof rolldown> => (loaded ??= load());

async function load(): Promise<typeof rolldown> {
  const unset = Object.entries(allocator).filter(([name]) => process.env[name] === undefined);
  Object.assign(process.env, Object.fromEntries(unset));
  try {
    return (await import('rolldown')).rolldown;
  } finally {
    for (const [name] of unset) delete process.env[name];
  }
}
