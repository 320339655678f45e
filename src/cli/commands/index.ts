/** The registry of commands by name, for oclif's `explicit` discovery strategy. */
import { Command } from '@oclif/core';
import { type CommandName, summaries } from './summaries.ts';

const loaders: Record<CommandName, () => Promise<Command.Class>> = {
  sweep: async () => (await import('./sweep.ts')).Sweep,
  test: async () => (await import('./test.ts')).Test,
  explore: async () => (await import('./explore.ts')).Explore,
  record: async () => (await import('./record.ts')).RecordCommand,
  campaign: async () => (await import('./campaign.ts')).CampaignCommand,
  worker: async () => (await import('./worker.ts')).Worker,
  merge: async () => (await import('./merge.ts')).MergeCommand,
  maelstrom: async () => (await import('./maelstrom.ts')).Maelstrom,
  selftest: async () => (await import('./selftest.ts')).Selftest,
  check: async () => (await import('./check.ts')).Check,
  replay: async () => (await import('./replay.ts')).Replay,
  shrink: async () => (await import('./shrink.ts')).Shrink,
  show: async () => (await import('./show.ts')).Show,
  explain: async () => (await import('./explain.ts')).Explain,
  known: async () => (await import('./known.ts')).Known,
  open: async () => (await import('./open.ts')).Open,
  report: async () => (await import('./report.ts')).Report,
  list: async () => (await import('./list.ts')).List,
  init: async () => (await import('./init.ts')).Init,
  try: async () => (await import('./try.ts')).Try,
  doctor: async () => (await import('./doctor.ts')).Doctor,
  clean: async () => (await import('./clean.ts')).Clean,
  container: async () => (await import('./container.ts')).ContainerCommand,
  toxiproxy: async () => (await import('./toxiproxy.ts')).Toxiproxy,
};

const isOwnCommand = (name: string | undefined): boolean =>
  name !== undefined && Object.hasOwn(loaders, name);

/** Filled by `loadCommands`, before oclif reads it. */
export const commands: Record<string, Command.Class> = {};

/**
 * Loads only the commands that `argv` names. Some commands import every pattern, which takes longer
 * than most commands take to run. Shell completion loads all, and without `argv` all of dsp's own
 * are loaded.
 */
export async function loadCommands(argv?: readonly string[]): Promise<void> {
  const all = argv === undefined || argv[0] === 'autocomplete';
  // Neither the commands nor their order may depend on an earlier call.
  for (const name of Object.keys(commands)) delete commands[name];
  for (const name of Object.keys(loaders) as CommandName[]) {
    if (all || argv.includes(name)) commands[name] = await loaders[name]();
    // Only the help and the hint for an unknown command need the others. oclif would sort them by
    // locale, and loading that takes a tenth of a short command's time.
    else if (!isOwnCommand(argv[0])) commands[name] = summaryOnly(name);
  }
  if (argv !== undefined && !isOwnCommand(argv[0]))
    Object.assign(commands, (await import('./oclif-commands.ts')).oclifCommands);
}

function summaryOnly(name: CommandName): Command.Class {
  return class extends Command {
    static override summary = summaries[name];
    // oxlint-disable-next-line require-await
    override async run(): Promise<never> {
      throw new Error(`the command ${name} was not loaded`);
    }
  };
}
