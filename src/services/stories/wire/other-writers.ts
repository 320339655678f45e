/**
 * Finds the writes of others to the rows and keys of a finding's actions, and describes the two
 * kinds that often decide it: a write that freed an action's lock, and the last write to its row.
 */
import type { LeaseCommand } from '../../../wire/protocols/protocol.ts';
import { isKeyValue, isServiceCall, protocolNamed } from '../../../wire/protocols/registry.ts';
import { durationText } from '../../../core/text/duration.ts';
import type { RecordedAction } from '../action.ts';
import { endsProcess, type FaultHit, isOn, overlaps } from '../fault-hits.ts';
import { overlapOf } from './conflicts.ts';
import { brief, endNs, type LoggedStatement, tookEffect, wasHitByFault } from './statement.ts';
import type { AttributedTraffic } from './traffic.ts';
import { faultHitAt, type WireStory } from './wire-story.ts';

/** Redis replies 0 to a `DEL` or a script that found nothing to do. */
const hasChanged = (statement: LoggedStatement): boolean =>
  tookEffect(statement) && !(isKeyValue(statement.protocol) && statement.result === '0');

/** The writes to what `shown` reads or writes, between the first and the last of them. */
export function otherWrites(
  shown: readonly LoggedStatement[],
  { all }: AttributedTraffic,
): LoggedStatement[] {
  // Calls of one route have nothing in common but that.
  const onData = shown.filter(({ protocol }) => !isServiceCall(protocol));
  const fromNs = onData.reduce((first, each) => Math.min(first, each.arrivedNs), Infinity);
  const toNs = onData.reduce((last, each) => Math.max(last, endNs(each)), -Infinity);
  const isShown = new Set(shown);
  // A queue's key is written by every action, and a row that is only inserted has no other writer.
  const contended = onData.filter((each) =>
    isKeyValue(each.protocol) ? isLockGrant(each) : each.access.assigns !== undefined,
  );
  return all.filter(
    (each) =>
      fromNs <= each.arrivedNs &&
      each.arrivedNs <= toNs &&
      !isShown.has(each) &&
      hasChanged(each) &&
      contended.some((own) => overlapOf(own, each) === 2),
  );
}

const leaseCommand = ({ protocol, text }: LoggedStatement): LeaseCommand | undefined =>
  protocol === undefined ? undefined : protocolNamed(protocol).leaseCommandOf?.(text);

function isLockGrant(statement: LoggedStatement): boolean {
  const command = leaseCommand(statement);
  return command?.kind === 'take' && command.isGranted(statement.result ?? '');
}

/** Says how a lock came to be granted again before the two racing `writes` were done. */
export function lockStory(
  statements: readonly LoggedStatement[],
  writes: readonly LoggedStatement[],
  { all }: AttributedTraffic,
): WireStory | undefined {
  const [key] = statements.find(isLockGrant)?.access.writes ?? [];
  if (key === undefined || writes.length < 2) return undefined;
  const [firstWrite, lastWrite] = writes.toSorted((a, b) => a.arrivedNs - b.arrivedNs);
  const onKey = all.filter(({ access }) => access.writes.includes(key));
  const grants = onKey.filter(
    (each) => isLockGrant(each) && each.arrivedNs < firstWrite!.arrivedNs,
  );
  // The last write may have been on its way for long, so its holder's grant may be an early one.
  const sentNs = lastWrite!.arrivedNs - (lastWrite!.heldNs ?? 0);
  const index = Math.min(
    grants.length - 2,
    grants.findLastIndex(({ from, arrivedNs }) => from === lastWrite!.from && arrivedNs < sentNs),
  );
  const [held, next] = [grants[index], grants[index + 1]];
  if (held === undefined || next === undefined) return undefined;
  const release = onKey
    .slice(onKey.indexOf(held) + 1, onKey.indexOf(next))
    .findLast((each) => hasChanged(each) && leaseCommand(each)?.kind === 'free');
  const granted = `${next.from} took it for a second holder`;
  if (release === undefined)
    return {
      sentences: [
        `Nothing freed ${key}: it had expired when ${granted}, ${durationText(next.arrivedNs - held.arrivedNs)} later.`,
      ],
      named: [held, next],
    };
  const earlier = onKey.findLast(
    (each) =>
      each.arrivedNs < held.arrivedNs && each.from === release.from && each.text === release.text,
  );
  const isResent = earlier !== undefined && (earlier.result === undefined || earlier.isReplyLost);
  const why = isResent ? ', which it had sent before without a reply' : '';
  return {
    sentences: [`${release.from} freed a lock with ${brief(release)}${why}. Then ${granted}.`],
    named: [held, release, next],
  };
}

/** Names the last two writes to a row that background work updated more than once. */
export function lastWriteStory(background: readonly LoggedStatement[]): WireStory | undefined {
  const writes = background
    .filter((each) => hasChanged(each) && each.access.assigns !== undefined)
    .toSorted((a, b) => endNs(a) - endNs(b));
  const last = writes.at(-1);
  const before = writes.slice(0, -1).findLast((each) => overlapOf(each, last!) > 0);
  if (last === undefined || before === undefined) return undefined;
  const row = `its row in ${last.access.writes[0]}`;
  const sentence =
    last.arrivedNs < endNs(before)
      ? `Two writes to ${row} ran at the same time, from ${before.from} and ${last.from}.`
      : `${last.from} wrote ${row} last, ${durationText(last.arrivedNs - before.arrivedNs)} after another write of ${before.from}.`;
  return { sentences: [sentence], named: [before, last] };
}

/**
 * The faults that hit an action's background work. A call of a node that is down leaves no trace on
 * the wire, so a fault of a node that did the work later counts too.
 */
export function faultsOnBackground(
  { id, fromNs }: Pick<RecordedAction, 'id' | 'fromNs'>,
  traffic: AttributedTraffic,
  faultHits: readonly FaultHit[],
): FaultHit[] {
  const { all } = traffic;
  const background = traffic.mentionsOf(id);
  const direct = background
    .filter(wasHitByFault)
    .flatMap((each) => faultHitAt(each, faultHits) ?? []);
  if (direct.length > 0 || background.length === 0) return direct;
  const hosts = new Set(background.flatMap(({ from, to }) => [from, to]));
  const toNs = background.reduce((last, each) => Math.max(last, endNs(each)), fromNs);
  // A restart is recorded until its process has ended. The node is back once it sends something.
  const isStillDown = (each: FaultHit): boolean =>
    endsProcess(each) &&
    each.toNs < fromNs &&
    !all.some(
      ({ from, arrivedNs }) =>
        each.touched?.has(from) && each.toNs < arrivedNs && arrivedNs < fromNs,
    );
  return faultHits
    .filter((each) => each.connection === undefined && isOn(each, hosts))
    .filter((each) => overlaps(each, fromNs, toNs) || isStillDown(each));
}
