/** The runs of a search that have tested nothing. Each reason is one note, and no finding. */
import { ignoredText, type SettingReadBack } from '../../core/model/read-back.ts';
import { messageTitle } from '../../core/text/log-message.ts';
import { shortened } from '../../core/text/visible-text.ts';
import { type Choice, choiceText, type Draw, nameOfChoice } from './choice.ts';

const problemsMax = 12;
const lengthMax = 300;
/** A choice that has been in this many failed starts, and in no other run, is left out. */
const failedStartsMax = 3;

const mayPreventStart = ({ kind }: Choice): boolean => !['fault', 'shape', 'step'].includes(kind);

interface FailedStart {
  readonly suspects: readonly Choice[];
  readonly why: string;
}

export class Problems {
  readonly #onNew: (line: string) => void;
  readonly #lines = new Map<string, string>();
  /** By the names of choices. */
  readonly #started = new Set<string>();
  readonly #refused = new Set<string>();
  /** The drawn settings that some run has had, and whether any has read them back. */
  readonly #isReadBack = new Map<string, boolean>();
  /** Those that no single choice explains yet. */
  #failedStarts: FailedStart[] = [];

  constructor(onNew: (line: string) => void) {
    this.#onNew = onNew;
  }

  isRefused(choice: Choice): boolean {
    return this.#refused.has(nameOfChoice(choice));
  }

  /** Lines with the same `kind` count as one. */
  add(line: string, kind = line): void {
    if (this.#lines.has(kind) || this.#lines.size >= problemsMax) return;
    this.#lines.set(kind, line);
    this.#onNew(line);
  }

  noteUntested(what: string, why: string, kind = messageTitle(why)): void {
    this.add(`${what} tested nothing: ${shortened(why, lengthMax)}`, kind);
  }

  noteStart(draw: Draw): void {
    for (const choice of draw) this.#started.add(nameOfChoice(choice));
    this.#explainFailedStarts();
  }

  /** Returns the draw without the settings that a server ignores, which are left out from now. */
  noteReadBack(draw: Draw, results: readonly SettingReadBack[]): Draw {
    const ignored = new Set<Choice>();
    for (const choice of draw.filter(({ kind }) => kind === 'setting')) {
      const result = results.find(({ option }) => option === choice.value);
      const isKnown = result !== undefined && result.outcome !== 'unknown';
      this.#isReadBack.set(choice.value, isKnown || this.#isReadBack.get(choice.value) === true);
      if (result?.outcome !== 'ignored') continue;
      ignored.add(choice);
      this.#refused.add(nameOfChoice(choice));
      const text = ignoredText(choice.value, shortened(result.evidence, lengthMax));
      this.add(`${text}, so it is left out`, nameOfChoice(choice));
    }
    return draw.filter((choice) => !ignored.has(choice));
  }

  /** The drawn settings that no server has shown. */
  unverifiedSettings(): string[] {
    return [...this.#isReadBack].filter(([, isKnown]) => !isKnown).map(([setting]) => setting);
  }

  noteFailedStart(draw: Draw, why: string): void {
    this.#failedStarts.push({ suspects: draw.filter(mayPreventStart), why });
    this.#explainFailedStarts();
  }

  /** Call it at the end of the search. */
  lines(): string[] {
    for (const { suspects, why } of this.#failedStarts.splice(0))
      this.noteUntested(`a run with ${suspects.map(choiceText).join(', ')}`, why, 'start');
    return [...this.#lines.values()];
  }

  #explainFailedStarts(): void {
    const unproven = ({ suspects }: FailedStart): Choice[] =>
      suspects.filter((choice) => !this.#started.has(nameOfChoice(choice)));
    const names = this.#failedStarts.flatMap(unproven).map(nameOfChoice);
    const countOf = (choice: Choice): number =>
      names.filter((name) => name === nameOfChoice(choice)).length;
    for (const failed of this.#failedStarts) {
      if (failed.suspects.some((choice) => this.isRefused(choice))) continue;
      const [likeliest, other] = unproven(failed).toSorted((a, b) => countOf(b) - countOf(a));
      if (likeliest === undefined)
        this.noteUntested('a run that did not start', failed.why, 'start');
      else if (
        other === undefined ||
        countOf(likeliest) >= Math.max(failedStartsMax, countOf(other) + 1)
      )
        this.#refuse(likeliest, failed.why);
    }
    this.#failedStarts = this.#failedStarts.filter(
      (failed) =>
        unproven(failed).length > 0 && !failed.suspects.some((choice) => this.isRefused(choice)),
    );
  }

  #refuse(choice: Choice, why: string): void {
    this.#refused.add(nameOfChoice(choice));
    const reason = shortened(why, lengthMax);
    this.add(`${choiceText(choice)} is left out, because the cluster did not start: ${reason}`);
  }
}
