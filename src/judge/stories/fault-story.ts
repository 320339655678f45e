/** The sentence about the faults during a finding, or else about the last one before it. */
import type { Disturbance } from '../../../checkers/availability/disturbances.ts';
import { offsetText } from '../../core/text/duration.ts';
import { effectsIn, effectText, lossText } from '../../core/faults/fault-effect.ts';
import type { CheckInput } from '../../core/seams/checker.ts';
import { faultInWords } from './circumstances.ts';
import type { Call, Occurrence } from './occurrence.ts';

const faultsMax = 3;

export function faultStory(
  occurrence: Occurrence,
  all: readonly Disturbance[],
  input: CheckInput,
): string[] {
  if (all.length === 0) return [];
  const {
    calls: [seen],
    missed,
    nodes,
    fromNs,
    toNs,
  } = occurrence;
  const name = (fault: Disturbance) => faultName(fault, nodes, input.nodes);
  const begun = all.filter((fault) => fault.fromNs < toNs);
  if (begun.length === 0)
    return all.some(({ what }) => what !== 'exit') ? ['It happened before the first fault.'] : [];
  if (seen === undefined) {
    // Damage to a node's state outlasts its fault, so earlier faults of these nodes count too.
    const own = begun.filter(
      (fault) => fault.toNs > fromNs || nodes.some((node) => fault.touched?.has(node)),
    );
    const named = (own.length > 0 ? own.slice(-faultsMax) : begun.slice(-1)).map(
      (fault) => `${name(fault)}, ${progressAt(toNs, fault)}`,
    );
    return [`Faults until then: ${named.join('; ')}.`];
  }
  const when =
    missed === undefined
      ? `during ${callName(seen)}`
      : `from ${callName(missed)} to ${callName(seen)}`;
  const inForce = begun.filter((fault) => fault.toNs > fromNs);
  if (inForce.length === 0) {
    const last = begun.reduce((a, b) => (b.toNs >= a.toNs ? b : a));
    return [
      `No fault was active ${when}; the last one, ${name(last)}, had ended ${offsetText(last.toNs, fromNs)}.`,
    ];
  }
  const first = missed ?? seen;
  const origin = missed?.invoke.f === seen.invoke.f ? 'first' : first.invoke.f;
  const ended = first.answer.type === 'ok' ? 'returned' : 'ended';
  const named = mostVaried(inForce).map(
    (fault) =>
      `${name(fault)}, started ${offsetText(fault.fromNs, first.answer.timeNs)} the ${origin} ${ended}`,
  );
  const more = inForce.length - named.length;
  return [
    `Faults ${when}: ${named.join('; ')}${more > 0 ? `; ${inForce.length} faults in all` : ''}.`,
  ];
}

/** Healing is a change too, such as the jump of a clock, and is confirmed only later. */
function progressAt(timeNs: number, fault: Disturbance): string {
  if (fault.toNs < timeNs) return `ended ${offsetText(fault.toNs, timeNs)}`;
  const started = `started ${offsetText(fault.fromNs, timeNs)}`;
  const stop = fault.source?.stop?.invoke;
  if (stop === undefined || stop.timeNs > timeNs) return started;
  const healing = familyOf(fault) === 'clock' ? 'the clocks were set right' : 'its healing began';
  return `${started}; ${healing} ${offsetText(stop.timeNs, timeNs)}`;
}

/** The first of each family: otherwise many partitions would hide the one power loss. */
function mostVaried(faults: readonly Disturbance[]): Disturbance[] {
  const families = [...Map.groupBy(faults, familyOf).values()];
  return families.length === 1
    ? faults.slice(0, 2)
    : families.slice(0, faultsMax).map(([first]) => first!);
}

const familyOf = ({ what }: Disturbance): string => what.split(' ', 1)[0]!;

const callName = ({ invoke, answer }: Call): string =>
  `client ${invoke.process}'s ${invoke.f}${answer.node === undefined ? '' : ` at ${answer.node}`}`;

/**
 * `disk error of n1 n2 (n2: one sync fails)`, with the effect on one of `involved`. A power loss
 * has the losses of all its nodes.
 */
function faultName(
  fault: Disturbance,
  involved: readonly string[],
  nodes: readonly string[],
): string {
  if (fault.source === undefined) return `exit of ${[...(fault.touched ?? [])].join(' ')}`;
  const answer = fault.source.start.completion;
  if (answer?.type !== 'ok') return `${fault.what} (unconfirmed)`;
  if (fault.what === 'succession') return 'succession (one leader after another is cut off)';
  const effects = effectsIn(answer.value);
  const targets: string[] = nodes.filter((node) => Object.hasOwn(effects, node));
  if (targets.length === 0)
    return `${faultInWords(fault, nodes)}${fault.leader === undefined ? '' : ` (${fault.leader} led at its start)`}`;
  const node = involved.findLast((each) => targets.includes(each)) ?? targets[0]!;
  const effect = effectText(effects[node]);
  const family = familyOf(fault)
    .replaceAll('-', ' ')
    .replace(/^clock$/, 'clock skew');
  const loss = lossText(targets.map((target) => effects[target]));
  if (loss !== undefined) {
    const own = targets.length > 1 && involved.includes(node) && effect?.includes(' file') === true;
    return `${family} of ${targets.join(' ')} (${loss}${own ? `; ${node} ${effect}` : ''})`;
  }
  const detail = effect === undefined ? '' : ` (${targets.length > 1 ? `${node}: ` : ''}${effect})`;
  return `${family} of ${targets.join(' ')}${detail}`;
}
