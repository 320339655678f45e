/** Probes links from inside a run's network, with the system's own protocol. */
import type { LinkProbe } from '../../core/seams/runtime.ts';
import { type Prober, scriptFor, type ProbeScripts } from '../../network/links/probe.ts';
import type { Agent } from './agent.ts';

export const proberBy = (agent: Agent, scripts: ProbeScripts): Prober => ({
  async probe(link, address, timeoutMs, bytesMin) {
    const { greets, ask: bytes } = scriptFor(scripts, link, bytesMin);
    const ask = Buffer.from(bytes).toString('base64');
    return (await agent.ask('/probe', { link, address, greets, ask, timeoutMs })) as LinkProbe;
  },
  accepts: async (address, timeoutMs) =>
    (await agent.ask('/accepts', { address, timeoutMs })) as boolean,
});
