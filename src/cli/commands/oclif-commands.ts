/**
 * The commands of oclif's plugins for help and completion. oclif would look for a plugin among the
 * installed packages, but the build bundles them (ADR 1), so dsp registers their commands itself.
 */
import type { Command } from '@oclif/core';
import { commands as help } from '@oclif/plugin-help';
// This plugin's package exports none of its commands.
import Create from '../../../node_modules/@oclif/plugin-autocomplete/lib/commands/autocomplete/create.js';
import Autocomplete from '../../../node_modules/@oclif/plugin-autocomplete/lib/commands/autocomplete/index.js';
import Script from '../../../node_modules/@oclif/plugin-autocomplete/lib/commands/autocomplete/script.js';

export const oclifCommands: Readonly<Record<string, Command.Class>> = {
  ...help,
  autocomplete: Autocomplete,
  'autocomplete:create': Create,
  'autocomplete:script': Script,
};
