/** The steps that record crash images: one for each thing that leads the nodes to points. */
import { crashKinds } from '../../../core/faults/crash-point.ts';
import { crashImages } from '../../../core/model/sweep.ts';
import type { BasicFault } from '../../../run/sweeps/skipped-faults.ts';
import type { StepControls } from '../../controls.ts';
import { survivesOneLoss, type SweptSystem } from '../../planner/system.ts';
import type { Step, StepDefinition } from '../../step.ts';
import { LongSurge } from '../../surges.ts';
import { Unreached } from '../../unreached.ts';
import { hasRealServers } from '../damage/survives.ts';
import { restartNodes } from '../node-faults.ts';
import { bundleOfOrigin, type PointOrigin } from '../points/budgets.ts';
import { prepareTrigger, tornWriteOf } from '../points/occasions.ts';
import { faultsLeadingTo } from '../points/point-spec.ts';
import { imageBudgets, weightOf } from './budgets.ts';
import { leadOf, recordingOf } from './recorded-image.ts';

const family = 'crash images';
const secondsPerWeight = 8;
/** Some servers respond before their recovery is complete. */
const afterStartSeconds = 0.5;

export const imageSteps: StepDefinition = {
  name: crashImages,
  manuals: [
    {
      ids: ['crash-images:SOURCE'],
      what: 'The disks save [images](docs/reference/disks.md#crash-images) of what a power loss would leave at each point that SOURCE leads to. dsp starts the nodes on those at the end',
      page: 'docs/reference/disks.md#crash-images',
    },
  ],
  family,
  nemeses: ['crash-point', ...crashKinds, 'restart', 'pause', 'partition', 'slow-disk'],
  steps(system, earlier) {
    if (!suitsImages(system)) return [];
    const elects = system.topology.roles.some(
      (role) => survivesOneLoss(role) && system.hasLeader(role),
    );
    const origins: PointOrigin[] = [
      'load',
      'start',
      ...earlier.flatMap((step) => step.source ?? []),
      'stop',
      ...(elects ? ['election' as const] : []),
    ];
    const crashes = system.topology.roles
      .filter(({ job }) => !job)
      .flatMap((role) => crashKinds.map((kind) => ({ family: kind, target: 'all', role })));
    return origins.map((origin) => stepOf(origin, crashes));
  },
};

/** An image is a power loss of every node, and it is judged by reading keys. */
function suitsImages({ plan, resolved, topology }: SweptSystem): boolean {
  return (
    hasRealServers(resolved) &&
    plan.promises !== undefined &&
    resolved.workload.readOf !== undefined &&
    !resolved.workload.ownCheckers?.size &&
    topology.roles.every(({ job, faults, external }) => job || (faults && !external))
  );
}

function stepOf(origin: PointOrigin, crashes: readonly BasicFault[]): Step {
  const name = recordingOf(origin);
  return {
    name,
    kind: crashImages,
    target: name.target,
    family,
    faults: [
      { family: 'crash-point', target: 'any', role: undefined },
      ...crashes,
      ...faultsLeadingTo(leadOf(origin)),
    ],
    optionalFaults: ['slow-disk', 'restart'],
    // The runner retries a catch-up that needed no snapshot, or its points would need live crashes.
    ...(leadOf(origin).source?.fault !== 'catch-up' && { retriesItself: true }),
    bundle: bundleOfOrigin(origin),
    imageWeight: weightOf(origin),
    seconds: secondsPerWeight * weightOf(origin),
    run: (controls) => record(controls, origin),
  };
}

async function record(controls: StepControls, origin: PointOrigin): Promise<void> {
  const { images } = controls.host;
  if (images === undefined) throw new Unreached('this run cannot try crash images');
  const during = await images.prepare(origin);
  if (origin === 'start') {
    const torn = await tornWriteOf(controls);
    for (const source of torn ? [undefined, torn] : [undefined]) {
      if (source && !(await controls.host.checkpoint('audit'))) return;
      const crashed = await prepareTrigger(controls, { occasion: origin, source });
      await during(() => crashed.finish(true).then(() => controls.wait(afterStartSeconds)));
    }
    return;
  }
  const trigger = await prepareTrigger(controls, leadOf(origin));
  await during(async (imageCount) => {
    await trigger.fire(true);
    if (origin === 'load') await surge(controls, imageCount);
    if (origin === 'stop') await restartNodes(controls, trigger.nodes);
    await trigger.finish(false);
  });
}

/** Saving slows the nodes down, so only the seconds without a new image count. */
async function surge(controls: StepControls, imageCount: () => number): Promise<void> {
  const { quiet, max } = imageBudgets[controls.environment.depth].loadSeconds;
  const load = new LongSurge(controls);
  let quietSeconds = 0;
  for (let seconds = 0; seconds < max && quietSeconds < quiet && !controls.mustStop(); seconds++) {
    const before = imageCount();
    await load.run(1);
    await controls.host.points?.noteSurge(1);
    if (imageCount() === before) quietSeconds += 1;
  }
}
