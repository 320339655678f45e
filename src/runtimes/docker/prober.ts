/** Probes links from inside a run's network, with the system's own protocol. */
import { type Prober, scriptFor, type ProbeScripts } from '../../network/links/probe.ts';
import type { Agent } from './agent.ts';

export const proberBy = (agent: Agent, scripts: ProbeScripts): Prober => ({
  async probe(link, address, timeoutMs, bytesMin) {
    const { greets, ask } = scriptFor(scripts, link, bytesMin);
    const askBase64 = Buffer.from(ask).toString('base64');
    return agent.prober.probe(link, address, { greets, askBase64 }, timeoutMs);
  },
  accepts: (address, timeoutMs) => agent.prober.accepts(address, timeoutMs),
});
