/** Says what a fault did, for a reader who has never used dsp. */
import { fields } from '../../core/data/fields.ts';
import { evidenceOf } from '../../core/faults/evidence.ts';
import { groupsAmong, namesIn, sidesOf } from '../../core/faults/fault-aim.ts';
import { effectText } from '../../core/faults/fault-effect.ts';
import { nemesisTraitsOf } from '../../core/faults/nemesis-traits.ts';
import type { Fault } from '../../core/faults/timeline.ts';
import { hostsInName } from '../../core/model/ids.ts';
import { briefTime } from './model.ts';
import { effectsOfFault } from './suspect-faults.ts';

/** Its healing is mentioned only if that began before `untilNs`. */
export function faultSentence(fault: Fault, untilNs: number): string {
  const caveat = fault.outcome === 'indeterminate' ? ' (not confirmed)' : '';
  return `${actionOf(fault)}${caveat}.${healingOf(fault, untilNs)}`;
}

const requestOf = ({ start }: Fault) => fields(start.invoke.value);

function actionOf(fault: Fault): string {
  const { family, evidence } = fault;
  const nodes = withRoles(
    Object.keys(evidence.after ?? evidence.shutdowns ?? evidence.versions ?? {}),
    fault,
  );
  if (evidence.custom) return `The operation "${family}" runs${nodes && ` on ${nodes}`}`;
  if (family === 'partition') return partitionWords(fault);
  if (family === 'succession') return successionWords(fault);
  if (nodes === '') return otherWords(fault);
  if (nemesisTraitsOf(family).isCrash) return crashWords(fault, nodes);
  if (family === 'pause') return `SIGSTOP freezes ${nodes}`;
  if (family === 'restart') return `Graceful shutdown and restart of ${nodes}`;
  if (family === 'upgrade') return `Upgrade of ${nodes} to the next version`;
  const effects = Map.groupBy(Object.entries(effectsOfFault(fault)), ([, effect]) =>
    effectText(effect),
  );
  const clauses = [...effects].flatMap(([text, same]) =>
    text === undefined
      ? []
      : `${withRoles(
          same.map(([node]) => node),
          fault,
        )}: ${text}`,
  );
  if (clauses.length === 0) return `${otherWords(fault)}, at ${nodes}`;
  const phase = phases.get(requestOf(fault)['during']) ?? '';
  return `${nameOf(family)}${phase} at ${clauses.join('; ')}`;
}

const phases = new Map<unknown, string>([
  ['start', ' during a start'],
  ['stop', ' during a shutdown'],
]);

const nameOf = (family: string): string =>
  nemesisTraitsOf(family).title ??
  family.replaceAll('-', ' ').replace(/^./, (letter) => letter.toUpperCase());

/** `n2 (leader), n1`, or `n1, n3 (followers)`. Roles are those that the nodes named just before. */
function withRoles(nodes: readonly string[], fault: Fault): string {
  const { leader = '' } = fault.evidence;
  const peers = namesIn(requestOf(fault)['order']);
  const others = nodes.filter((node) => node !== leader).toSorted();
  if (nodes.includes(leader)) return [`${leader} (leader)`, ...others].join(', ');
  const areFollowers = nodes.length > 0 && [leader, ...nodes].every((node) => peers.includes(node));
  return others.join(', ') + (areFollowers ? ` (follower${nodes.length > 1 ? 's' : ''})` : '');
}

const stateMeanings = new Map([
  ['data-lost', 'unsynced data is lost'],
  ['names-lost', 'unsynced creations, renames and truncations are undone'],
  ['all-lost', 'only what was synced survives'],
  ['zeros', 'files keep their new size, with zeros for the unsynced data'],
  ['torn', 'only the first part of the unsynced writes survives'],
  ['reordered', 'of the unsynced writes to a file, only the last survives'],
  ['holes', 'one unsynced page or sector of each file is lost'],
  ['torn-zeros', 'an unsynced append keeps its length, but ends in zeros'],
  ['older-files-lost', 'older files lose their unsynced data, while the newest keeps it'],
  ['unsynced-folders-lost', 'changes to directories that were not synced are undone'],
  ['names-reordered', 'unsynced changes to directories persist out of order'],
  ['torn-at-byte', 'an unsynced write is cut in mid-sector'],
  ['all-kept', 'all written data survives'],
]);

function crashWords(fault: Fault, nodes: string): string {
  const { point, crash = fault.family, reachedBy = [], after = {} } = fault.evidence;
  if (crash === 'crash-point') return `Graceful shutdown of ${nodes}`;
  const isOnlySome = reachedBy.length < Object.keys(after).length;
  const moment =
    point === undefined ? '' : ` just ${point}${isOnlySome ? ` at ${reachedBy.join(', ')}` : ''}`;
  const losses = Object.values(effectsOfFault(fault))
    .filter((each) => typeof each === 'object')
    .map(fields);
  if (crash === 'kill') {
    const again = Number(losses[0]?.['killsDuringStart']);
    const repeats = again > 0 ? `, and ${again} more during its restarts` : '';
    const disk = requestOf(fault)['disk'] === 'empty' ? '; its data directory is emptied' : '';
    return `kill -9 of ${nodes}${moment}${repeats}${disk}`;
  }
  const isUnchanged =
    losses.length > 0 &&
    losses.every(({ changes }) => Array.isArray(changes) && changes.length === 0);
  const meaning = stateMeanings.get(String(losses[0]?.['state'])) ?? 'unsynced changes may be lost';
  return `Power loss of ${nodes}${moment}: ${isUnchanged ? 'no file changes' : meaning}`;
}

function partitionWords(fault: Fault): string {
  const { cut = [], links = [], isStaged, leader = 'unknown' } = fault.evidence;
  const request = requestOf(fault);
  const sides =
    sidesOf(fault.start.completion?.value) ?? groupsAmong(namesIn(request['order']), cut);
  const [smallest = [], ...others] = sides?.toSorted((a, b) => a.length - b.length) ?? [];
  const division = sides
    ? `${withRoles(smallest, fault)} off from ${others.map((side) => withRoles(side, fault)).join(' and from ')}`
    : `the links ${linksText(cut)}${leader === 'unknown' ? '' : ` while ${leader} leads`}`;
  const clauses = [
    ...(cut.length > 0 ? [`cuts ${division}`] : []),
    ...(links.length > 0 ? [`holds back messages on ${linksText(links)}`] : []),
  ];
  if (clauses.length === 0) return isStaged ? 'All links work again' : otherWords(fault);
  return `The network ${isStaged ? 'now ' : ''}${clauses.join(', and ')}`;
}

/** Joins the two directions of a link: `n1↔n2, n3→n1`. */
function linksText(links: readonly string[]): string {
  const all = new Set(links);
  const joined = links.map((link) => {
    const ends = hostsInName(link);
    return all.has(ends.toReversed().join('→')) ? ends.toSorted().join('↔') : link;
  });
  return [...new Set(joined)].join(', ');
}

function successionWords({ start }: Fault): string {
  const terms = [fields(start.completion?.value)['evidence']].flat();
  const leaders = namesIn(terms.map((term) => fields(term)['leader']));
  return `The network cuts off one leader after another: ${leaders.join(', then ')}`;
}

/** These only say how dsp chose or awaited the fault's nodes. */
const internalSettings = /^(target|role|seed|actionMs|withReplicas)$/;

function otherWords(fault: Fault): string {
  const { links = [] } = fault.evidence;
  const settings = Object.entries(requestOf(fault))
    .filter(([name, value]) => typeof value !== 'object' && !internalSettings.test(name))
    .map((setting) => setting.join(' '));
  const where = links.length > 0 ? ` on ${linksText(links)}` : '';
  return `${nameOf(fault.family)}${where}${settings.length > 0 ? ` (${settings.join(', ')})` : ''}`;
}

function healingOf({ family, next, evidence }: Fault, untilNs: number): string {
  if (next?.invoke.f !== 'stop' || next.invoke.timeNs > untilNs) return '';
  const time = briefTime(next.invoke.timeNs);
  const { before = {} } = evidenceOf(next.completion?.value);
  const wasDown = Object.keys(evidence.after ?? {}).some((node) => fields(before)[node] === 'dead');
  const states = Object.values(evidence.after ?? {});
  // Another fault may have started the node again, and a one-shot operation has nothing to undo.
  if (states.includes('dead') || family === 'failed-call')
    return wasDown ? ` Restarted at ${time}.` : '';
  if (evidence.duringStart || states.includes('done')) return '';
  return ` ${family === 'pause' ? 'Resumed' : 'Ends'} at ${time}.`;
}
