/**
 * The rules of `dsp explore` for the error responses that a race causes, during it or afterwards.
 * The race (`run`) is compared with both serial orders. An actor is the index of a request, 0 or 1.
 */
import { fields } from '../../src/core/data/fields.ts';
import type { Statement } from '../../src/core/model/explore.ts';
import { protocolNamed } from '../../src/wire/protocols/registry.ts';
import { type MaskedObservation, namesOf } from './baseline.ts';
import { essential } from './facts.ts';
import { type Ruling, ruling, type TrialEvidence } from './ruling.ts';

type Replies = MaskedObservation['replies'];

/** Finds rows that the race has left, and that make a retry or a reading action fail. */
export function findLastingError(evidence: TrialEvidence): Ruling | undefined {
  const { baseline, run, retry, changed, when } = evidence;
  const [damaged] = namesOf(essential(changed));
  if (damaged === undefined) return undefined;
  const usual = [...baseline.serial.map(({ replies }) => replies), ...baseline.references.later];
  const failingActor = retry && newlyFailingActor(retry.replies, usual);
  const failingRead = Object.keys(run.reads).find(
    (name) =>
      hasServerError(run, name) &&
      !baseline.leftOut.reads.includes(name) &&
      !baseline.expected.some((each) => hasServerError(each, name)),
  );
  const broken =
    failingActor === undefined ? failingRead : baseline.subject.requests[failingActor]!.id;
  if (broken === undefined) return undefined;
  const summary = `${when}, they leave rows that make each later ${broken} fail`;
  return ruling('broken-afterwards', damaged, summary);
}

/** Finds a request that fails only in the race. */
export function findRaceError({ baseline, run, when }: TrialEvidence): Ruling | undefined {
  const usual = baseline.serial.map(({ replies }) => replies);
  const actor = newlyFailingActor(run.replies, usual);
  if (actor === undefined) return undefined;
  // dsp held the lock's owner, so the timeout says nothing about the service.
  if (run.statements.some((each) => each.actor === actor && hasTimedOut(each))) return undefined;
  const { id } = baseline.subject.requests[actor]!;
  return ruling('race-error', id, `${id} gets ${run.replies[actor]?.status} ${when}`);
}

/** The first request that has failed, although it fails in none of the `usual` executions. */
function newlyFailingActor(replies: Replies, usual: readonly Replies[]): number | undefined {
  const hasFailed = (all: Replies, actor: number): boolean => all[actor]?.outcome === 'failed';
  return [...replies.keys()].find(
    (actor) => hasFailed(replies, actor) && !usual.some((each) => hasFailed(each, actor)),
  );
}

export const hasServerError = ({ reads }: MaskedObservation, name: string): boolean =>
  [reads[name]].flat().some((response) => String(fields(response)['status']).startsWith('5'));

/** Whether the database has cancelled the statement because it waited too long. */
export function hasTimedOut({ protocol, text, isError, result = '' }: Statement): boolean {
  // NOWAIT fails with the same code, however briefly the lock is held.
  if (!isError || protocol === undefined || /\bNOWAIT\b/i.test(text)) return false;
  return protocolNamed(protocol).errors?.timeouts?.some((code) => result.startsWith(code)) ?? false;
}
