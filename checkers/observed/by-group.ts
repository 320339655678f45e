/**
 * Judges an invariant of a user's system: each group of nodes separately, and only from events that
 * meet the invariant's needs. The result is an ordinary `Invariant`, so it shares the pass over the
 * traces with all others.
 */
import { firstViolation } from '../../nodes/patterns/observed-judges.ts';
import { conditionEvents } from '../../src/core/event-rules/node-conditions.ts';
import { isObserved, type Observed } from '../../src/core/model/observed.ts';
import type { Trace, Traced, TraceEventName } from '../../src/core/model/trace.ts';
import {
  type Caveat,
  eventInvariant,
  type EventJudge,
  type Invariant,
  type InvariantResult,
} from '../../src/core/seams/invariant.ts';
import type { ObservedInvariant, ObservedJudge } from '../../src/core/seams/observed-invariant.ts';
import { type Continuity, continuityOf, type Excuses } from './continuity.ts';
import type { Discontinuity } from './discontinuities.ts';
import { excusedConflict } from './excused-conflicts.ts';
import { NeedsCheck } from './needs-check.ts';

export interface InvariantScope {
  /** The roles that declare the invariant's pattern; `''` stands for those not in `listedRoles`. */
  readonly roles: readonly string[];
  readonly listedRoles: readonly string[];
  readonly discontinuities: readonly Discontinuity[];
}

const contextEvents = [
  'started',
  'line-skipped',
  'invariant-promised',
  'generation-entered',
] as const;

export function judgedByGroup(invariant: ObservedInvariant, scope: InvariantScope): Invariant {
  const { name, description, needs } = invariant;
  const events = Object.keys(needs.fields) as TraceEventName[];
  const ofRules = invariant.rule ? [...conditionEvents, 'wait-expired' as const] : [];
  const reads = [...new Set([...contextEvents, ...ofRules, ...events])];
  const judgeAgain = (trace: Trace, excuses: Excuses): InvariantResult => {
    const judge = new GroupsJudge(invariant, scope, excuses);
    const traced = (trace.remains ?? trace).of(...reads);
    return firstViolation(traced, (event) => judge.onEvent(event)) ?? judge.atEnd();
  };
  return eventInvariant({
    name,
    description,
    reads,
    ...(!needs.complete && { provedByItsEvents: true }),
    begin({ trace }) {
      const judge = new GroupsJudge(invariant, scope, 'possible');
      return {
        onEvent: (event) => judge.onEvent(event),
        atEnd() {
          const result = judge.atEnd();
          if (result.kind === 'violated') return result;
          const caveats = judge.caveats((excuses) => judgeAgain(trace, excuses));
          return caveats.length > 0 ? { ...result, caveats } : result;
        },
      };
    },
  });
}

interface Group {
  readonly name: string;
  readonly role: string;
  readonly judge: ObservedJudge;
  readonly needsCheck: NeedsCheck;
  cases: number;
  violation?: InvariantResult | undefined;
}

class GroupsJudge implements EventJudge {
  readonly #invariant: ObservedInvariant;
  readonly #scope: InvariantScope;
  readonly #excuses: Excuses;
  /** Whether its judgement counts only if the whole trace meets its needs. */
  readonly #isConditional: boolean;
  readonly #groups = new Map<string, Group>();
  readonly #continuities = new Map<string, Continuity>();
  readonly #promisingRoles = new Set<string>();
  readonly #rolesWithGaps = new Set<string>();

  constructor(invariant: ObservedInvariant, scope: InvariantScope, excuses: Excuses) {
    this.#invariant = invariant;
    this.#scope = scope;
    this.#excuses = excuses;
    this.#isConditional = invariant.needs.complete === true || invariant.needs.promised === true;
  }

  onEvent(event: Traced): InvariantResult | undefined {
    if (!isObserved(event)) return undefined;
    const address = this.#addressOf(event);
    if (address === undefined) return undefined;
    const { role, name } = address;
    this.#continuityOf(role).note(event);
    if (event.event === 'line-skipped') this.#rolesWithGaps.add(role);
    if (event.event === 'invariant-promised' && event.name === this.#invariant.name)
      this.#promisingRoles.add(role);
    if (event.event === 'wait-expired') return this.#onOverdue(event, role);
    if (!Object.hasOwn(this.#invariant.needs.fields, event.event)) return undefined;
    const group = this.#groups.getOrInsertComputed(name, () => this.#newGroup(name, role));
    if (!group.needsCheck.admit(event)) return undefined;
    group.violation ??= group.judge.onEvent(event);
    return this.#isConditional ? undefined : violationIn(group);
  }

  atEnd(): InvariantResult {
    const groups = this.#usableGroups();
    for (const group of groups) {
      group.violation ??= group.judge.atEnd?.();
      if (group.violation !== undefined) return violationIn(group)!;
    }
    const judgedGroups = groups.filter(({ cases }) => cases > 0);
    if (judgedGroups.length === 0) return this.#nothingJudged();
    const judged = judgedGroups.reduce((sum, { cases }) => sum + cases, 0);
    const { situation, acrossRoles } = this.#invariant.needs;
    const idleRoles = this.#scope.roles.filter(
      (role) => !acrossRoles && !judgedGroups.some((each) => this.#listedAs(each.role) === role),
    );
    const idle = idleRoles.map((role) => `; none in ${role || 'the other roles'}`).join('');
    return {
      kind: 'held',
      summary: `held in ${judged} ${judged === 1 ? 'case' : 'cases'} of ${situation}${idle}`,
      judged,
      ...(idleRoles.length > 0 && { idleRoles }),
    };
  }

  /** The undecided ones come first. */
  caveats(judgeWith: (excuses: Excuses) => InvariantResult): Caveat[] {
    const groups = this.#usableGroups();
    if (groups.length === 0) return [];
    const losses = [...this.#continuities.values()].flatMap((each) => each.losses);
    const excused = excusedConflict(judgeWith, this.#scope.discontinuities, losses);
    return [excused, ...groups.map(({ judge }) => judge.caveat?.())]
      .filter((caveat) => caveat !== undefined)
      .toSorted((a, b) => Number(b.isUndecided ?? false) - Number(a.isUndecided ?? false));
  }

  #onOverdue(wait: Observed, role: string): InvariantResult | undefined {
    const groups = this.#groups.values().filter((group) => group.role === role);
    return firstViolation(groups, (group) => {
      group.violation ??= group.judge.onOverdue?.(wait);
      return violationIn(group);
    });
  }

  #usableGroups(): Group[] {
    return [...this.#groups.values()].filter(
      (group) => !this.#isConditional || this.#lackedBy(group).length === 0,
    );
  }

  /** Undefined for an event of a role that does not declare the pattern. */
  #addressOf({ seen: { group = '' } }: Observed): Pick<Group, 'name' | 'role'> | undefined {
    const role = group.split('/', 1)[0]!;
    if (!this.#scope.roles.includes(this.#listedAs(role))) return undefined;
    return this.#invariant.needs.acrossRoles
      ? { role: '', name: group.slice(role.length) }
      : { role, name: group };
  }

  #listedAs(role: string): string {
    return this.#scope.listedRoles.includes(role) ? role : '';
  }

  #continuityOf(role: string): Continuity {
    return this.#continuities.getOrInsertComputed(role, () =>
      continuityOf(this.#scope.discontinuities, this.#excuses),
    );
  }

  #newGroup(name: string, role: string): Group {
    const countCase = (): void => void group.cases++;
    const judge = this.#invariant.begin({ ...this.#continuityOf(role), countCase });
    const needsCheck = new NeedsCheck(this.#invariant.needs);
    const group: Group = { name, role, judge, needsCheck, cases: 0 };
    return group;
  }

  #lackedBy({ role, needsCheck }: Group): string[] {
    if (this.#invariant.needs.promised && !this.#promisingRoles.has(role))
      return [
        `a node to print {"dsp":"invariant-promised","name":"${this.#invariant.name}"} if your design guarantees it`,
      ];
    const hasGaps = this.#rolesWithGaps.has(role);
    if (this.#invariant.needs.complete && hasGaps) return ['a log without malformed events'];
    return needsCheck.lacked();
  }

  /** Names what the group that came closest lacked. */
  #nothingJudged(): InvariantResult {
    const [promisingRole = ''] = this.#promisingRoles;
    const groups = [...this.#groups.values(), this.#newGroup('', promisingRole)];
    const [unmet = []] = groups
      .map((group) => this.#lackedBy(group))
      .toSorted((a, b) => a.length - b.length);
    const lacked = unmet.length > 0 ? unmet : [this.#invariant.needs.situation];
    return { kind: 'vacuous', summary: `needs ${lacked.join(', ')}`, lacked };
  }
}

/** The nodes' names show their role, but not their shard. */
function violationIn({ name, role, violation }: Group): InvariantResult | undefined {
  if (violation === undefined || name === role) return violation;
  return { ...violation, summary: `in group ${name.slice(role.length + 1)}, ${violation.summary}` };
}
