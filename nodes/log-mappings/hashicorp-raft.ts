/**
 * The log of hashicorp/raft, 1.0 to 1.7 (`raft.go`, `api.go`). Up to 1.1.1 values are part of the
 * sentence. Later versions pass them to hclog, which prints `name=value` or JSON members.
 *
 * A term is on disk before the node uses it, but "entering candidate state" names the next term,
 * which the node enters only if it wins the pre-vote and does not crash. A voter logs no vote. The
 * candidate logs those that it receives, at the library's default level, debug.
 */
import type { LoggedLine, LogMapping, MappingOutput } from '../../src/core/seams/events.ts';
import { LoggedLeadership, type LineRule, ruleReader, severalGroupsError } from './line-rules.ts';

export const hashicorpRaft: LogMapping = {
  description: 'hashicorp/raft',
  patterns: ['leader-and-followers', 'generation-clock'],
  signature: /Node at \S+ \[Follower\]|entering follower state.{0,200}"follower":/,
  begin(output) {
    const members = new MemberCount();
    return ruleReader(/entering|election won|vot[ei]|initial conf/i, [
      ...memberRules(output, members),
      ...electionRules(output, members),
    ]);
  },
};

/**
 * Notices a second member in the process. `GetConfiguration` logs the same configuration as
 * `NewRaft`, but starts no member, so a repeat alone shows none.
 */
class MemberCount {
  #servers: string | undefined;
  #isRepeated = false;
  #state: string | undefined;

  /** Returns whether it is the first. */
  noteConfiguration(servers: string): boolean {
    if (this.#state !== undefined || servers !== (this.#servers ?? servers))
      throw severalGroupsError();
    this.#isRepeated = this.#servers !== undefined;
    this.#servers = servers;
    return !this.#isRepeated;
  }

  /** One member does not become a follower twice in a row. */
  noteState(state: 'follower' | 'candidate'): void {
    if (this.#isRepeated && state === 'follower' && this.#state === state)
      throw severalGroupsError();
    this.#state = state;
  }
}

/** Votes name a server's id, which the application chooses. */
function memberRules(output: MappingOutput, members: MemberCount): LineRule[] {
  return [
    [
      /\binitial configuration\b/i,
      (_, line) => {
        if (numberIn(line, 'index') === undefined) return;
        const servers = [...line.text.matchAll(/ ID:(\S+) Address:([^\s}]+)/g)];
        if (!members.noteConfiguration(servers.join())) return;
        for (const [, id, address] of servers) output.identify(id!, address);
      },
    ],
    [
      /\b(?:pre-)?voting for self\b/,
      (_, line) => {
        const id = valueIn(line, 'id');
        if (id !== undefined) output.identify(id);
      },
    ],
    [
      /\basking for (?:pre-)?vote\b/,
      (_, line) => {
        const id = valueIn(line, 'from');
        const address = valueIn(line, 'address');
        if (id !== undefined && address !== undefined) output.identify(id, address);
      },
    ],
  ];
}

function electionRules(output: MappingOutput, members: MemberCount): LineRule[] {
  const leadership = new LoggedLeadership(output);
  let candidacy: number | undefined;
  return [
    [
      /\bentering candidate state\b/i,
      (_, line) => {
        members.noteState('candidate');
        const term = numberIn(line, 'term');
        // A node that is cut off repeats its pre-vote for the same term.
        if (term !== undefined && term !== candidacy)
          output.emit('generation-entered', { generation: term - 1 });
        candidacy = term;
      },
    ],
    [
      /(?<![\w-])vote granted\b/i,
      (_, line) => {
        const from = valueIn(line, 'from');
        if (from !== undefined && candidacy !== undefined && numberIn(line, 'term') === candidacy)
          output.emit('vote-received', { generation: candidacy, from });
      },
    ],
    [
      /\belection won\b/i,
      (_, line) => {
        // Older versions do not repeat the term. Without a tally it is the application's own line.
        const term = numberIn(line, 'term') ?? candidacy;
        if (term === undefined || !/\btally\b/i.test(line.text)) return;
        output.emit('generation-entered', { generation: term });
        leadership.begin(term);
      },
    ],
    [
      /\bentering follower state\b/i,
      () => {
        members.noteState('follower');
        leadership.end('became a follower');
      },
    ],
  ];
}

/** Reads a JSON member, `name=value` or `name="a value"`, or else the word after `name`. */
function valueIn({ text, json }: LoggedLine, name: string): string | undefined {
  const member = json?.[name];
  if (typeof member === 'string' || typeof member === 'number') return String(member);
  const pair = new RegExp(String.raw`[\s(]${name}=(?:\\?"([^"\\]+)|([^\s"\\)]+))`).exec(text);
  return pair?.[1] ?? pair?.[2] ?? new RegExp(String.raw` ${name} ([^\s"\\]+)`).exec(text)?.[1];
}

function numberIn(line: LoggedLine, name: string): number | undefined {
  const digits = /^(\d+)\.?$/.exec(valueIn(line, name) ?? '')?.[1];
  return digits === undefined ? undefined : Number(digits);
}
