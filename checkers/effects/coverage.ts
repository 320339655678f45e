/** Says what the `effects` checker has checked, and what it could not check. */
import type { EffectJudge } from './judge.ts';
import { sampleMin, writingRequests } from './usual.ts';
import { briefList, effectAt, effectPhrase } from './words.ts';

const effectsShownMax = 5;

export function checkedLines(judge: EffectJudge): string[] {
  const { usual, reads } = judge;
  const ofWrites = [...usual].flatMap(([action, { effects }]) => {
    const intents = judge.intentsOf(action);
    const all = effects
      .filter(
        ({ location }) => !location.traits.isPartial && !intents.is(effectAt(location), 'optional'),
      )
      .map(({ location, count }) => effectPhrase(location, count));
    if (intents.withoutOptional(intents.usual).length === 0) return [];
    return `each ${action} leaves ${briefList(all, effectsShownMax)} exactly once, or nothing if it fails`;
  });
  const ofReads = Array.from(reads.pairs, (pair) => pair.replace(' ', ' shows the last '));
  return [...ofWrites, ...ofReads];
}

export function untestedLines({ usual, occasional, judged, lastCensus }: EffectJudge): string[] {
  if (lastCensus === undefined) return [];
  const writers = judged.filter(
    (each) => each.outcome === 'ok' && writingRequests(each).length > 0,
  );
  const unfollowed = [...new Set(writers.map(({ action }) => action))].filter(
    (action) => !usual.has(action) && !occasional.get(action)?.length,
  );
  const inSeveralRequests = [...usual]
    .filter(([, { isOneRequest, effects }]) => !isOneRequest && effects.length > 1)
    .map(([action]) => action);
  const partial = [...usual.values()]
    .flatMap(({ effects }) => effects.filter(({ location }) => location.traits.isPartial))
    .map(({ location }) => effectPhrase(location, 1));
  const names = (actions: readonly string[]): string => briefList(actions, effectsShownMax);
  const lines = [
    unfollowed.length > 0 &&
      `the effects of ${names(unfollowed)}: fewer than ${sampleMin} successes, or nothing keeps their id`,
    inSeveralRequests.length > 0 &&
      `whether ${names(inSeveralRequests)} is half done after an error: it is not one writing request`,
    partial.length > 0 &&
      `whether ${names([...new Set(partial)])} is missing: dsp saw only a part of that traffic`,
    ...occasionalLines(occasional),
    "writes that do not store the action's id, such as an increment: add a check to `invariants`",
    ...(lastCensus.blindSpots ?? []),
    lastCensus.problem !== undefined && `the effects of the last actions: ${lastCensus.problem}`,
  ];
  return lines.filter((text) => text !== false);
}

/** Such an effect may depend on the input. It may also be lost so often that it is not usual. */
const occasionalLines = (occasional: EffectJudge['occasional']): string[] =>
  [...occasional]
    .filter(([, effects]) => effects.length > 0)
    .map(([action, effects]) => {
      const all = effects.map(
        ({ location, share }) => `${effectPhrase(location, 1)} (${Math.ceil(100 * share)} %)`,
      );
      return `what only some ${action} actions have without a fault: ${briefList(all, effectsShownMax)}`;
    });
