/** Follows who holds a lock, from the events with which nodes acquire, use and release it. */
import type { HolderRule } from '../model/event-rules.ts';
import type { NodeId } from '../model/ids.ts';
import { openKeysMax } from './kept-events.ts';
import { keyOf, processOf, type RuleEvent, valueOf } from './rule-event.ts';

/** One process's time as the holder. It includes work that follows the release. */
export interface Tenure {
  readonly first: RuleEvent;
  readonly generation: string | undefined;
  last: RuleEvent;
  release?: RuleEvent;
  /** The first event that shows a later holder. */
  successor?: RuleEvent | undefined;
  /** Its own first act that arrived after that. */
  firstLateAct?: RuleEvent;
  /** When another holder last acted. */
  rivalActNs?: number;
  /** It has been counted as a case. */
  isCounted?: boolean;
  /** Its overlap has been judged, so no recovery waits for it to end. */
  isReported?: boolean;
}

/** The latest tenure of each node. */
export type Lock = Map<NodeId, Tenure>;

export interface TenureChange {
  readonly lock: Lock;
  readonly tenure: Tenure;
  readonly kind: 'began' | 'acted' | 'released';
}

export class Tenures {
  /** By key. */
  readonly locks = new Map<string, Lock>();
  hasActs = false;
  hasReleases = false;
  /** A lock has been refused. */
  isFull = false;
  readonly #rule: HolderRule;

  constructor(rule: HolderRule) {
    this.#rule = rule;
  }

  /** Undefined for a release by a node that does not hold the lock, and for a refused lock. */
  add(event: RuleEvent): TenureChange | undefined {
    const rule = this.#rule;
    const key = keyOf(rule, event);
    if (this.locks.size === openKeysMax && !this.locks.has(key)) {
      this.isFull = true;
      return undefined;
    }
    const lock = this.locks.getOrInsertComputed(key, (): Lock => new Map());
    const latest = lock.get(event.node);
    const own = latest && processOf(latest.first) === processOf(event) ? latest : undefined;
    const generation = valueOf(event, rule.generation);
    if (rule.released.includes(event.event)) {
      const isOfAnother =
        generation !== undefined && generation !== (own?.generation ?? generation);
      if (own === undefined || own.release !== undefined || isOfAnother) return undefined;
      own.release = event;
      this.hasReleases = true;
      return { lock, tenure: own, kind: 'released' };
    }
    // A node may repeat that it holds a generation.
    const isNew =
      event.event === rule.acquired && (generation === undefined || generation !== own?.generation);
    if (own !== undefined && !isNew) {
      own.last = event;
      this.hasActs = true;
      return { lock, tenure: own, kind: 'acted' };
    }
    const tenure = { first: event, generation, last: event };
    lock.set(event.node, tenure);
    return { lock, tenure, kind: 'began' };
  }
}

export const latestOf = (lock: Lock): Tenure | undefined =>
  [...lock.values()].toSorted((a, b) => a.first.timeNs - b.first.timeNs).at(-1);
