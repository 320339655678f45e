/** Finds the servers that a node read for a client's GET, by the values in its path. */
import { accessOf } from '../../../wire/access.ts';
import type { Exchange } from '../../../core/model/exchange.ts';
import { tokensOf } from './items.ts';
import type { ServersRead } from '../../../core/model/effects.ts';
import { isKeyValue } from '../../../wire/protocols/registry.ts';
import { CacheLifetimes } from './cache-lifetimes.ts';
import { roleOfNode } from '../../../../checkers/intent/effect-names.ts';

export interface SourcedRead extends ServersRead {
  /** The integers and random words in the request's target. */
  readonly values: readonly string[];
}

/** A read precedes the response that needs it by no more than this many reads of its node. */
const recentMax = 500;

const valuesIn = (text: string): string[] => tokensOf('', text).map(({ value }) => value);

export class ReadSources {
  /** Whether every GET is followed, and not only those that found nothing. */
  followsAll = false;
  readonly #recentByNode = new Map<string, Exchange[]>();
  readonly #lifetimes = new CacheLifetimes();
  #found: SourcedRead[] = [];

  /** Takes a request of a node to a database. */
  noteStatement(exchange: Exchange): void {
    const { from, protocol, text } = exchange;
    if (isKeyValue(protocol)) this.#lifetimes.noteCommand(exchange);
    if (accessOf(protocol, text).kind !== 'read') return;
    const recent = this.#recentByNode.get(from) ?? [];
    recent.push(exchange);
    this.#recentByNode.set(from, recent.length > 2 * recentMax ? recent.slice(recentMax) : recent);
  }

  /** Takes a request of a client. Exchanges come in the order of their ends. */
  noteRequest({ action, text, to, arrivedNs, result = '' }: Exchange): void {
    if (action === undefined || !text.startsWith('GET ')) return;
    if (!this.followsAll && !/^(404|410)/.test(result)) return;
    const values = valuesIn(text);
    const reads = (this.#recentByNode.get(to) ?? [])
      .filter((read) => read.arrivedNs >= arrivedNs)
      .filter((read) => {
        const sent = [read.text.replaceAll(/\$\d+/g, ''), ...read.parameters].join(' ');
        return valuesIn(sent).some((value) => values.includes(value));
      });
    const servers = [...new Set(reads.map((read) => read.to))];
    const cacheExpiry = this.#expiryOf(reads.filter(({ protocol }) => isKeyValue(protocol)));
    this.#found.push({ id: action, servers, values, ...(cacheExpiry && { cacheExpiry }) });
  }

  #expiryOf(commands: readonly Exchange[]): ServersRead['cacheExpiry'] {
    const seconds = Math.max(...commands.map((command) => this.#lifetimes.secondsOf(command)));
    return Number.isFinite(seconds) ? { role: roleOfNode(commands[0]!.to), seconds } : undefined;
  }

  /** The reads since the last call. */
  take(): readonly SourcedRead[] {
    const found = this.#found;
    this.#found = [];
    return found;
  }
}
