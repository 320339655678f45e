/** Plays the parts of a composed step, and remembers those that never get anywhere. */
import { fields } from '../../../core/data/fields.ts';
import { usageError } from '../../../core/errors.ts';
import type { RoleNodes } from '../../../core/model/topology.ts';
import type { ScenarioContext } from '../../../core/seams/scenario.ts';
import type { Cast, StepPart } from '../../../core/seams/step-parts.ts';
import { shown } from '../../../core/text/shown.ts';
import type { StepControls } from '../../controls.ts';
import type { ScriptContext } from '../../define-step.ts';
import { impossible, type Obstacle } from '../../step-spec.ts';
import { Unreached } from '../../unreached.ts';
import { TracedScript } from '../user/traced-script.ts';
import type { Combination } from './combinations.ts';

/** A part that has timed out this often in a row would only repeat its wait. */
const missesMax = 2;

/** For each sweep, the reasons of a part's latest misses, by role and part. */
const missesOfSweeps = new WeakMap<StepControls, Map<string, readonly string[]>>();

function missesIn(controls: StepControls): Map<string, readonly string[]> {
  if (!missesOfSweeps.has(controls)) missesOfSweeps.set(controls, new Map());
  return missesOfSweeps.get(controls)!;
}

const keyOf = (role: RoleNodes, { kind, name }: StepPart): string => `${role.name} ${kind} ${name}`;

export async function playCombination(
  context: ScriptContext,
  parts: Combination,
  userParts: readonly StepPart[],
): Promise<void> {
  const { controls, role, cluster, load } = context;
  const [situation, fault, ending] = parts;
  const play = <Result>(part: StepPart, script: Script<Result>): Promise<Result> =>
    remembering(controls, keyOf(role, part), () =>
      userParts.includes(part) ? traced(context, part, script) : script(context),
    );
  const rounds = Math.max(...parts.map((part) => part.rounds ?? 1)) / controls.timings.slowness;
  for (let round = 1; ; round++) {
    const cast = await play(situation, (calls) => situation.reach(calls));
    requireCast(cast, situation, role);
    controls.observe(cast.evidence ?? `${cast.victim} reached ${situation.name}`);
    await play(fault, (calls) => fault.inject(calls, cast));
    await play(ending, (calls) => ending.finish(calls, cast));
    load.usual();
    await cluster.heal();
    if (round >= rounds || !(await controls.host.checkpoint('audit'))) return;
    controls.crashWrites.reset();
  }
}

/** `index` is the step's place among those of its role. */
export function whyNotPlayed(
  controls: StepControls,
  parts: Combination,
  role: RoleNodes,
  index: number,
): Obstacle | undefined {
  const { traffic, timings, environment } = controls;
  if (traffic.writes === 0) return impossible('no write has succeeded');
  for (const part of parts) {
    const misses = missesIn(controls).get(keyOf(role, part)) ?? [];
    if (misses.length >= missesMax)
      return impossible(`${part.name} was not reached in ${missesMax} steps: ${misses.at(-1)}`);
  }
  return environment.depth === 'all' || index % timings.slowness === 0
    ? undefined
    : { cause: 'depth', why: 'it needs --depth all where failovers take over 10 s' };
}

type Script<Result> = (context: ScenarioContext) => Promise<Result>;

async function remembering<Result>(
  controls: StepControls,
  key: string,
  script: () => Promise<Result>,
): Promise<Result> {
  const misses = missesIn(controls);
  const result = await script().catch((error: unknown) => {
    if (error instanceof Unreached) misses.set(key, [...(misses.get(key) ?? []), error.message]);
    throw error;
  });
  // A fault that was not confirmed leaves nothing to build on.
  if (controls.record.missed !== undefined) throw new Unreached(controls.record.missed);
  misses.delete(key);
  return result;
}

/** An error in a user's part is a usage error that names its line. */
async function traced<Result>(
  { controls, cluster, until, load, step, audit }: ScriptContext,
  { name }: StepPart,
  script: Script<Result>,
): Promise<Result> {
  const results: Result[] = [];
  const run: Script<void> = async (calls) => void results.push(await script(calls));
  const context = { cluster, until, load, step, audit };
  const miss = await new TracedScript(controls, { name, run }).run(context);
  if (miss) throw miss;
  return results[0]!;
}

function requireCast(cast: Cast, { name }: StepPart, { nodes }: RoleNodes): void {
  const isNode = (value: unknown): boolean => nodes.some((node) => node === value);
  const { victim, peers } = fields(cast);
  const isPeer = (value: unknown): boolean => isNode(value) && value !== victim;
  if (isNode(victim) && Array.isArray(peers) && peers.length > 0 && peers.every(isPeer)) return;
  throw usageError(
    `situation ${name} must return a victim and its peers, but returned ${shown(cast)}`,
    `return { victim: '${nodes[0]}', peers: ['${nodes[1]}'] }`,
  );
}
