/**
 * Makes a recorded plan safe to run. A run's folder may come from another user, so it is treated as
 * untrusted data. A program, image or module that the plan names is used only if this user names
 * one too: by a flag, a `DSP_*` variable or the configuration file of the working folder.
 */
import { resolve } from 'node:path';
import { findConfig } from '../config/load.ts';
import { resolveConfig } from '../config/resolve.ts';
import type { CompleteConfig } from '../config/schema.ts';
import { type DspError, usageError } from '../core/errors.ts';
import { commandLoadOf } from '../core/model/command-load.ts';
import { sweepName } from '../core/model/sweep.ts';
import { traitsOf } from '../core/model/runtime-traits.ts';
import type { Plan } from '../core/model/plan.ts';
import { quoted } from '../core/text/shell-quoting.ts';
import { toxiproxyChoices } from '../network/links/server-program.ts';
import { isBuiltIn } from '../run/plan/definitions.ts';
import { printMessage } from './output.ts';
import type { ParsedFlags } from './select-pattern.ts';
import { typedSettings } from './setting-flags.ts';
import { scenarioFileOf, sweepScenario } from '../core/model/scenarios.ts';

/**
 * Returns the plan with this user's choices of program, images and configuration file. Throws a
 * usage error that names the missing flag.
 */
export async function trustedPlan(recorded: Plan, flags: ParsedFlags): Promise<Plan> {
  await requireCommand(recorded, flags);
  const plan = withConfig(
    withProgram(
      withScenario(withoutTrust(recorded), flags['scenario'] as string | undefined),
      flags['bin'] as string | undefined,
    ),
    flags['config'] as string | undefined,
  );
  const { toxiproxy, image } = flags;
  // The setting `toxiproxy` is one of a few keywords, or else the path of a program to start.
  const namesProgram =
    traitsOf(plan.runtime).hasHostProxies &&
    !toxiproxyChoices.some((choice) => choice === plan.toxiproxy);
  const images = traitsOf(plan.runtime).usesImages ? Object.entries(plan.images) : [];
  if (!namesProgram && images.length === 0 && toxiproxy === undefined && image === undefined)
    return plan;
  const local = await localConfig({ toxiproxy, image }, flags);
  // `auto` is the default, so the user has not named a program.
  if (namesProgram && toxiproxy === undefined && local.toxiproxy === 'auto')
    throw refusal('starts the program', 'toxiproxy', plan.toxiproxy);
  const untrusted = images.find(([name]) => local.image[name] === undefined);
  if (untrusted !== undefined) throw refusal('runs the image', 'image', untrusted.join('='));
  return {
    ...plan,
    toxiproxy: namesProgram || toxiproxy !== undefined ? local.toxiproxy : plan.toxiproxy,
    images: { ...plan.images, ...local.image },
  };
}

async function requireCommand(plan: Plan, flags: ParsedFlags): Promise<void> {
  const recorded = plan.nemeses.includes(sweepName) ? commandLoadOf(plan) : undefined;
  if (recorded === undefined || recorded === flags['command']) return;
  const { option } = await localConfig({}, flags);
  if (recorded !== commandLoadOf({ options: option }))
    throw refusal('starts the command', 'command', recorded);
}

const localConfig = (settings: ParsedFlags, flags: ParsedFlags): Promise<CompleteConfig> =>
  resolveConfig({
    flags: typedSettings(settings),
    environment: process.env,
    path: flags['config'] as string | undefined,
    folder: process.cwd(),
  });

/** A recorded test command is still printed, but not started. */
function withoutTrust(plan: Plan): Plan {
  const { explore } = plan;
  if (explore?.traffic?.command === undefined) return plan;
  return { ...plan, explore: { ...explore, traffic: { ...explore.traffic, isUntrusted: true } } };
}

/** A configured scenario needs no flag, because the configuration is checked. */
function withScenario(plan: Plan, file: string | undefined): Plan {
  if (file !== undefined && sweepScenario in plan.options)
    return { ...plan, options: { ...plan.options, [sweepScenario]: file } };
  const recorded = scenarioFileOf(plan);
  if (recorded !== undefined) throw refusal('loads the module', 'scenario', recorded);
  return plan;
}

/** For a run of `dsp maelstrom`: replaces the recorded node program with that of `--bin`. */
function withProgram(plan: Plan, bin: string | undefined): Plan {
  if (plan.system !== 'maelstrom' || (bin === undefined && plan.options['bin'] === undefined))
    return plan;
  if (bin === undefined) throw refusal('starts the program', 'bin', plan.options['bin']!);
  const recorded = plan.options['bin'];
  if (recorded !== undefined && recorded.replace(/^\.\//, '') !== bin.replace(/^\.\//, ''))
    printMessage(`note: the run was recorded with --bin ${quoted(recorded)}, not ${quoted(bin)}`);
  return { ...plan, options: { ...plan.options, bin } };
}

/**
 * Checks the configuration file that the plan names. It is allowed if `--config` replaces it, if
 * the plan needs nothing from it, or if it is the one in the working folder.
 */
function withConfig(plan: Plan, config: string | undefined): Plan {
  if (config !== undefined) return { ...plan, given: { settings: [], ...plan.given, config } };
  const named = plan.given?.config;
  const folder = process.cwd();
  if (named === undefined || isBuiltIn(plan)) return plan;
  if (resolve(folder, named) === findConfig(undefined, folder)) return plan;
  throw refusal('loads the module', 'config', named);
}

const refusal = (action: string, flag: string, value: string): DspError =>
  usageError(
    `the recorded plan ${action} ${value}: dsp does so only if you name it yourself`,
    `if you trust it: --${flag} ${quoted(value)}`,
  );
