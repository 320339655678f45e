import { describe, expect, test } from 'vitest';
import {
  asRead,
  classify,
  errorRegistry,
  isRegisteredError,
  isSessionErrorCode,
  SessionError,
  type SessionErrorCode,
} from './error-registry.ts';

const codes = Object.keys(errorRegistry) as SessionErrorCode[];

describe('the error registry', () => {
  test.each(codes.filter((code) => errorRegistry[code].definite))('%s did not happen', (code) => {
    expect(classify(new SessionError(code))).toEqual({ type: 'fail', error: code });
  });

  test.each(codes.filter((code) => !errorRegistry[code].definite))('%s is unknown', (code) => {
    expect(classify(new SessionError(code))).toEqual({ type: 'info', error: code });
  });

  test('an error after the request was sent is never definite', () => {
    const after: SessionErrorCode[] = [
      'connection-lost',
      'timeout',
      'aborted',
      'reply-forgotten',
      'leader-changed',
      'node-failed',
    ];
    expect(after.some((code) => errorRegistry[code].definite)).toBe(false);
  });

  test('recognizes an error from another copy of dsp', () => {
    const foreign = (code: string) => Object.assign(new Error('…'), { name: 'SessionError', code });
    expect(classify(foreign('no-leader'))).toEqual({ type: 'fail', error: 'no-leader' });
    expect(classify(foreign('timeout'))).toEqual({ type: 'info', error: 'timeout' });
    expect(classify(foreign('of my own'))).toEqual({ type: 'info', error: 'unexpected: …' });
  });

  test.each([new Error('odd'), new TypeError('odd'), 'odd'])(
    'whatever else is thrown is unknown',
    (thrown) => {
      expect(classify(thrown)).toEqual({ type: 'info', error: 'unexpected: odd' });
    },
  );

  test('does not accept an unregistered code', () => {
    expect(isSessionErrorCode('no-leader')).toBe(true);
    expect(isSessionErrorCode('toString')).toBe(false);
    expect(isSessionErrorCode(7)).toBe(false);
  });
});

describe('a read that failed had no effect, and its error quotes the system', () => {
  test.each([
    [new Error('not primary'), 'read-unanswered: not primary'],
    [new SessionError('node-failed', 'not primary'), 'read-unanswered: not primary'],
    [new SessionError('timeout'), 'read-unanswered'],
    [new Error(''), 'read-unanswered'],
    [new SessionError('no-leader', 'who?'), 'no-leader'],
  ])('%s', (thrown, error) => {
    expect(classify(asRead(thrown))).toEqual({ type: 'fail', error });
    expect(isRegisteredError(error)).toBe(true);
  });

  test('keeps a message of the system that only looks like a code', () => {
    expect(isRegisteredError('timeout: the lock is held')).toBe(false);
    expect(isRegisteredError('read-unanswered for long')).toBe(false);
  });
});
