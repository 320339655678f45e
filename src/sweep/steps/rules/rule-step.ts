/** Builds a step that a rule brings. Its id is `NAME:RULE`, or `NAME:RULE:PARTNER`. */
import { present } from '../../../core/data/present.ts';
import type { PlannedRule } from '../../../core/model/event-rules.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import { stepName } from '../../../core/model/step-id.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { ScenarioContext } from '../../../core/seams/scenario.ts';
import type { RuleWatch } from '../../../run/events/rule-watch.ts';
import { scenarioContextOf } from '../../context/context.ts';
import type { StepControls } from '../../controls.ts';
import type { StepSpec } from '../../step-spec.ts';
import type { Step, StepDefinition } from '../../step.ts';
import type { RuledNodes } from './ruled-nodes.ts';

export interface RuleContext<Rule extends PlannedRule = PlannedRule>
  extends ScenarioContext, RuledNodes<Rule> {
  readonly controls: StepControls;
  readonly watch: RuleWatch;
  /** Every node of the system but its jobs. */
  readonly allNodes: readonly NodeId[];
}

interface RuleScript<Rule extends PlannedRule> extends Pick<
  StepSpec,
  'faults' | 'optionalFaults' | 'condition' | 'seconds'
> {
  readonly partner?: RoleNodes | undefined;
  /** A rule may never be judged without such a step, so `--depth first` runs one for each. */
  readonly hasFamilyPerRule?: true;
  run(context: RuleContext<Rule>): Promise<void>;
}

export function ruleStep<Rule extends PlannedRule>(
  { name, family }: Pick<StepDefinition, 'name' | 'family'>,
  ruled: RuledNodes<Rule>,
  { partner, hasFamilyPerRule, ...script }: RuleScript<Rule>,
): Step {
  const { rule, roles } = ruled;
  const target = [rule.name, ...(partner ? [partner.name] : [])];
  return {
    ...script,
    name: {
      id: stepName(name, ...target),
      fault: name,
      target: target.join(' '),
      group: 'rules',
      isScenario: true,
    },
    kind: name,
    target: rule.name,
    role: roles[0],
    family: hasFamilyPerRule ? `${family} of ${rule.name}` : family,
    // Each step of a holder waits for as long as the earlier ones have measured.
    ...present({ bundle: rule.kind === 'one-at-a-time' ? rule.name : undefined }),
    run(controls) {
      const { rules: watch, roles: all } = controls.environment;
      const allNodes = all.filter(({ job }) => !job).flatMap(({ nodes }) => nodes);
      const context = scenarioContextOf(controls, roles[0]!);
      return script.run({ ...context, ...ruled, controls, watch: watch!, allNodes });
    },
  };
}
