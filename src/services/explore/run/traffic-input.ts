/**
 * Supplies an exploration with recorded traffic: from a HAR file, from a test command as it runs,
 * or from the plan of a regression test. Whatever hosts a recording names, requests go only to the
 * nodes of this run.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DspError } from '../../../core/errors.ts';
import type { NodeId } from '../../../core/model/ids.ts';
import type { TrafficScript } from '../../../core/model/traffic.ts';
import { Unexplorable } from '../seams.ts';
import type { EarlyEnd, RecordedStep, TrafficInput, TrafficVisitor } from '../traffic/input.ts';
import { reapedFolder } from '../../../runtimes/leftovers/snapshot-folder.ts';
import { runFiles } from '../../../store/run-folder.ts';
import { type HarFile, openHar } from '../../traffic/har/read-har.ts';
import { isReadMethod } from '../../traffic/kept-headers.ts';
import { headerOf, type TrafficRequest } from '../../traffic/messages.ts';
import { openRecorder, type TrafficRecorder } from '../../traffic/recorder.ts';
import { responseShapeOf } from '../../traffic/response-shape.ts';
import { valuesInResponse } from '../../traffic/response-values.ts';
import { ScriptJournal } from '../../traffic/script-journal.ts';
import { requestWithSecrets, secretVariablesOf } from '../../traffic/script.ts';
import { sendRequest } from '../../traffic/send.ts';
import { describeSkipped, type Skipped, skipReasons } from '../../traffic/skipping.ts';
import type { ActiveRun } from '../../../run/phases/active-run.ts';
import { usesDatabases } from '../../../run/phases/unused-databases.ts';
import { runTests } from './run-tests.ts';
import { recordedServiceOf } from './test-environment.ts';
import { openTestsLog } from './tests-log.ts';
import { type ChosenTraffic, chooseTraffic } from './traffic-choice.ts';

/** Leaving these out hides nothing that a request could do. */
const harmlessSkips = new Set<string>([skipReasons.asset, skipReasons.preflight]);
const sanitizedHint = 'the file has no cookie or Authorization, as after a sanitized export';

export class RunTraffic implements TrafficInput, Disposable {
  readonly count: number | undefined;
  readonly lacksCookies: boolean;
  readonly operations: readonly string[];
  readonly ignore: readonly string[];
  readonly journal: ScriptJournal;
  /** Set if the test command has failed after it had sent requests. */
  testFailure: DspError | undefined;
  readonly #run: ActiveRun;
  readonly #signal: AbortSignal;
  readonly #chosen: ChosenTraffic;
  readonly #har: HarFile | undefined;
  readonly #folder = reapedFolder();
  #skipped: readonly Skipped[];
  #hasCheckedDatabases = false;

  /** `signal` ends the requests and the test command. */
  static async open(run: ActiveRun, signal: AbortSignal): Promise<RunTraffic> {
    const chosen = chooseTraffic(run.plan.explore!.traffic!, run.resolved.traffic!);
    const har = chosen.kind === 'file' ? await openHar(chosen.file, chosen) : undefined;
    return new RunTraffic(run, signal, chosen, har);
  }

  private constructor(run: ActiveRun, signal: AbortSignal, chosen: ChosenTraffic, har?: HarFile) {
    const script = chosen.kind === 'script' ? chosen.script : undefined;
    this.#run = run;
    this.#signal = signal;
    this.#chosen = chosen;
    this.#har = har;
    this.#skipped = har?.skipped ?? [];
    this.count = har?.count ?? script?.steps.length;
    this.lacksCookies = har?.hasCookies === false;
    this.operations = run.plan.explore!.traffic!.operations ?? [];
    this.ignore = script?.ignore ?? [];
    this.journal = new ScriptJournal(join(this.#folder.path, 'steps.jsonl'));
  }

  skipped(): string[] {
    const skipped = this.#skipped.filter(({ why }) => !harmlessSkips.has(why));
    return skipped.length === 0 ? [] : [`of the recording, ${describeSkipped(skipped)}`];
  }

  async play(visitor: TrafficVisitor): Promise<EarlyEnd | void> {
    const chosen = this.#chosen;
    if (chosen.kind === 'command') return this.#record(chosen, visitor);
    const steps = chosen.kind === 'script' ? stepsOfScript(chosen.script) : stepsOfHar(this.#har!);
    for await (const step of steps) {
      if (!(await visitor.replay(step))) return 'out-of-time';
      await this.#requireOwnDatabases(step.request);
    }
  }

  async #record(
    { command, folder, port }: ChosenTraffic & { kind: 'command' },
    visitor: TrafficVisitor,
  ): Promise<EarlyEnd | void> {
    const { cluster, resolved } = this.#run;
    const signal = this.#signal;
    await using recorder = await openRecorder({
      ...recordedServiceOf(cluster, resolved.system),
      port,
      signal,
      record: async (forward) => {
        await visitor.observe(forward);
        // A second call only returns the entry.
        const entry = await forward();
        if (entry !== undefined) await this.#requireOwnDatabases(entry.request);
      },
    });
    using log = openTestsLog(this.#run.runFolder);
    const output = { onOutput: log.add, outputFile: runFiles.testsLog };
    const stop = AbortSignal.any([signal, visitor.outOfTime]);
    const tests = runTests(this.#run, command, {
      recorder,
      folder,
      signal: stop,
      ...output,
    });
    const earlyEnd = await tests.catch((error: unknown) =>
      this.#earlyEndOf(error, recorder, visitor),
    );
    // Their changes were read before their responses, and so belong to no request.
    const overtaken = { why: 'slow requests that others overtook', count: recorder.overtakenCount };
    this.#skipped = overtaken.count > 0 ? [...recorder.skipped, overtaken] : recorder.skipped;
    return earlyEnd;
  }

  /** Rethrows the error of a test command, unless the requests so far can be explored. */
  #earlyEndOf(error: unknown, recorder: TrafficRecorder, { outOfTime }: TrafficVisitor): EarlyEnd {
    if (this.#signal.aborted || recorder.failed.aborted || recorder.requestCount === 0) throw error;
    if (error === outOfTime.reason) return 'out-of-time';
    if (!(error instanceof DspError) || error.code !== 'usage') throw error;
    this.testFailure = error;
    return 'tests-failed';
  }

  /** Stops after the first write if the service keeps its data elsewhere, perhaps in the user's. */
  async #requireOwnDatabases({ method }: TrafficRequest): Promise<void> {
    if (this.#hasCheckedDatabases || isReadMethod(method)) return;
    this.#hasCheckedDatabases = true;
    if (!(await usesDatabases(this.#run, this.#run.interpreter)))
      throw new Unexplorable('unused-databases', 'the service uses no database that dsp started');
  }

  send(node: NodeId, request: TrafficRequest, timeoutMs: number): ReturnType<TrafficInput['send']> {
    return sendRequest(this.#run.cluster.clientAddresses![node]!, request, timeoutMs, this.#signal);
  }

  /** Writes the requests from which `dsp shrink` makes a regression test. */
  async saveRequests(): Promise<void> {
    const text = JSON.stringify(await this.journal.toFile());
    writeFileSync(join(this.#run.runFolder, runFiles.requests), `${text}\n`);
  }

  [Symbol.dispose](): void {
    this.#folder[Symbol.dispose]();
  }
}

async function* stepsOfHar(har: HarFile): AsyncGenerator<RecordedStep> {
  for await (const { request, response, lacksBody } of har.entries()) {
    const mayBeSanitized = !har.hasCookies && headerOf(request, 'authorization') === undefined;
    const hint =
      (lacksBody && 'the file lacks its body, which dsp record would keep') ||
      (har.omittedResponseCount > 0 && 'the file lacks some responses, which may have had its ids');
    yield {
      request,
      shape: responseShapeOf(request, response),
      values: valuesInResponse(request.target, response),
      hint: hint || undefined,
      loginHint: mayBeSanitized && !lacksBody ? sanitizedHint : undefined,
    };
  }
}

function* stepsOfScript({ steps, secrets }: TrafficScript): Generator<RecordedStep> {
  for (const step of steps) {
    const unset = secretVariablesOf(step, secrets).filter((variable) => !process.env[variable]);
    yield {
      request: requestWithSecrets(step, secrets, process.env),
      shape: step.response,
      values: step.gives ?? [],
      endpoint: step.endpoint,
      hint: unset.length > 0 ? `set ${unset.join(' and ')} to the recorded secret` : undefined,
    };
  }
}
