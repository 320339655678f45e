/** Keeps a fault active until the system has visibly reacted to it. */
import type { RoleNodes } from '../../core/model/topology.ts';
import type { StepControls } from '../controls.ts';
import type { MemberViews } from '../member-views.ts';

/** Longer than the suspicion of common failure detectors. */
const noticeSecondsMax = 30;

/**
 * Resolves when the role's lists of members change, or its nodes name another leader. A fault may
 * cause neither, so it also resolves once they have had the time for that.
 */
export async function awaitReaction(controls: StepControls, role: RoleNodes): Promise<void> {
  const { environment, timings } = controls;
  if (environment.views) return awaitMissingMember(controls, role, environment.views);
  const before = await environment.leaderOf(role);
  const isReplaced = async (): Promise<boolean> =>
    before !== undefined && ((await environment.leaderOf(role)) ?? before) !== before;
  await controls.lastUntil(() => controls.mustStop() || isReplaced(), timings.outageSeconds(role));
}

/** Some cuts are never noticed, so the whole time is spent at most once for each role. */
async function awaitMissingMember(
  controls: StepControls,
  role: RoleNodes,
  views: MemberViews,
): Promise<void> {
  const slowest = views.noticeSeconds.get(role.name);
  const secondsMax =
    slowest === undefined
      ? noticeSecondsMax
      : Math.max(2 * slowest, controls.timings.outageSeconds(role));
  const seconds = controls.stopwatch();
  using _trickle = controls.load.trickleSoon();
  const hasNoticed = (): boolean => controls.mustStop() || views.lacksMember(role);
  const took = (await controls.waitFor(hasNoticed, secondsMax)) ? seconds() : 0;
  views.noticeSeconds.set(role.name, Math.max(took, slowest ?? 0));
}
