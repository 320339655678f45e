/** Which faults can be injected here, by runtime. */
import type { Capability } from '../../core/seams/runtime.ts';
import { runtimes, type RuntimeEntry } from '../../run/plan/runtimes.ts';
import type { Probe } from './probe.ts';

export const probeRuntimes: Probe = async () => {
  const byFaults = Map.groupBy(Object.entries<RuntimeEntry>(runtimes), ([, runtime]) =>
    faultsOf(runtime),
  );
  const each = [...byFaults].map(
    ([faults, alike]) => `${alike.map(([name]) => name).join(', ')}: ${faults}`,
  );
  return { status: 'ok', description: each.join('; ') };
};

const faultsOf = ({
  capabilities,
  serverCapabilities,
  programCapabilities,
}: RuntimeEntry): string =>
  [
    [...capabilities].join(', '),
    ...also('for servers', serverCapabilities),
    ...also("for dsp's own systems", programCapabilities),
  ].join('; ');

const also = (what: string, capabilities: ReadonlySet<Capability>): readonly string[] =>
  capabilities.size === 0 ? [] : [`${what} also ${[...capabilities].join(', ')}`];
