/**
 * The `lock` checker: no two clients hold a lock at the same time, fencing tokens only grow, and a
 * store that checks them accepts no outdated one.
 *
 * A client holds the lock from the response to its `acquire` until it requests the `release`, or
 * until its lease is over. A client that knows when its lease ended reports it: the value of its
 * `release` is how many milliseconds it relied on the lock, counted from its request. A release
 * that definitely did not happen ends nothing; acquiring the lock again starts a new hold.
 *
 * Some locks also end with the session of their holder, such as PostgreSQL's advisory locks. A
 * history does not show when a session ended, only that it lasted until a release that succeeded.
 * So if two clients hold a lock and one session may have ended, `endsWith` decides between two
 * explanations:
 *
 *   client 1: acquire ok ....... (server restarts) ....... release: not sent
 *   client 2:                                acquire ok         <- lost, or rightly free again?
 *
 * If the store refuses outdated tokens, it does no harm that two clients believe they hold the lock
 * after a pause or under clock skew. With `mayOverlap`, only tokens and writes count.
 */
import { hasTime, type Operation } from '../../src/core/history/operation.ts';
import type { Period } from '../../src/core/findings/period.ts';
import { nsPerMs } from '../../src/core/time.ts';
import type { Finding } from '../../src/core/findings/verdict.ts';
import type { Claim, ClaimJudgement } from '../claims/definition.ts';
import { violation, withStory } from '../claims/findings.ts';
import {
  numberOption,
  enumOption,
  readCheckerOptions,
  booleanOption,
  type RawCheckerOptions,
} from '../claims/options.ts';
import { counted } from '../claims/shown.ts';
import { unexpectedValueError } from '../claims/values.ts';
import { offsetText } from '../../src/core/text/duration.ts';

/**
 * `leaseMs`: how long a client may rely on the lock, from its request [unlimited].
 * `reliesUntilRelease`: a client that releases the lock without reporting when it had lost it has
 * relied on it until then, even after its lease. `endsWith`: `release`, or `session` if the lock
 * also ends with the session of its holder. `mayOverlap`: two clients may hold the lock at the same
 * time, because the store refuses outdated tokens.
 */
export function lockFrom(options: RawCheckerOptions): Claim {
  const {
    leaseMs = Number.POSITIVE_INFINITY,
    reliesUntilRelease = false,
    endsWith,
    mayOverlap = false,
  } = readCheckerOptions('lock', options, {
    leaseMs: numberOption,
    reliesUntilRelease: booleanOption,
    endsWith: enumOption(['release', 'session']),
    mayOverlap: booleanOption,
  });
  return {
    name: 'lock',
    description: 'no two clients hold a lock at the same time, and fencing tokens only grow',
    reads: ['acquire', 'release', 'write'],
    objects: 'by-key',
    judge: (operations) => {
      const lease = { leaseNs: leaseMs * nsPerMs, reliesUntilRelease };
      return mayOverlap ? judgeTokens(operations, lease) : judge(operations, lease, endsWith);
    },
    held: ({ holds = 0, writes = 0 }) =>
      mayOverlap
        ? `${counted(writes, 'write')} accepted, none with an outdated token`
        : `${counted(holds, 'hold')}, one at a time`,
  };
}

interface Hold {
  readonly acquire: Operation;
  readonly fromNs: number;
  /** When it requested the release or acquired the lock again, or when its lease ended. */
  readonly untilNs: number;
  /**
   * Until when it held the lock even if locks end with sessions. That is `untilNs` if its release
   * succeeded. Otherwise the session may have ended at once, and the hold has no certain length.
   */
  readonly surelyUntilNs: number;
  readonly token: number | undefined;
}

interface Lease {
  readonly leaseNs: number;
  readonly reliesUntilRelease: boolean;
}

function judge(
  operations: readonly Operation[],
  lease: Lease,
  endsWith: 'release' | 'session' | undefined,
): ClaimJudgement {
  const holds = holdsIn(operations, lease).toSorted((a, b) => a.fromNs - b.fromNs);
  // `certain` overlaps are violations however the lock ends. `possible` ones are violations only if
  // it ends by release alone, and leave the verdict undecided if `endsWith` is not set.
  const certain = overlaps(holds, (hold) => hold.surelyUntilNs);
  const possible = endsWith === 'session' ? certain : overlaps(holds, (hold) => hold.untilNs);
  const findings = [
    ...(endsWith === 'release' ? possible : certain),
    ...staleTokens(holds),
    ...staleWrites(operations),
  ];
  const figures = { holds: holds.length };
  if (holds.length === 0) return { findings, figures, vacuous: 'no lock was acquired' };
  if (operations.filter(({ f }) => f === 'acquire').length === 1)
    return { findings, figures, vacuous: 'the lock was requested only once' };
  const [unsure] = possible;
  if (findings.length > 0 || unsure === undefined) return { findings, figures };
  const undecided = `${unsure.summary}, unless the lock ends with its holder's session: set the option endsWith (of the workload: ends-with) to release or session`;
  return { findings: [{ ...unsure, kind: 'note' }], figures, undecided };
}

function judgeTokens(operations: readonly Operation[], lease: Lease): ClaimJudgement {
  const findings = [...staleTokens(holdsIn(operations, lease)), ...staleWrites(operations)];
  const writes = acceptedWrites(operations).length;
  const figures = { writes };
  return writes === 0
    ? { findings, figures, vacuous: 'no write with a fencing token was accepted' }
    : { findings, figures };
}

/** Returns a hold for each successful `acquire`. */
function holdsIn(operations: readonly Operation[], { leaseNs, reliesUntilRelease }: Lease): Hold[] {
  const next = nextByClient(operations);
  return operations.flatMap((acquire) => {
    if (acquire.f !== 'acquire' || acquire.outcome !== 'ok') return [];
    const { output, callNs, returnNs: fromNs } = acquire;
    if (output !== true && typeof output !== 'number')
      throw unexpectedValueError(acquire, output, 'true or a fencing token', acquire.completeIndex);
    const end = next.get(acquire);
    const isReleased = end?.f === 'release' && end.outcome === 'ok';
    // The lease lasts as long as the client reported in its release. Without a report it lasts
    // `leaseNs`, unless the client relied on the lock until the release.
    const reliedMs = isReleased && typeof end.output === 'number' ? end.output : undefined;
    const leaseMayEnd = !(isReleased && reliesUntilRelease);
    const reliedNs = reliedMs === undefined ? undefined : reliedMs * nsPerMs;
    const leaseEndNs = callNs + (reliedNs ?? (leaseMayEnd ? leaseNs : Infinity));
    const untilNs = Math.min(end?.callNs ?? Number.POSITIVE_INFINITY, leaseEndNs);
    const surelyUntilNs = isReleased ? untilNs : Math.min(fromNs, untilNs);
    const token = output === true ? undefined : output;
    return [{ acquire, fromNs, untilNs, surelyUntilNs, token }];
  });
}

/**
 * For each operation, the client's next one on the lock, except operations that definitely did not
 * happen.
 */
function nextByClient(operations: readonly Operation[]): ReadonlyMap<Operation, Operation> {
  const next = new Map<Operation, Operation>();
  const last = new Map<Operation['process'], Operation>();
  for (const operation of operations) {
    if (operation.outcome === 'fail' || operation.f === 'write') continue;
    const earlier = last.get(operation.process);
    if (earlier !== undefined) next.set(earlier, operation);
    last.set(operation.process, operation);
  }
  return next;
}

/**
 * Reports each hold that begins before an earlier one has ended. `holds` are ordered by their
 * start, and `endOf` returns the end of each.
 */
function overlaps(holds: readonly Hold[], endOf: (hold: Hold) => number): Finding[] {
  const findings: Finding[] = [];
  let lastToEnd: Hold | undefined;
  for (const hold of holds) {
    const isHeld = lastToEnd !== undefined && hold.fromNs < endOf(lastToEnd);
    // A hold whose lease was over before it was granted overlaps nothing.
    if (lastToEnd !== undefined && isHeld && hold.fromNs <= endOf(hold)) {
      const first = lastToEnd.acquire;
      const second = hold.acquire;
      const summary = `clients ${first.process} and ${second.process} held the lock at the same time`;
      const periods = [lastToEnd, hold].map((each) => periodOf(each, endOf(each)));
      findings.push(violation('held-by-two', summary, [first, second], { periods }));
    }
    if (lastToEnd === undefined || endOf(hold) > endOf(lastToEnd)) lastToEnd = hold;
  }
  return findings;
}

const periodOf = ({ acquire, fromNs, token }: Hold, untilNs: number): Period => ({
  invokeIndex: acquire.invokeIndex,
  process: acquire.process,
  description:
    token === undefined ? 'held the lock' : `held the lock with the fencing token ${token}`,
  fromNs,
  ...(Number.isFinite(untilNs) ? { untilNs } : {}),
});

/** A token that was requested after another had been granted must be larger than that one. */
const staleTokens = (holds: readonly Hold[]): Finding[] =>
  outOfOrder(
    holds.flatMap(({ acquire, token }) =>
      token === undefined ? [] : [{ operation: acquire, token }],
    ),
    (token, newest) => token <= newest,
  ).map(({ newest, stale }) => {
    const summary = `client ${stale.operation.process} got the fencing token ${stale.token} after ${newest.token} had been granted`;
    return violation('stale-token', summary, [newest.operation, stale.operation]);
  });

/** A store that has seen a newer token must refuse a write. */
const staleWrites = (operations: readonly Operation[]): Finding[] =>
  outOfOrder(acceptedWrites(operations), (token, newest) => token < newest).map(
    ({ newest, stale }, i) => {
      const summary = `a write of client ${stale.operation.process} with the fencing token ${stale.token} was accepted after one with ${newest.token}`;
      const finding = violation('stale-token-accepted', summary, [
        newest.operation,
        stale.operation,
      ]);
      return i < storiesMax ? withStory(finding, ...grantsOf(operations, stale, newest)) : finding;
    },
  );

/**
 * Only this many stale writes get an explanation, because each needs a search of all operations.
 */
const storiesMax = 5;

/** Tells when the two tokens were granted, relative to the stale write. */
function grantsOf(operations: readonly Operation[], stale: TokenUse, newest: TokenUse): string[] {
  const [old, next] = [stale, newest].map(({ token }) =>
    operations.find(
      ({ f, outcome, output }) => f === 'acquire' && outcome === 'ok' && output === token,
    ),
  );
  if (old === undefined || next === undefined) return [];
  if (!hasTime(stale.operation)) return [];
  const ago = ({ returnNs }: Operation) => offsetText(returnNs, stale.operation.callNs);
  return [
    `Client ${old.process} had got the lock ${ago(old)} this write, and client ${next.process} ${ago(next)} it.`,
  ];
}

/** The value of an accepted write is its token. */
const acceptedWrites = (operations: readonly Operation[]): TokenUse[] =>
  operations.flatMap((operation) => {
    const { f, outcome, output, completeIndex } = operation;
    if (f !== 'write' || outcome !== 'ok') return [];
    if (typeof output !== 'number')
      throw unexpectedValueError(
        operation,
        output,
        'the fencing token of the write',
        completeIndex,
      );
    return [{ operation, token: output }];
  });

interface TokenUse {
  readonly operation: Operation;
  readonly token: number;
}

/** Each use that started after one with a newer token had ended. */
function outOfOrder(
  uses: readonly TokenUse[],
  isStale: (token: number, newest: number) => boolean,
): { readonly newest: TokenUse; readonly stale: TokenUse }[] {
  const byStart = uses.toSorted((a, b) => a.operation.callNs - b.operation.callNs);
  const byEnd = uses.toSorted((a, b) => a.operation.returnNs - b.operation.returnNs);
  const found: { readonly newest: TokenUse; readonly stale: TokenUse }[] = [];
  let newest: TokenUse | undefined;
  let endedCount = 0;
  // For each use as a candidate, find the highest token among the uses that ended before it began.
  for (const stale of byStart) {
    for (
      ;
      (byEnd[endedCount]?.operation.returnNs ?? Infinity) < stale.operation.callNs;
      endedCount++
    )
      if (newest === undefined || byEnd[endedCount]!.token > newest.token)
        newest = byEnd[endedCount];
    if (newest !== undefined && isStale(stale.token, newest.token)) found.push({ newest, stale });
  }
  return found;
}
