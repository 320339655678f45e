/**
 * The `converged` checker: at the end, all nodes return the same results. Eventually consistent
 * stores guarantee this, and so do linearizable ones.
 *
 * Nodes contradict each other if one returned the same result before and after another returned a
 * different one, because then no write in between explains the difference. A run repeats the reads
 * that its nodes disagree on until they agree or the time limit has passed
 * (`src/run/phases/convergence-reads.ts`). Data that all nodes have lost is not detected.
 */
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
import { present } from '../../src/core/data/present.ts';
import type { Operation } from '../../src/core/history/operation.ts';
import type { NodeId } from '../../src/core/model/ids.ts';
import { nsPerSecond } from '../../src/core/time.ts';
import {
  type CheckResult,
  type Finding,
  invalid,
  unknown,
  valid,
  type Verdict,
} from '../../src/core/findings/verdict.ts';
import { isResponse } from '../availability/error-classes.ts';
import { numberInMark } from '../availability/marks.ts';
import { rolesIn } from '../availability/roles.ts';
import { auditDamageIn } from '../audit-damage.ts';
import { type RawCheckerOptions, readCheckerOptions, booleanOption } from '../claims/options.ts';
import { counted, truncatedJson } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { compareNodeResults, type NodeAgreement } from './compare.ts';
import { differenceOf } from './difference.ts';
import { finalResultsIn, finalReadsIn, type LastResult, type ReadObject } from './last-results.ts';
import { type Witnesses, witnessesIn } from './witnesses.ts';

const checker = 'converged';

/** `anyOrder`: whether lists with the same elements are equal in any order. */
export function convergedFrom(options: RawCheckerOptions): NamedChecker {
  const { anyOrder } = readCheckerOptions(checker, options, { anyOrder: booleanOption });
  return {
    name: checker,
    description: 'at the end, all nodes return the same results',
    spec: { checker, ...(Object.keys(options).length === 0 ? {} : { options }) },
    check({ history: { entries }, nodes }) {
      const objects = finalResultsIn(entries);
      const compared = objects.map((object) => ({
        object,
        agreement: compareNodeResults(object.results, anyOrder),
      }));
      const responders = new Set(objects.flatMap(({ results }) => results.map(({ node }) => node)));
      const reads = finalReadsIn(entries);
      const found: FinalReadSummary = {
        objects,
        silent: silentNodes(objects, nodes.length > 0 ? servingAmong(nodes, entries) : responders),
        responders: [...responders],
        allGotResponses: reads.every(gotResponse),
        unreadKeys: keysOf(reads).difference(keysOf(objects)).size,
        wasCutShort: wasCutShort(entries),
        objectsThatAre: (wanted) =>
          compared.filter(({ agreement }) => agreement === wanted).map(({ object }) => object),
      };
      const figures = { objects: objects.length, nodesAnswering: responders.size };
      const witnesses = witnessesIn(entries);
      const atEnd = { checker, findings: [], figures, ...judge(found, witnesses) };
      const [earlier] = auditDamageIn(entries, 'not-converged', (keys, index) =>
        witnesses?.ofDisagreement(keys, index),
      );
      if (earlier === undefined) return atEnd;
      const findings = [earlier, ...atEnd.findings];
      return { checker, verdict: invalid('liveness'), summary: earlier.summary, findings, figures };
    },
  };
}

/**
 * Whether the node responded to a read, if only to refuse it or to say that it is not the leader.
 */
const gotResponse = ({ outcome: type, error }: Operation): boolean =>
  isResponse({ type, ...(error === undefined ? {} : { error }) }) || error === 'not-leader';

const keysOf = (items: readonly Pick<Operation, 'key'>[]) => new Set(items.map(({ key }) => key));

interface FinalReadSummary {
  /** The number of keys whose final reads failed at every node. */
  readonly unreadKeys: number;
  readonly objects: readonly ReadObject[];
  readonly responders: readonly NodeId[];
  /** Nodes that did not respond for every object. */
  readonly silent: readonly NodeId[];
  /**
   * Whether every final read got a response. If all results then came from one node, either clients
   * are always forwarded to it or the others refuse them, as a primary's standbys do.
   */
  readonly allGotResponses: boolean;
  /** Whether the run ended before the nodes had their full time to agree. */
  readonly wasCutShort: boolean;
  /** Returns the objects whose results compare in this way. */
  readonly objectsThatAre: (agreement: NodeAgreement) => readonly ReadObject[];
}

type Judged = Pick<CheckResult, 'verdict' | 'summary'> &
  Partial<Pick<CheckResult, 'findings' | 'notApplicable'>>;

function judge(found: FinalReadSummary, witnesses: Witnesses | undefined): Judged {
  const { objects, responders, silent, allGotResponses, wasCutShort, objectsThatAre } = found;
  const result = (verdict: Verdict, summary: string): Judged => ({ verdict, summary });
  if (objects.length === 0)
    return result(
      unknown('vacuous'),
      'no node responded to the final reads, so there is nothing to compare',
    );
  if (responders.length === 1) {
    const summary = `only ${responders[0]} responded to the final reads, so there is nothing to compare`;
    return {
      ...result(unknown('vacuous'), summary),
      ...(allGotResponses ? { notApplicable: true } : {}),
    };
  }
  const contradicting = objectsThatAre('contradicting');
  const changing = objectsThatAre('changing');
  const reordered = objectsThatAre('reordered');
  if (contradicting.length > 0 && !wasCutShort) {
    const findings = contradicting
      .map((object) => toFinding(object, witnesses))
      .toSorted((a, b) => (a.firstWitness ?? 0) - (b.firstWitness ?? 0));
    const more = findings.length > 1 ? ` (and ${counted(findings.length - 1, 'other')})` : '';
    const summary = `${findings[0]!.summary}${more}`;
    return { verdict: invalid('liveness'), summary, findings: findings.slice(0, findingsMax) };
  }
  const [differing] = [...contradicting, ...changing];
  if (differing !== undefined)
    return result(
      unknown('undecided'),
      `${describeDifference(differing)}; their results may still be changing`,
    );
  if (reordered[0] !== undefined)
    return result(
      unknown('undecided'),
      `${describeDifference(reordered[0])}: the same elements in another order; set the option anyOrder to say whether order matters`,
    );
  if (silent.length > 0)
    return result(unknown('undecided'), `${silent.join(', ')} did not respond to all final reads`);
  const unread =
    found.unreadKeys > 0 ? `; no node returned ${counted(found.unreadKeys, 'other key')}` : '';
  return result(
    valid,
    `at the end all ${responders.length} nodes returned the same results for ${counted(objects.length, 'object')}${unread}`,
  );
}

/** Returns the nodes that serve clients, according to the run's marks. */
function servingAmong(nodes: readonly NodeId[], entries: readonly Entry[]): NodeId[] {
  const { withoutClients = [] } = (finalMark(entries)?.value ?? {}) as {
    readonly withoutClients?: readonly string[];
  };
  return rolesIn(entries, nodes)
    .flatMap((role) => (role.servesClients ? (role.nodes as readonly NodeId[]) : []))
    .filter((node) => !withoutClients.includes(node));
}

const finalMark = (entries: readonly Entry[]): Entry | undefined =>
  entries.findLast(({ process, f }) => process === phaseProcess && f === 'final-reads');

const silentNodes = (objects: readonly ReadObject[], nodes: Iterable<NodeId>): NodeId[] =>
  [...nodes].filter(
    (node) => !objects.every(({ results }) => results.some((each) => each.node === node)),
  );

/** Whether a run ended before its nodes had the full time to agree. */
function wasCutShort(entries: readonly Entry[]): boolean {
  const mark = finalMark(entries);
  const boundSeconds = mark && numberInMark(mark, 'agreeWithinSeconds');
  if (mark === undefined || boundSeconds === undefined) return false;
  return (entries.at(-1)?.timeNs ?? 0) < mark.timeNs + boundSeconds * nsPerSecond;
}

function toFinding(object: ReadObject, witnesses: Witnesses | undefined): Finding {
  const reads = object.results.map(({ entry }) => entry);
  const until = Math.max(...reads);
  // If no step of a sweep has read the key, its last write points to the likeliest one.
  const write = witnesses?.lastWriteTo(object.key, until);
  return {
    type: 'not-converged',
    kind: 'liveness',
    summary: describeDifference(object),
    entries: write === undefined ? reads : [...reads, write],
    ...present({ firstWitness: witnesses?.ofDisagreement([object.key], until) }),
  };
}

/** `key 3: n1 returns 45, n2 and n3 return 47` */
function describeDifference({ key, results }: ReadObject): string {
  const groups = Map.groupBy(results, ({ value }) => truncatedJson(value));
  const descriptions = Array.from(groups, ([value, group]) => `${describeNodes(group)} ${value}`);
  const prefix = key === undefined ? '' : `key ${key}: `;
  return `${prefix}at the end ${differenceOf(results) ?? descriptions.join(', ')}`;
}

const describeNodes = (results: readonly LastResult[]): string =>
  `${results.map(({ node }) => node).join(' and ')} ${results.length === 1 ? 'returns' : 'return'}`;

const findingsMax = 20;
