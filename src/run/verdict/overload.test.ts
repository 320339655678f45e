import { appendFileSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Entry } from '../../core/history/entry.ts';
import { nsPerSecond } from '../../core/time.ts';
import { type CheckResult, invalid, type InvalidKind } from '../../core/findings/verdict.ts';
import { logStamper } from '../../store/log-times.ts';
import { slowClientProgram } from '../clients/client-admission.ts';
import { nodeErrorsIn } from './node-errors.ts';
import { withNodeErrors, withOverload } from './overload.ts';

const mark = (f: string, seconds: number, value: unknown = null): Entry => ({
  index: seconds,
  timeNs: seconds * nsPerSecond,
  process: 'phase',
  type: 'info',
  f,
  value,
});
const marks = [mark('load', 0), mark('recover', 20), mark('settle', 40), mark('done', 45)];
const late = (fromSeconds: number, lateMs: number, blockedMs = 0): Entry =>
  mark('host-late', fromSeconds + 5, {
    fromNs: fromSeconds * nsPerSecond,
    toNs: (fromSeconds + 5) * nsPerSecond,
    lateMs,
    blockedMs,
    lateMsMax: 800,
  });
const violation = (
  type: string,
  kind: InvalidKind = 'liveness',
  details?: object,
): CheckResult => ({
  checker: 'availability',
  verdict: invalid(kind),
  summary: '3 of 6 clients did not recover',
  findings: [{ type, kind, summary: '', entries: [], details }],
});
const judged = (check: CheckResult, ...lateness: Entry[]): CheckResult =>
  withOverload([check], marks, lateness)[0]!;

describe('a system that did not get on in time', () => {
  test('may not be at fault where the host was overloaded meanwhile', () => {
    const check = judged(violation('not-recovered'), late(22, 3000), late(27, 2000));
    expect(check.verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(check.findings).toMatchObject([{ kind: 'note' }]);
    expect(check.summary).toMatch(
      /^3 of 6.*the host was overloaded.* late by 5\.0 s in 12 s, one by 0\.8 s; use fewer clients/,
    );
  });

  test.each([
    [true, 'invalid'],
    [false, 'unknown'],
  ])('with a stale address on a busy host, and othersServed %s, is %s', (othersServed, verdict) => {
    const details = { fromNs: 0, toNs: 10 * nsPerSecond, othersServed };
    const check = judged(violation('stale-address', 'liveness', details), late(2, 3000));
    expect(check.verdict.verdict).toBe(verdict);
  });

  test('may not be at fault where clients waited for their program meanwhile', () => {
    const checks = [violation('not-recovered')];
    const [check] = withOverload(checks, marks, [late(22, 5000)], slowClientProgram);
    expect(check!.verdict).toEqual({ verdict: 'unknown', reason: 'undecided' });
    expect(check!.summary).toMatch(/^clients waited 5\.0 s in 7 s for processes/);
  });

  test('does not blame the host for a client that blocks', () => {
    const { verdict, summary } = judged(violation('not-recovered'), late(22, 4000, 3900));
    expect(verdict.verdict).toBe('unknown');
    expect(summary).toMatch(/^3 of 6.*thread was blocked.*execSync/);
    expect(summary).not.toContain('overloaded');
  });

  test('points to the configuration if it never settled at its start', () => {
    const atStart = [mark('not-settled', 20), mark('done', 21)];
    const [check] = withOverload([violation('not-settled')], atStart, [late(0, 3000)]);
    expect(check!.verdict.verdict).toBe('unknown');
    expect(check!.summary).toContain('check how the nodes find and join each other');
    expect(check!.summary).not.toContain('overloaded');
  });

  test.each([
    ['the host was quiet', []],
    ['it was overloaded only before', [late(10, 4000)]],
    ['its timers were hardly late', [late(22, 300), late(27, 300)]],
  ])('is at fault where %s', (_, lateness) => {
    const check = violation('not-recovered');
    expect(judged(check, ...lateness)).toEqual(check);
  });

  test.each(['stall', 'retry-storm'])('is judged only by the time of a %s', (type) => {
    const during = { fromNs: 5 * nsPerSecond, toNs: 15 * nsPerSecond };
    const stall = violation(type, 'liveness', during);
    expect(judged(stall, late(6, 3000)).verdict.verdict).toBe('unknown');
    expect(judged(stall, late(16, 3000))).toEqual(stall);
  });
});

test('what does not depend on time stands on any host', () => {
  for (const check of [violation('lost', 'safety'), violation('unexpected-exit')])
    expect(judged(check, late(22, 4000))).toEqual(check);
});

describe("a node's own error", () => {
  const error = 'ERROR: postmaster is not running';

  /** A failed recovery, in a run whose node logs `linesAt` in each second. */
  function notRecovered(linesAt: (second: number) => string): CheckResult {
    const folder = mkdtempSync(join(tmpdir(), 'dsp-test-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, 'nodes/db-1'), { recursive: true });
    const log = join(folder, 'nodes/db-1/stderr.log');
    const originNs = 1000 * nsPerSecond;
    for (let second = 10; second < 45; second++) {
      appendFileSync(log, `2027-01-02 10:00:${second},000 ${linesAt(second)}\n`);
      logStamper(() => originNs + second * nsPerSecond)(log);
    }
    return withNodeErrors(violation('not-recovered'), marks, nodeErrorsIn(folder, originNs));
  }

  test('is quoted before an overloaded host, and in place of failed connections', () => {
    const check = notRecovered((second) => (second % 4 === 0 ? error : 'ERROR: cannot connect'));
    const { summary, findings } = judged(check, late(22, 5000));
    expect(summary).toContain(`recover; db-1 logged "${error}" 6 times; this may not be`);
    expect(findings[0]!.summary).toContain(error);
  });

  test('comes before a more frequent line of a lower level', () => {
    const check = notRecovered((second) => (second % 4 === 0 ? error : 'INFO: after a failure'));
    expect(judged(check, late(22, 5000)).summary).toContain(error);
  });

  test('is in the story on a quiet host', () => {
    expect(judged(notRecovered(() => error))).toMatchObject({
      verdict: invalid('liveness'),
      findings: [{ story: [`Meanwhile db-1 logged "${error}" 21 times.`] }],
    });
  });

  test('is not quoted if it ended with the fault', () => {
    const check = notRecovered((second) => (second <= 20 ? error : 'INFO: no action'));
    expect(check).toEqual(violation('not-recovered'));
  });
});
