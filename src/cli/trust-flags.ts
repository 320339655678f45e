/** The flags with which a user confirms the programs, images and modules in a recorded plan. */
import { Flags } from '@oclif/core';
import { settingFlags } from './setting-flags.ts';

const trustedSettings = new Set(['toxiproxy', 'image']);

/** See `trusted-plan.ts`. */
export const trustFlags = {
  ...Object.fromEntries(Object.entries(settingFlags).filter(([name]) => trustedSettings.has(name))),
  bin: Flags.string({
    helpValue: './node',
    summary: "the node's program, for a run of dsp maelstrom",
  }),
  scenario: Flags.string({
    helpValue: 'scenario.ts',
    summary: "the scenario's file, for a run of dsp test --scenario FILE",
  }),
  command: Flags.string({
    helpValue: './stress.sh',
    summary: 'the command line, for a run of dsp sweep -- COMMAND',
  }),
  config: Flags.string({
    helpValue: 'dsp.config.ts',
    summary:
      "the configuration file that defines the run's system [the one in the working folder, if any]",
  }),
};
