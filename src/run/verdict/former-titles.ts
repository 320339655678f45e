/**
 * Gives findings the titles that they have if the members of a Compose cluster are
 * separate roles, as in earlier versions. `--known` files contain those titles.
 */
import type { CheckResult, Finding } from '../../core/findings/verdict.ts';
import type { Plan } from '../../core/model/plan.ts';
import { originalRulesOf } from '../../core/model/rules.ts';
import { leftoverTypes } from '../../core/model/sweep.ts';
import { type PlannedRole, stemOf } from '../../core/model/topology.ts';
import { unlinkedRole } from '../../../checkers/availability/failover.ts';

type Roles = readonly Pick<PlannedRole, 'name' | 'count'>[];

export function withFormerTitles(
  check: CheckResult,
  plan: Pick<Plan, 'rules'> & { readonly roles?: Roles },
): CheckResult {
  const { roles } = plan;
  if (roles === undefined || !originalRulesOf(plan).readsMembers) return check;
  const complete = (finding: Finding): Finding => {
    const titles = new Set(titlesOf(finding, roles));
    const formerTitles = [...titles].filter((title) => title !== finding.title);
    return formerTitles.length === 0 ? finding : { ...finding, formerTitles };
  };
  return { ...check, findings: check.findings.map(complete) };
}

function titlesOf({ type, title, step }: Finding, roles: Roles): string[] {
  if (title === undefined) return [];
  if (leftoverTypes.some((each) => each === type)) return renamed(title, ' to ', roles);
  if (type === unlinkedRole) return renamed(title, ' listens ', roles);
  if (title !== step) return [];
  // Only a replicated role has these targets. Its other faults keep their step with `all`.
  const unreplicated = title.replace(/^(clock-\w+:.+):(leader|follower)$/, '$1:all');
  return [title, unreplicated].flatMap((id) => renamed(id, ':', roles));
}

/** Every way to replace the roles in the title with one of their parts. */
const renamed = (title: string, separator: string, roles: Roles): string[] =>
  title
    .split(separator)
    .map((word) => namesFor(word, roles))
    .reduce((starts, names) =>
      starts.flatMap((start) => names.map((name) => start + separator + name)),
    );

/** The parts of a role are its services, and numbered sets of them such as `follower`. */
function namesFor(word: string, roles: Roles): string[] {
  const count = roles.find(({ name }) => name === word)?.count;
  if (typeof count !== 'object') return [word];
  const parts = new Set([...count, ...count.map(stemOf)]);
  return [word, ...parts.difference(new Set(roles.map(({ name }) => name)))];
}
