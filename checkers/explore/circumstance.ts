/** Describes the disturbance of a trial for the end of a summary. */
import type { Race, Statement, Subject, Trial } from '../../src/core/model/explore.ts';
import { shortened } from '../../src/core/text/visible-text.ts';
import { accessOf } from '../../src/wire/access.ts';

/** Returns a phrase such as `when buy races restock`, or `after a lost reply to COMMIT`. */
export function circumstanceOf(subject: Subject, { disturbance, observed }: Trial): string {
  if (disturbance.kind === 'race') return describeRace(subject, disturbance);
  const target = observed.statements.find(({ id }) => id === disturbance.statement);
  const statement = target ? nameOf(target) : 'a statement';
  // Which instance sends the statement may vary.
  const role = target?.from.replace(/-\d+$/, '') ?? 'its process';
  switch (disturbance.kind) {
    case 'error':
      return `after error ${disturbance.error?.split(' ')[0]} at ${statement}`;
    case 'cut':
      return `after a connection reset at ${statement}`;
    case 'lost-reply':
      return `after a lost reply to ${statement}`;
    case 'kill':
      return `when ${role} is killed ${disturbance.isBefore ? 'before' : 'after'} ${statement}`;
    case 'stall':
      return disturbance.redelivers
        ? `when a callback arrives again while ${role} is handling it, after ${statement}`
        : `when ${role} runs the same job twice at once, after ${statement}`;
    case 'duplicate':
      return `when the callback ${statement} is delivered twice`;
    case 'reorder':
      return `when the callback ${statement} arrives after a later one`;
  }
}

function describeRace({ requests }: Subject, { first, stallsJob, expiresLeases }: Race): string {
  const ids = requests.map(({ id }) => id);
  if (stallsJob) return `when the background work of ${ids[first]} races ${ids[1 - first]}`;
  return `when ${ids.join(' races ')}${expiresLeases ? ' and a lease expires' : ''}`;
}

function nameOf({ protocol, text }: Statement): string {
  const { writes, reads } = accessOf(protocol, text);
  // The statement's first word, after any leading comment.
  const verb = /\w+/.exec(text.replace(/^\s*\/\*.*?\*\//s, ''))?.[0].toUpperCase() ?? '';
  return shortened(`${verb} ${writes[0] ?? reads[0] ?? ''}`.trim(), 40);
}
