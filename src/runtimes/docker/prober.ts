/**
 * Probes links (the proxies between two hosts) from inside a run's Docker network. The agent, a
 * helper container there, sends the request and reports what got through.
 */
import { type Prober, scriptFor, type ProbeScripts } from '../../network/links/probe.ts';
import type { Agent } from './agent.ts';

export const agentProber = (agent: Agent, scripts: ProbeScripts): Prober => ({
  async probe(link, address, timeoutMs, bytesMin) {
    const { greets, ask } = scriptFor(scripts, link, bytesMin);
    const askBase64 = Buffer.from(ask).toString('base64');
    return agent.prober.probe(link, address, { greets, askBase64 }, timeoutMs);
  },
  accepts: (address, timeoutMs) => agent.prober.accepts(address, timeoutMs),
});
