/** The rules that races and failures share. */
import { coveredByPolicy, type Observation, type Statement } from '../../src/core/model/explore.ts';
import { isServiceCall } from '../../src/core/protocols/registry.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { briefOf } from '../../src/core/wire/brief.ts';
import { type Baseline, hasSameRows, namesOf, type Outcome, statusesOf } from './baseline.ts';
import { json } from './masks.ts';
import { type Evidence, hasRedirect, type Ruling, ruling, violationIf } from './ruling.ts';

export const livenessTypes = ['crash', 'open-transaction', 'hang', 'no-recovery'];

export function outage(
  { baseline, run, again, when }: Evidence,
  unrecovered?: Observation,
): Ruling | undefined {
  const { id, requests } = baseline.subject;
  const crash = run.crash ?? again?.crash;
  if (crash !== undefined) {
    const grade = violationIf(!crash.endsWith(coveredByPolicy));
    // One missing `catch` ends with another message for each kind of failure.
    return ruling(grade, 'crash', id, `a node crashed ${when}: ${shortened(crash, 200)}`);
  }
  if (run.openTransaction && !baseline.expected.some((each) => each.openTransaction))
    return ruling('violation', 'open-transaction', id, `${id} left a transaction open ${when}`);
  const hung = requests.find((_, actor) => run.replies[actor]?.outcome === 'timeout');
  if (hung) return ruling('violation', 'hang', hung.id, `${hung.id} never responded ${when}`);
  if (unrecovered === undefined) return undefined;
  const status = statusesOf(unrecovered);
  const how = status === statusesOf(baseline.alone[0]!) ? 'has another effect' : `gets ${status}`;
  return ruling(
    'violation',
    'no-recovery',
    id,
    `${id} did not recover ${when}: each later request ${how}`,
  );
}

/** The user's own checks that fail: `once`, invariants and the assertions of actions. */
export function brokenChecks(
  { subject, leftOut }: Baseline,
  run: Outcome,
  when: string,
  isFinal: boolean,
): Ruling[] {
  const checks = Object.entries(run.broken)
    .filter(([name]) => !leftOut.checks.includes(name))
    .map(([name, problem]) =>
      ruling(
        violationIf(isFinal),
        'broken-check',
        name,
        `${name} fails ${when}: ${problem.startsWith('fails: ') ? problem.slice(7) : `it ${problem}`}`,
      ),
    );
  const assertions = subject.requests.flatMap(({ id }, actor) => {
    const reply = run.replies[actor];
    // An error is a correct response to a failure, whatever the action expects.
    if (reply?.assertion === undefined || reply.outcome === 'failed') return [];
    return [
      ruling(
        'violation',
        'assertion',
        id,
        `an assertion of ${id} fails ${when}: ${reply.assertion}`,
      ),
    ];
  });
  return [...checks, ...assertions];
}

export function incidentalChange({ changed, when }: Evidence): Ruling {
  const name = namesOf(changed)[0]!;
  const summary = `${name} ends differently ${when}, which may be harmless`;
  return ruling('warning', 'incidental-change', name, summary);
}

/** The rows are as in a reference, and a read is not. */
export function wrongReads({
  baseline,
  run,
  allowed,
  succeeded,
  isFinal,
  when,
}: Evidence): Ruling[] {
  const alike = allowed.filter((each) => hasSameRows(run, each));
  return Object.keys(run.reads).flatMap((name) => {
    const isAsIn = ({ reads }: Outcome): boolean => json(reads[name]) === json(run.reads[name]);
    if (alike.length === 0 || alike.some(isAsIn) || baseline.leftOut.reads.includes(name))
      return [];
    if (![baseline.nothing, ...baseline.alone].some(isAsIn))
      return [
        ruling('warning', 'wrong-read', name, `${name} returns what no serial run gives ${when}`),
      ];
    const isStored = run.facts.length > 0 || !hasRedirect(run);
    const grade = violationIf(isFinal && isStored && !succeeded.includes(false));
    return [
      ruling(
        grade,
        'stale-read',
        name,
        `${name} misses a change of ${baseline.subject.id} ${when}`,
      ),
    ];
  });
}

export function repeatedCalls({ baseline, run, when }: Evidence): Ruling[] {
  const usual = baseline.expected.map(effectiveCalls);
  return [...effectiveCalls(run)].flatMap(([route, calls]) => {
    const countMax = Math.max(1, ...usual.map((each) => each.get(route)?.length ?? 0));
    if (calls.length <= countMax) return [];
    const { to, text } = calls[0]!;
    const summary = `${to} accepted ${briefOf('http', text)} twice without the same idempotency key ${when}`;
    return [ruling('warning', 'repeated-call', route, summary)];
  });
}

/** By route. PUT and DELETE are idempotent by definition, and calls with one key count once. */
function effectiveCalls({ statements }: Outcome): Map<string, Statement[]> {
  const calls = statements
    .filter(({ protocol, text }) => isServiceCall(protocol) && /^(POST|PATCH) /.test(text))
    .filter(({ replacedStatus, result }) => String(replacedStatus ?? result).startsWith('2'))
    .map((call) => [call.hasIdempotencyKey ? call.digest : call, call] as const);
  return Map.groupBy(new Map(calls).values(), ({ to, text }) => {
    const route = briefOf('http', text).replaceAll(
      /(?<=\/)(?!v\d\b)([^/]*\d[^/]*|[^/]{20,})/g,
      '_',
    );
    return `${to.replace(/-\d+$/, '')} ${route}`;
  });
}
