/**
 * upgrade: a rolling upgrade while clients work, and back.
 *
 * One node after the other is killed and started again with the other version. The next one follows
 * when the cluster has settled, as an operator would wait. With `upgrade.back=no` the nodes stay at
 * the new version, for systems whose old version cannot read what the new one has written.
 */
import { z } from 'zod';
import type { FaultEvidence } from '../src/core/faults/evidence.ts';
import { harnessError, messageOf, usageError } from '../src/core/errors.ts';
import type { NodeId } from '../src/core/model/ids.ts';
import type {
  FaultEffect,
  FaultReport,
  Nemesis,
  NemesisContext,
} from '../src/core/seams/nemesis.ts';
import type { Cluster, Nodes, Version, Versions } from '../src/core/seams/runtime.ts';
import { nsPerMs, nsPerSecond, sleep } from '../src/core/time.ts';
import { limit } from '../src/core/generator/limit.ts';
import { attemptAll } from './attempt.ts';
import { faultCycle } from './cycle.ts';
import { runningNodes } from './leader.ts';
import { choice } from './options.ts';
import { faultableNodes } from './roles.ts';
import { switchField } from './schema/common.ts';
import { scopesOf } from './scopes.ts';

/** The value of a `start`. */
export interface Upgrade {
  readonly order: readonly NodeId[];
  readonly back?: boolean;
}

const settleSecondsMax = 20;
const pollMs = 100;

/** The nodes of each cluster that stay at the new version. */
const upgraded = new WeakMap<Nodes, readonly NodeId[]>();

export const upgrade: Nemesis<Upgrade> = {
  family: 'upgrade',
  description:
    'performs a rolling upgrade to the next version of the system, and later rolls it back',
  needs: ['nodes.kill', 'nodes.upgrade'],
  needsNextVersion: true,
  async apply({ value }, cluster) {
    const { order, back } = value as Upgrade;
    if (!back) upgraded.set(cluster.nodes, order);
    return { ...(await roll(cluster, order, 'next')), measure: () => upgradeEffect(cluster) };
  },
  async heal(cluster) {
    // Normally all nodes roll back. With `upgrade.back=no`, healing only completes the upgrade.
    const { nodes } = cluster;
    const staying = upgraded.get(nodes);
    const toRoll = faultableNodes(cluster).filter((node) => staying?.includes(node) ?? true);
    const report = await roll(cluster, toRoll, staying ? 'next' : 'current');
    if (report.outcome !== 'installed') return report;
    // A node may have died when it was started with the other version.
    const failures = await attemptAll(toRoll, async (node) => {
      if ((await nodes.state(node)) === 'dead') await nodes.restart(node);
    });
    return failures.length === 0
      ? report
      : { outcome: 'indeterminate', evidence: { ...report.evidence, failures } };
  },

  generator(context) {
    const { random, stability, options } = context;
    const nodes = nodesToUpgrade(context);
    const back = !('upgrade.back' in options) || goesBack(options);
    const draw = (drawn: typeof random): Upgrade => ({
      order: drawn.fork('order').shuffle(nodes),
      back,
    });
    const rolling = faultCycle({ random, stability, draw });
    return back ? rolling : limit(1, rolling);
  },
  options: {
    'upgrade.back': 'yes, or no if nodes stay at the next version [yes]',
    'upgrade.target': 'the roles or nodes to upgrade [all that have a next version]',
  },
  schema: {
    variants: (names) => [
      {
        order: z.array(names.node).describe('the nodes to upgrade, in turn'),
        back: switchField('healing returns them to the old version'),
      },
    ],
  },
};

function nodesToUpgrade(context: NemesisContext): readonly NodeId[] {
  const scopes = scopesOf('upgrade.target', context.options, context);
  const upgradable = scopes.filter(({ role }) => role === undefined || role.upgradable);
  const notUpgradable = scopes.find((scope) => !upgradable.includes(scope));
  if (notUpgradable !== undefined && 'upgrade.target' in context.options)
    throw usageError(`option upgrade.target: the role ${notUpgradable.role!.name} has no \`next\``);
  if (upgradable.length === 0)
    throw usageError('--nemesis upgrade: no role with `next` allows faults');
  return [...new Set(upgradable.flatMap(({ nodes }) => nodes))];
}

function goesBack(options: Readonly<Record<string, string>>): boolean {
  const [value, ...others] = choice(options, 'upgrade.back', ['yes', 'no']);
  if (others.length > 0) throw usageError('option upgrade.back is either yes or no');
  return value === 'yes';
}

/**
 * The upgrade is a hit if some running node has the next version. That may happen late: a node that
 * was dead at its turn runs it only once another nemesis restarts the node.
 */
async function upgradeEffect(cluster: Cluster): Promise<FaultEffect> {
  const running = await runningNodes(cluster.nodes);
  return running.some((node) => versionsOf(cluster).of(node) === 'next')
    ? { hit: true }
    : { hit: false, why: 'no node was running the next version' };
}

/** Restarts the nodes in order with `version`, skipping those that already run it. */
async function roll(
  cluster: Cluster,
  order: readonly NodeId[],
  version: Version,
): Promise<FaultReport<FaultEvidence>> {
  const { nodes } = cluster;
  const versions = versionsOf(cluster);
  const failures: string[] = [];
  for (const node of order.filter((each) => versions.of(each) !== version)) {
    versions.set(node, version);
    // A dead node gets the version from the nemesis that starts it again.
    if ((await nodes.state(node)) === 'dead') continue;
    try {
      await nodes.kill(node);
      await nodes.restart(node);
      await waitUntilSettled(cluster);
    } catch (error) {
      failures.push(messageOf(error));
      break;
    }
  }
  const rolled = nodes.ids.filter((node) => order.includes(node));
  const versionByNode = Object.fromEntries(rolled.map((node) => [node, versions.of(node)]));
  const isDone = rolled.every((node) => versions.of(node) === version);
  return {
    outcome: isDone && failures.length === 0 ? 'installed' : 'indeterminate',
    evidence: { versions: versionByNode, failures },
  };
}

/** Waits for a limited time: other nemeses may keep the cluster from settling. */
async function waitUntilSettled({ clock, nodes }: Cluster): Promise<void> {
  const deadline = clock.now() + settleSecondsMax * nsPerSecond;
  while (!(await nodes.areSettled()) && clock.now() < deadline)
    await sleep(clock, pollMs * nsPerMs);
}

function versionsOf({ versions }: Cluster): Versions {
  if (versions === undefined) throw harnessError('this system has only one version');
  return versions;
}
