/** Finds the line that comes closest to each matcher of a rule, for as long as none has matched. */
import { eventsOfRule } from '../../core/model/event-rules.ts';
import type { NodeId } from '../../core/model/ids.ts';
import type { Seen } from '../../core/model/trace.ts';
import type { ObservedEvent } from '../../core/seams/events.ts';
import type { RoleDeclaration } from './declarations.ts';
import type { LineMatcher } from './matcher.ts';
import { redactedExcerpt } from './skipped-events.ts';

interface LoggingNode {
  readonly id: NodeId;
  readonly declaration: RoleDeclaration;
  record(event: ObservedEvent, seen: Pick<Seen, 'source' | 'sinceNs'>): void;
}

export interface LocatedLine {
  /** Such as `stderr.log:12`. */
  readonly location: string;
  readonly text: string;
}

interface Candidate extends LocatedLine {
  readonly node: LoggingNode;
  /** The letters of the matcher's words that the line has. */
  readonly score: number;
}

/** Bounds the work on a long log. */
const linesMax = 100_000;

export class NearestLines {
  readonly #matched = new Set<string>();
  readonly #best = new Map<string, Candidate>();
  /** For each role, the words of its events. */
  readonly #words = new Map<RoleDeclaration, readonly (readonly [string, string[]])[]>();
  #lines = 0;

  noteMatch(name: string): void {
    this.#matched.add(name);
  }

  hasMatched(name: string): boolean {
    return this.#matched.has(name);
  }

  /** For a line without an event. */
  offer(node: LoggingNode, { text, location }: LocatedLine): void {
    const { declaration } = node;
    const events = this.#words.getOrInsertComputed(declaration, () => wordsByEvent(declaration));
    if (events.length === 0 || ++this.#lines > linesMax) return;
    for (const [name, words] of events) {
      if (this.#matched.has(name)) continue;
      const lower = text.toLowerCase();
      const score = words.filter((word) => lower.includes(word)).join('').length;
      if (score > (this.#best.get(name)?.score ?? 0))
        this.#best.set(name, { node, location, text, score });
    }
  }

  recordUnmatched(sinceNs: Seen['sinceNs']): void {
    for (const [name, { node, location, text }] of this.#best) {
      if (this.#matched.has(name)) continue;
      node.record(unmatchedEvent(name, node.id, { location, text }), { source: 'dsp', sinceNs });
    }
    this.#best.clear();
  }
}

export function unmatchedEvent(name: string, node: NodeId, line: LocatedLine): ObservedEvent {
  const nearest = `nodes/${node}/${line.location}: ${redactedExcerpt(line.text)}`;
  return { event: 'event-unmatched', name, nearest };
}

function wordsByEvent({ rules, traced }: RoleDeclaration): (readonly [string, string[]])[] {
  const names = new Set(rules.flatMap(eventsOfRule));
  return traced
    .filter(({ name }) => names.has(name))
    .map(({ name, matcher }) => [name, wordsOf(matcher)]);
}

export function wordsOf(matcher: LineMatcher): string[] {
  const parts = 'log' in matcher ? [matcher.log] : Object.values(matcher.json);
  const text = parts.join(' ').replaceAll(/\\\w|\(\?<\w+>/g, ' ');
  return text.toLowerCase().match(/\p{L}{3,}/gu) ?? [];
}
