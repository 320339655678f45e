/**
 * Chooses the target of a fault (its "aim") from the option `FAMILY.target`, which is a list of:
 *
 *     leader        a keyword, in any role that it suits
 *     db            a role, with any keyword that suits it
 *     etcd:leader   a keyword within one role
 *     api-1         a node
 *
 * When a fault is drawn, it is not yet known which roles write to their disks or talk to each
 * other. So the seed ranks the roles, and the fault takes the first one that it can hit when it is
 * applied. The ranking is stored in the operation, so it replays and shrinks like any other.
 */
import { usageError } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import { nearestHint } from '../src/core/text/nearest.ts';
import type { Random } from '../src/core/random.ts';
import type { RoleNodes } from '../src/core/model/topology.ts';
import {
  allScopes,
  type ClusterLayout,
  requireScope,
  type TargetScope,
  scopeNames,
} from './scopes.ts';
import { UnknownRoleError } from '../src/core/model/unknown-role.ts';

/** The target of a fault as the seed determines it. It is part of the `start` operation's value. */
export interface Aim<Keyword extends string> {
  /** The keyword that selects among the nodes of `order`, such as `leader`. */
  readonly target: Keyword;
  /** Absent without roles, and for a target that spans all roles. */
  readonly role?: string;
  /** The nodes to choose from, in an order drawn from the seed. */
  readonly order: readonly NodeId[];
}

/** A first choice, with fallbacks to try in order if it would hit nothing. */
export type Ranked<Choice> = Choice & { readonly fallbacks?: readonly Choice[] };

/** The keywords of one kind of fault. `one` must select the first node of the order. */
export interface TargetVocabulary<Keyword extends string> {
  readonly keywords: readonly Keyword[];
  /** The keywords that cover all roles at once when no role is named. */
  readonly spanning: readonly Keyword[];
  /**
   * Whether the keyword makes sense for these nodes. `role` is absent in a system without roles.
   */
  suits(keyword: Keyword, nodes: readonly NodeId[], role?: RoleNodes): boolean;
}

/** A target that may be drawn: a keyword, and the role or node (the scope) that it applies to. */
export interface AimCandidate<Keyword extends string> {
  readonly target: Keyword;
  readonly scope: TargetScope;
}

/**
 * Lists the targets that the option named `option` allows, or all that make sense if it is absent.
 * Throws a usage error if it is invalid.
 */
export function aimCandidatesOf<Keyword extends string>(
  option: string,
  options: Readonly<Record<string, string>>,
  layout: ClusterLayout,
  vocabulary: TargetVocabulary<Keyword>,
): readonly AimCandidate<Keyword>[] {
  const scopes = allScopes(option, layout);
  const words = options[option]?.split(',');
  if (words === undefined) return scopes.flatMap((scope) => candidatesInScope(scope, vocabulary));
  return words.flatMap((word) => {
    // A keyword alone: `leader`.
    const keyword = vocabulary.keywords.find((each) => each === word);
    if (keyword !== undefined) return candidatesInAllRoles(option, keyword, layout, vocabulary);
    // A role or a node, possibly followed by a keyword: `db`, `api-1`, `etcd:leader`.
    const [name = '', ...afterColon] = word.split(':');
    const scope = requireScope(
      option,
      name,
      layout,
      afterColon.length > 0 ? [] : vocabulary.keywords,
    );
    if (afterColon.length === 0) return candidatesInScope(scope, vocabulary);
    if (scope.isNode)
      throw new UnknownRoleError(
        [name],
        `option ${option}: ${word} needs a role, and ${name} is a node`,
        name,
      );
    const keywordInRole = afterColon.join(':');
    const target = vocabulary.keywords.find((each) => each === keywordInRole);
    if (target !== undefined) return [{ target, scope }];
    throw usageError(
      `option ${option}: ${word} is not known`,
      nearestHint(keywordInRole, vocabulary.keywords),
    );
  });
}

/**
 * One aim for each role, the drawn one first. Every role has the same chance, however many nodes
 * and keywords it has.
 */
export function rankAims<Keyword extends string>(
  candidates: readonly AimCandidate<Keyword>[],
  random: Random,
): readonly Aim<Keyword>[] {
  const byRole = [...Map.groupBy(candidates, ({ scope }) => scope.role?.name)];
  return random
    .fork('role')
    .shuffle(byRole)
    .map(([role, roleCandidates]) => {
      const roleRandom = role === undefined ? random : random.fork(`role/${role}`);
      const { target, scope } = roleRandom.fork('target').pick(roleCandidates);
      const order = roleRandom.fork('order').shuffle(scope.nodes);
      return role === undefined ? { target, order } : { target, role, order };
    });
}

/** Turns a non-empty list into its first item, with the remaining items as `fallbacks`. */
export const withFallbacks = <Choice>([
  first,
  ...fallbacks
]: readonly Choice[]): Ranked<Choice> => ({
  ...first!,
  ...(fallbacks.length > 0 && { fallbacks }),
});

/** Returns the first choice that can hit something, or else the first, which may do so later. */
export async function firstThatHits<Choice>(
  first: Ranked<Choice>,
  canHit: (choice: Choice) => Promise<boolean>,
): Promise<Choice> {
  if (first.fallbacks === undefined) return first;
  for (const choice of [first, ...first.fallbacks]) if (await canHit(choice)) return choice;
  return first;
}

/** The evidence that records which aim was taken. It is empty if there were no fallbacks. */
export const aimEvidence = (drawn: Ranked<Aim<string>>, { target, role }: Aim<string>): object =>
  drawn.fallbacks === undefined ? {} : { target, role: role ?? null };

/** The candidates for a role: every keyword that suits it. For a node, only that node. */
function candidatesInScope<Keyword extends string>(
  scope: TargetScope,
  vocabulary: TargetVocabulary<Keyword>,
): readonly AimCandidate<Keyword>[] {
  if (scope.isNode) return [{ target: 'one' as Keyword, scope }];
  return vocabulary.keywords
    .filter((keyword) => vocabulary.suits(keyword, scope.nodes, scope.role))
    .map((target) => ({ target, scope }));
}

/** The candidates for a keyword without a role name: all nodes, or each role that it suits. */
function candidatesInAllRoles<Keyword extends string>(
  option: string,
  target: Keyword,
  layout: ClusterLayout,
  vocabulary: TargetVocabulary<Keyword>,
): readonly AimCandidate<Keyword>[] {
  if (scopeNames(layout).includes(target))
    throw usageError(`option ${option}: ${target} is both a keyword and a name`, `${target}:all`);
  if (layout.topology === undefined || vocabulary.spanning.includes(target))
    return [{ target, scope: { nodes: layout.nodes, isNode: false } }];
  const scopes = allScopes(option, layout);
  const suited = scopes.filter(({ nodes, role }) => vocabulary.suits(target, nodes, role));
  if (suited.length > 0) return suited.map((scope) => ({ target, scope }));
  const largest = scopes.reduce((a, b) => (b.nodes.length > a.nodes.length ? b : a));
  throw usageError(
    `option ${option}: ${target} applies within one role, and no replicated role is large enough`,
    `name the role: ${largest.role!.name}:${target}`,
  );
}
