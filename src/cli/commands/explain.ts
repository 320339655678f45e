/** `dsp explain`: describes a name that a run prints. */
import { Args, Flags } from '@oclif/core';
import { exitStatus } from '../../core/errors.ts';
import { DspCommand } from '../command.ts';
import { listColumns, print, printJson } from '../output.ts';
import { summaries } from './summaries.ts';

/** Prose is hard to read in longer lines. */
const columnsMax = 100;

export class Explain extends DspCommand {
  static override summary = summaries.explain;
  static override description =
    'Prints what the name means, what to do about it, and its page in the manual. ' +
    'It loads no configuration, so it does not know the names of your custom faults, rules and checkers.';
  static override examples = [
    'dsp explain kill:leader',
    'dsp explain lost-reply:api:db',
    'dsp explain lost-write',
    'dsp explain durability',
    'dsp explain one-leader-per-generation',
    'dsp explain findings',
  ];
  // A name may have several words, as in `lost write`.
  static override strict = false;
  static override usage = 'explain [NAME] [FLAGS]';
  static override args = {
    name: Args.string({
      description: 'a name as a run prints it, or a kind of name, such as steps [list the kinds]',
      ignoreStdin: true,
    }),
  };
  static override flags = { json: Flags.boolean({ summary: 'print JSON' }) };

  override async run(): Promise<number> {
    const { argv, flags } = await this.parse(Explain);
    const name = argv.join(' ').trim();
    const { explanationsOf, topics, unknownName } = await import('../../explain/explain.ts');
    const { explanationLines, overviewLines, topicLines } = await import('../explanation-lines.ts');
    const columns = Math.min(listColumns(), columnsMax);
    const topic = topics.find(({ title }) => title === name);
    const explanations = explanationsOf(name);
    if (name !== '' && topic === undefined && explanations.length === 0) throw unknownName(name);
    const listed = topic ? [topic] : topics;
    const names = Object.fromEntries(listed.map((each) => [each.title, each.names]));
    if (flags.json) printJson(name === '' || topic ? names : explanations);
    else if (name === '') print(overviewLines(topics, columns));
    // `patterns` is a kind of name, and a checker too.
    else
      print([
        ...explanationLines(explanations, columns),
        ...(topic ? topicLines(topic, columns) : []),
      ]);
    return exitStatus.valid;
  }
}
