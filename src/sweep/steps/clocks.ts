/** The steps in which a wall clock jumps, and stays wrong. */
import { defineStep } from '../define-step.ts';
import { isJoint } from '../planner/system.ts';
import type { StepDefinition } from '../step.ts';
import { aimAt, among } from './node-targets.ts';

/** A background task commonly runs every 10 s, and the next step may restart its node. */
const skewSeconds = 12;

const clockStep = (name: string, direction: 1 | -1): StepDefinition =>
  defineStep({
    name,
    manual: {
      ids: ['clock-ahead:leader', 'clock-back:follower'],
      what: "The node's wall clock jumps by a minute, and [stays wrong](docs/reference/sweep-steps.md#order-and-depth)",
      page: 'docs/reference/sweep-steps.md#order-and-depth',
    },
    family: 'clocks',
    target: among(['leader', 'follower']),
    group: 'clocks, restart',
    columns: 'faults',
    faults: [{ family: 'clock' }],
    leavesActive: 'clock',
    seconds: skewSeconds,
    appliesTo: (role) => !isJoint(role),
    async run({ cluster, controls, role, target }) {
      const aim = aimAt(target, await controls.membersOf(role));
      const offsetMs = direction * controls.environment.clockJumpMs;
      await cluster.inject('clock', { ...aim, mode: 'offset', offsetMs });
      await controls.load.work(1);
      controls.load.lull();
      await controls.lastUntil(() => controls.mustStop(), skewSeconds - 1);
    },
  });

export const clockJumps = [clockStep('clock-back', -1), clockStep('clock-ahead', 1)];
