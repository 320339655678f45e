/**
 * Every checker by the name that `--checker` takes, and how to create it from options that are
 * plain data. `dsp list` and the workers that run checks use this table.
 */
import { usageError } from '../src/core/errors.ts';
import type { CheckerSpec } from '../src/core/seams/checker.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import { actionsFrom } from './actions/actions.ts';
import { once } from './actions/once.ts';
import { serviceInvariants } from './actions/service-invariants.ts';
import { assertions } from './assertions.ts';
import { availability, availabilityFrom } from './availability/checker.ts';
import { bankFrom } from './bank/bank.ts';
import { calm } from './calm/calm.ts';
import { causalTimesFrom } from './causal/causal-times.ts';
import { causalFrom } from './causal/causal.ts';
import { claimChecker } from './claims/claim.ts';
import type { Claim } from './claims/definition.ts';
import { readCheckerOptions } from './claims/options.ts';
import { commands } from './commands.ts';
import { convergedFrom } from './converged/converged.ts';
import { counterFrom } from './counter/counter.ts';
import { detectionFrom } from './detection/detection.ts';
import { echo } from './echo.ts';
import { effectsFrom } from './effects/checker.ts';
import { explore } from './explore/checker.ts';
import { externalTimesFrom } from './external/external-times.ts';
import { freshReadsFrom } from './fresh-reads.ts';
import { invariantChecker, invariantCheckers } from './invariants.ts';
import { listAppendFrom } from './isolation/list-append/checker.ts';
import { rwRegisterFrom } from './isolation/rw-register/checker.ts';
import { weakIsolationFrom } from './isolation/weak/checker.ts';
import { leaks } from './leaks.ts';
import { linearizableFrom } from './linearizability/options.ts';
import { lockFrom } from './lock/lock.ts';
import { logPatternsFrom } from './log-patterns.ts';
import { logFrom } from './log/log.ts';
import { longFork } from './long-fork/long-fork.ts';
import { loopsFrom } from './loops/checker.ts';
import { reportingLostWrites } from './lost-writes/finding.ts';
import { lostCommitsFrom } from './lost-writes/lost-commits.ts';
import {
  listsInTransactions,
  registersInTransactions,
  storedCounters,
} from './lost-writes/stored-types.ts';
import { members } from './members.ts';
import { messagesFrom } from './messages.ts';
import { declaredIn } from './observed/declared.ts';
import { ruleFrom, ruleDescription } from './observed/user-rule.ts';
import { revisionsClaim } from './revisions/revisions.ts';
import { scansFrom } from './scans/scans.ts';
import { sequentialFrom } from './sequential/sequential.ts';
import { sessionGuaranteesFrom } from './session-guarantees/session-guarantees.ts';
import { setFullFrom } from './set/set-full.ts';
import { set } from './set/set.ts';
import { siblings } from './siblings/siblings.ts';
import { snapshots } from './snapshots/snapshots.ts';
import type { NamedChecker } from './spec.ts';
import { stats } from './stats.ts';
import { deliveryFrom } from './total-queue/delivery.ts';
import { totalQueueFrom } from './total-queue/total-queue.ts';
import { unexpectedExits } from './unexpected-exits.ts';
import { unhandledErrors } from './unhandled-errors.ts';
import { uniqueIds } from './unique-ids.ts';
import { watchDelivery } from './watch/delivery.ts';
import { watch } from './watch/watch.ts';

export interface CheckerEntry {
  readonly description: string;
  /** Throws a `usage` error for invalid options. */
  make(options: CheckerOptions): NamedChecker;
}

export type CheckerOptions = Readonly<Record<string, unknown>>;

/** An entry for a checker that takes no options. */
const fixed = (checker: NamedChecker): CheckerEntry => ({
  description: checker.description,
  make(options) {
    const [option] = Object.keys(options);
    if (option !== undefined)
      throw usageError(`the checker ${checker.name} has no option ${option}; it takes none`);
    return checker;
  },
});

/** An entry for an invariant. The run of a user's system passes it the declared `patterns`. */
const invariant = (checker: NamedChecker): CheckerEntry => ({
  description: checker.description,
  make(options) {
    const declared = declaredIn(options);
    return declared ? invariantChecker(checker, declared) : fixed(checker).make(options);
  },
});

/** An entry for a claim: a property of one object's operations, which becomes a full checker. */
const claim = (from: (options: CheckerOptions) => Claim): CheckerEntry => ({
  description: from({}).description,
  make: (options) => claimChecker(from(options), options),
});

/** An entry for a claim that takes no options. `readCheckerOptions` rejects any that are passed. */
const fixedClaim = (fixed: Claim): CheckerEntry =>
  claim((options) => {
    readCheckerOptions(fixed.name, options, {});
    return fixed;
  });

export const checkers: Readonly<Record<string, CheckerEntry>> = {
  linearizable: {
    description: 'all operations fit one order that respects real time and the model',
    make: linearizableFrom,
  },
  'list-append': {
    description: 'transactions that append to lists and read them keep an isolation level',
    make: (options) => reportingLostWrites(listAppendFrom(options), listsInTransactions),
  },
  'rw-register': {
    description: 'transactions that write to registers and read them keep an isolation level',
    make: (options) => reportingLostWrites(rwRegisterFrom(options), registersInTransactions),
  },
  'weak-isolation': {
    description: 'transactions that write to registers and read them are causal, or weaker',
    make: weakIsolationFrom,
  },
  'lost-commits': { description: lostCommitsFrom({}).description, make: lostCommitsFrom },
  set: fixedClaim(set),
  'set-full': claim(setFullFrom),
  counter: {
    description: counterFrom({}).description,
    make(options) {
      const checker = claimChecker(counterFrom(options), options);
      // An eventual counter allows stale reads, so a count that is too low already means a loss.
      return options['eventual'] === true ? checker : reportingLostWrites(checker, storedCounters);
    },
  },
  echo: fixedClaim(echo),
  'unique-ids': fixedClaim(uniqueIds),
  'total-queue': claim(totalQueueFrom),
  delivery: claim(deliveryFrom),
  bank: claim(bankFrom),
  'fresh-reads': claim(freshReadsFrom),
  'session-guarantees': claim(sessionGuaranteesFrom),
  causal: claim(causalFrom),
  'causal-times': claim(causalTimesFrom),
  log: claim(logFrom),
  sequential: claim(sequentialFrom),
  lock: claim(lockFrom),
  'long-fork': fixedClaim(longFork),
  snapshots: fixedClaim(snapshots),
  scans: { description: scansFrom({}).description, make: scansFrom },
  watch: fixedClaim(watch),
  'watch-delivery': fixed(watchDelivery),
  revisions: fixedClaim(revisionsClaim),
  siblings: fixed(siblings),
  converged: { description: convergedFrom({}).description, make: convergedFrom },
  'external-times': { description: externalTimesFrom({}).description, make: externalTimesFrom },
  detection: { description: detectionFrom({}).description, make: detectionFrom },
  once: fixed(once),
  'service-invariants': fixed(serviceInvariants),
  actions: { description: actionsFrom({}).description, make: actionsFrom },
  effects: { description: effectsFrom({}).description, make: effectsFrom },
  explore: fixed(explore),
  members: fixed(members),
  messages: { description: messagesFrom({}).description, make: messagesFrom },
  stats: fixed(stats),
  availability: { description: availability.description, make: availabilityFrom },
  'unhandled-errors': fixed(unhandledErrors),
  'log-patterns': { description: logPatternsFrom({}).description, make: logPatternsFrom },
  'unexpected-exits': fixed({ ...unexpectedExits, spec: { checker: 'unexpected-exits' } }),
  loops: { description: loopsFrom({}).description, make: loopsFrom },
  leaks: fixed(leaks),
  assertions: fixed(assertions),
  commands: fixed(commands),
  calm: fixed(calm),
  rule: { description: ruleDescription, make: ruleFrom },
  ...Object.fromEntries(invariantCheckers.map((checker) => [checker.name, invariant(checker)])),
};

export const checkerNames = Object.keys(checkers);

/** Creates the checker of a specification; throws a `usage` error for an unknown one. */
export function makeChecker(spec: CheckerSpec): NamedChecker {
  const { checker, options = {} } = spec;
  const entry = Object.hasOwn(checkers, checker) ? checkers[checker] : undefined;
  if (entry === undefined)
    throw usageError(`--checker: ${checker} is not known`, nearestHint(checker, checkerNames));
  return entry.make(options);
}
