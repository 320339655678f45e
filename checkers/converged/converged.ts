/**
 * converged: at the end, all nodes give the same answers. Asynchronous stores guarantee this, and
 * linearizable ones too.
 *
 * Nodes contradict each other if one gave the same answer before and after another gave a different
 * one: then no write in between explains the difference. A run repeats reads that its nodes do not
 * agree on, until they agree or the time limit has passed (`src/run/phases/convergence-reads.ts`).
 * Data that all nodes have lost is not detected.
 */
import { type Entry, phaseProcess } from '../../src/core/history/entry.ts';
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
import { isAnswer } from '../availability/answers.ts';
import { numberIn } from '../availability/marks.ts';
import { rolesIn } from '../availability/roles.ts';
import { type GivenOptions, readOptions, yesOrNo } from '../claims/options.ts';
import { counted, shown } from '../claims/shown.ts';
import type { NamedChecker } from '../spec.ts';
import { compare, type Comparison } from './compare.ts';
import { differenceOf } from './difference.ts';
import { finalAnswersIn, finalReadsIn, type LastAnswer, type ReadObject } from './last-answers.ts';

const checker = 'converged';

/** `anyOrder`: whether lists with the same elements are equal in any order. */
export function convergedFrom(options: GivenOptions): NamedChecker {
  const { anyOrder } = readOptions(checker, options, { anyOrder: yesOrNo });
  return {
    name: checker,
    description: 'at the end, all nodes return the same results',
    spec: { checker, ...(Object.keys(options).length === 0 ? {} : { options }) },
    check({ history: { entries }, nodes }) {
      const objects = finalAnswersIn(entries);
      const compared = objects.map((object) => ({ object, is: compare(object.answers, anyOrder) }));
      const answering = new Set(objects.flatMap(({ answers }) => answers.map(({ node }) => node)));
      const found = {
        objects,
        silent: silentNodes(objects, nodes.length > 0 ? servingAmong(nodes, entries) : answering),
        answering: [...answering],
        wasEachAnswered: finalReadsIn(entries).every(isAnswered),
        wasCutShort: wasCutShort(entries),
        having: (is: Comparison) =>
          compared.filter((each) => each.is === is).map(({ object }) => object),
      };
      const figures = { objects: objects.length, nodesAnswering: answering.size };
      return { checker, findings: [], figures, ...judge(found) };
    },
  };
}

const isAnswered = ({ outcome: type, error }: Operation): boolean =>
  isAnswer({ type, ...(error === undefined ? {} : { error }) }) || error === 'not-leader';

interface Found {
  readonly objects: readonly ReadObject[];
  readonly answering: readonly NodeId[];
  /** Nodes that did not answer for every object. */
  readonly silent: readonly NodeId[];
  /**
   * Whether every final read was answered. If one node gave all answers, either clients are always
   * forwarded to it, or the others refuse them: a primary with its standbys.
   */
  readonly wasEachAnswered: boolean;
  readonly wasCutShort: boolean;
  readonly having: (is: Comparison) => readonly ReadObject[];
}

type Judged = Pick<CheckResult, 'verdict' | 'summary'> &
  Partial<Pick<CheckResult, 'findings' | 'notApplicable'>>;

function judge(found: Found): Judged {
  const { objects, answering, silent, wasEachAnswered, wasCutShort, having } = found;
  const judged = (verdict: Verdict, summary: string): Judged => ({ verdict, summary });
  if (objects.length === 0)
    return judged(
      unknown('vacuous'),
      'no node responded to the final reads, so there is nothing to compare',
    );
  if (answering.length === 1) {
    const summary = `only ${answering[0]} responded to the final reads, so there is nothing to compare`;
    return {
      ...judged(unknown('vacuous'), summary),
      ...(wasEachAnswered ? { notApplicable: true } : {}),
    };
  }
  const contradicting = having('contradicting');
  const changing = having('changing');
  const reordered = having('reordered');
  if (contradicting.length > 0 && !wasCutShort) {
    const findings = contradicting.map(toFinding);
    const more = findings.length > 1 ? ` (and ${counted(findings.length - 1, 'other')})` : '';
    const summary = `${findings[0]!.summary}${more}`;
    return { verdict: invalid('liveness'), summary, findings: findings.slice(0, findingsMax) };
  }
  const [differing] = [...contradicting, ...changing];
  if (differing !== undefined)
    return judged(
      unknown('undecided'),
      `${wordsOf(differing)}; their results may still be changing`,
    );
  if (reordered[0] !== undefined)
    return judged(
      unknown('undecided'),
      `${wordsOf(reordered[0])}: the same elements in another order; set the option anyOrder to say whether order matters`,
    );
  if (silent.length > 0)
    return judged(unknown('undecided'), `${silent.join(', ')} did not respond to all final reads`);
  return judged(
    valid,
    `at the end all ${answering.length} nodes returned the same results for ${counted(objects.length, 'object')}`,
  );
}

/** All nodes except those that serve no clients according to the run. */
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
    (node) => !objects.every(({ answers }) => answers.some((each) => each.node === node)),
  );

/** Whether a run ended before its nodes had the full time to agree. */
function wasCutShort(entries: readonly Entry[]): boolean {
  const mark = finalMark(entries);
  const boundSeconds = mark && numberIn(mark, 'agreeWithinSeconds');
  if (mark === undefined || boundSeconds === undefined) return false;
  return (entries.at(-1)?.timeNs ?? 0) < mark.timeNs + boundSeconds * nsPerSecond;
}

const toFinding = (object: ReadObject): Finding => ({
  type: 'not-converged',
  kind: 'liveness',
  summary: wordsOf(object),
  entries: object.answers.map(({ entry }) => entry),
});

/** `key 3: n1 returns 45, n2 and n3 return 47` */
function wordsOf({ key, answers }: ReadObject): string {
  const groups = Map.groupBy(answers, ({ value }) => shown(value));
  const words = Array.from(groups, ([value, alike]) => `${namesOf(alike)} ${value}`);
  return `${key === undefined ? '' : `key ${key}: `}at the end ${differenceOf(answers) ?? words.join(', ')}`;
}

const namesOf = (answers: readonly LastAnswer[]): string =>
  `${answers.map(({ node }) => node).join(' and ')} ${answers.length === 1 ? 'returns' : 'return'}`;

const findingsMax = 20;
