import { describe, expect, it } from 'vitest';
import { gradeOf, verdictOf, type Evidence } from './grades.ts';
import { invalid, unknown, valid } from './verdict.ts';

const verdictFor = (...evidence: Evidence[]) => verdictOf(evidence.map(gradeOf));

describe('grades', () => {
  it('makes seen harm a violation', () => {
    expect(verdictFor({ harm: 'loss' })).toEqual(invalid('safety'));
    expect(verdictFor({ harm: 'stall' })).toEqual(invalid('liveness'));
  });

  it('makes a run unknown if dsp cannot tell who caused the harm', () => {
    expect(verdictFor({ harm: 'loss', isInDoubt: true })).toEqual(unknown('undecided'));
  });

  it('passes harm that the user has declared acceptable, whoever caused it', () => {
    expect(verdictFor({ harm: 'loss', isDeclared: true })).toEqual(valid);
    expect(verdictFor({ harm: 'loss', isDeclared: true, isInDoubt: true })).toEqual(valid);
  });

  it('only warns of what has done no harm', () => {
    expect(gradeOf({ harm: 'none' })).toEqual({ kind: 'note', warning: true });
  });

  it('lets no doubt or declaration hide another violation', () => {
    const others: Evidence[] = [
      { harm: 'loss', isInDoubt: true },
      { harm: 'loss', isDeclared: true },
    ];
    expect(verdictFor(...others, { harm: 'crash' })).toEqual(invalid('liveness'));
  });
});
