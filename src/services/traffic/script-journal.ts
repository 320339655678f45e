/**
 * Turns the requests that an exploration has sent into the steps of a regression test, without
 * their secrets. A token that the service issued becomes a name, which its response fills again. A
 * password becomes a made-up one, which an environment variable can replace.
 *
 * The steps go to a file as they come, because only a finding will need some of them.
 */
import { isUtf8 } from 'node:buffer';
import { hash } from 'node:crypto';
import { appendFileSync, createReadStream, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type {
  RequestsFile,
  ResponseShape,
  ResponseValue,
  ScriptStep,
} from '../../core/model/traffic.ts';
import { redactor } from '../../redaction/current.ts';
import type { Correlated } from './correlation.ts';
import type { TrafficRequest } from './messages.ts';
import { isNumericId } from './response-values.ts';
import { requestOfStep } from './script.ts';
import { redactAroundSubstitutes, SecretSubstitutes } from './secret-substitutes.ts';
import { mapSlots, slotsOf } from './slots.ts';

export interface SentStep extends Correlated<{ readonly index: number }> {
  readonly index: number;
  readonly endpoint: string;
  readonly shape: ResponseShape;
  /** The earlier steps that it seems to need. */
  readonly needs: readonly number[];
  /** A read is kept only if a kept step needs a value of its response. */
  readonly isWrite: boolean;
}

interface JournalLine extends Pick<SentStep, 'index' | 'needs' | 'isWrite'> {
  readonly step: ScriptStep;
  /** The values that it takes from earlier responses. */
  readonly takes: readonly (ResponseValue & { readonly from: number })[];
}

/** A larger request is left out of regression tests. */
const bodyBytesMax = 2 ** 18;
/** These only describe the browser. */
const decorativeHeaders = /^(?:sec-ch-.*|priority|upgrade-insecure-requests|pragma|cache-control)$/;

export class ScriptJournal {
  readonly #path: string;
  readonly #substitutes = new SecretSubstitutes();
  #subjects: ReadonlyMap<string, readonly number[]> = new Map();
  readonly #renamed = new Map<string, string>();
  #ignore: readonly string[] = [];

  /** `path` is a temporary file. */
  constructor(path: string) {
    this.#path = path;
    writeFileSync(path, '');
  }

  add({ index, endpoint, request, shape, uses, needs, isWrite }: SentStep): void {
    if (request.body.length > bodyBytesMax) return;
    const takes = new Map<string, JournalLine['takes'][number]>();
    for (const { live, source } of uses.map(({ binding }) => binding)) {
      const name = `value${source.index}x${hash('sha1', live.at).slice(0, 8)}`;
      const value = isNumericId(live.value) ? live.value : name;
      takes.set(`${live.noun} ${live.value}`, { ...live, value, from: source.index });
    }
    const cleaned = mapSlots(
      request,
      (slot) => takes.get(` ${slot.value}`)?.value ?? this.#substitutes.inSlot(slot),
    );
    const step = { endpoint, ...this.#stored(cleaned), response: shape };
    const line: JournalLine = { index, needs, isWrite, step, takes: [...takes.values()] };
    appendFileSync(this.#path, `${JSON.stringify(line)}\n`);
  }

  #stored(request: TrafficRequest): ReturnType<typeof scriptRequestOf> {
    return scriptRequestOf(this.#substitutes.inRequest(request));
  }

  rename(from: string, to: string): void {
    for (const [first, latest] of this.#renamed) if (latest === from) this.#renamed.set(first, to);
    this.#renamed.set(from, to);
  }

  setPlan(subjects: ReadonlyMap<string, readonly number[]>, ignore: readonly string[]): void {
    this.#subjects = subjects;
    this.#ignore = ignore;
  }

  /** The writes up to the last one that a subject has, and the reads that they need. */
  async toFile(): Promise<RequestsFile> {
    const last = [...this.#subjects.values()].flat().reduce((a, b) => Math.max(a, b), -1);
    const kept = await this.#linesUpTo(last);
    const positions = new Map(kept.map(({ index }, position) => [index, position]));
    const renumbered = (indexes: readonly number[]): number[] =>
      [...new Set(indexes)].flatMap((index) => positions.get(index) ?? []);
    const taken = Map.groupBy(
      kept.flatMap(({ takes }) => takes),
      ({ from }) => from,
    );
    const steps = kept.map(({ index, step }): ScriptStep => {
      // A later request may have revealed that a value of this one is secret.
      Object.assign(step, this.#stored(requestOfStep(step)));
      const values = (taken.get(index) ?? []).map(({ at, value, noun }) => ({ at, value, noun }));
      const gives = [...new Map(values.map((each) => [each.at, each])).values()];
      const endpoint = this.#renamed.get(step.endpoint) ?? step.endpoint;
      return Object.assign(step, { endpoint }, gives.length > 0 && { gives });
    });
    return {
      steps,
      secrets: this.#substitutes.byVariable,
      ignore: this.#ignore,
      needs: kept.map(({ needs }) => renumbered(needs)),
      subjects: Object.fromEntries(
        Array.from(this.#subjects, ([subject, indexes]) => [subject, renumbered(indexes)]),
      ),
    };
  }

  async #linesUpTo(last: number): Promise<JournalLine[]> {
    const outline: Pick<JournalLine, 'index' | 'needs' | 'isWrite'>[] = [];
    for await (const { index, needs, isWrite } of this.#lines())
      if (index <= last) outline.push({ index, needs, isWrite });
    const wanted = new Set<number>();
    for (const { index, needs, isWrite } of outline.toReversed())
      if (isWrite || wanted.has(index)) for (const each of [index, ...needs]) wanted.add(each);
    const lines: JournalLine[] = [];
    for await (const line of this.#lines()) if (wanted.has(line.index)) lines.push(line);
    return lines;
  }

  async *#lines(): AsyncGenerator<JournalLine> {
    for await (const line of createInterface({ input: createReadStream(this.#path) }))
      yield JSON.parse(line) as JournalLine;
  }
}

function scriptRequestOf(request: TrafficRequest): Omit<ScriptStep, 'endpoint' | 'response'> {
  const { method, target, body } = request;
  // The page that a request came from may have a token in its address.
  const headers = request.headers
    .filter(([name]) => !decorativeHeaders.test(name))
    .map(([name, value]) => [name, name === 'referer' ? withoutQuery(value) : value] as const);
  if (body.length === 0) return { method, target, headers };
  if (!isUtf8(body))
    return { method, target, headers, body: body.toString('base64'), isBase64: true };
  // In a format without known fields, such as XML, only the redactor can find secrets.
  const hasFields = slotsOf({ ...request, target: '' }).some(({ part }) => part === 'field');
  return {
    method,
    target,
    headers,
    body: hasFields ? String(body) : redactAroundSubstitutes(String(body)),
  };
}

const withoutQuery = (url: string): string => redactor().knownValues(url.replace(/[?#].*/s, ''));
