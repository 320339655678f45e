/** The inputs shared by all phases of a run. */
import type { CalmBounds } from '../../core/model/calm.ts';
import type { Entry } from '../../core/history/entry.ts';
import type { Plan } from '../../core/model/plan.ts';
import type { ExplorationWatch } from '../../core/seams/exploration-watch.ts';
import type { Cluster } from '../../core/seams/runtime.ts';
import type { StartGuard } from '../../core/seams/start-guard.ts';
import type { CheckerSpec } from '../../core/seams/checker.ts';
import type { LineCounts } from '../../store/node-logs.ts';
import type { RunningProgram } from '../clients/client-program.ts';
import type { TraceRecorder } from '../events/recorder.ts';
import type { RuleWatch } from '../events/rule-watch.ts';
import type { Deadline } from '../modes/deadline.ts';
import type { EventWatch } from './event-watch.ts';
import type { HostWatch } from './host-lateness.ts';
import type { Interpreter } from '../interpreter/interpreter.ts';
import type { PortSearch } from './listening-roles.ts';
import type { LoadWatch } from './load-watch.ts';
import type { NeverSettled } from './never-settled.ts';
import type { ResolvedPlan } from '../plan/resolved-plan.ts';
import type { WireRecording } from '../recording/record-wire.ts';
import type { StatusWatch } from '../status-events/status-watch.ts';
import type { UserCode } from '../clients/user-system.ts';
import type { Job } from '../shards/job.ts';

export interface RunContext {
  readonly plan: Plan;
  readonly resolved: ResolvedPlan;
  readonly cluster: Cluster;
  readonly runFolder: string;
  /** The bounds that the system declares for times without a fault. */
  readonly calm: CalmBounds;
  /** The checks that will judge the run. */
  readonly checks: readonly CheckerSpec[];
  /** The nodes' last statuses in the set-up, if they had not settled within the bound. */
  readonly neverSettled?: NeverSettled | undefined;
  /** The clock's time at the run's origin. */
  readonly originNs: number;
  /** The history that the run continues, past its set-up. */
  readonly earlier?: readonly Entry[];
  /** Appends an entry to the history. */
  readonly record: (entry: Entry) => void;
  /** Writes a line to the terminal and to the run's log. */
  readonly warn?: ((line: string) => void) | undefined;
  /** Ends the load; only healing follows. */
  readonly signal: AbortSignal;
  /** Ends everything immediately. */
  readonly stopNow: AbortSignal;
  /** Ends the run with this error, as the loss of its cluster does. */
  readonly fail: (error: unknown) => void;
  /** Whether nodes and time are simulated. */
  readonly isVirtual: boolean;
  /** Errors from the user's code; absent if the system and the workload are built in. */
  readonly userCode?: UserCode | undefined;
  /** Measures whether the host is overloaded; absent in a simulation. */
  readonly host?: HostWatch | undefined;
  /** The length of the nodes' logs when they were ready; absent for simulated nodes. */
  readonly logLines?: LineCounts | undefined;
  /** Present if the system declares events that a run should reach. */
  readonly events?: EventWatch | undefined;
  /** Present if the system's servers follow patterns. */
  readonly recorder?: TraceRecorder | undefined;
  /** Present if a rule judges the events of some node. */
  readonly ruleWatch?: RuleWatch | undefined;
  /** Present if their `status` is a source of events. */
  readonly statuses?: StatusWatch | undefined;
  /** Watches for violations while the load lasts. */
  readonly loadWatch?: LoadWatch | undefined;
  /** Aborts to let a sweep begin no further step. That is not an interruption. */
  readonly endSteps?: AbortSignal | undefined;
  /** Present if a sweep shares its steps with other clusters. */
  readonly job?: Job | undefined;
  /** Receives the progress of an exploration, and its redacted findings. */
  readonly explorationWatch?: ExplorationWatch | undefined;
  /** The same object in all real clusters of one run, under which they find what they share. */
  readonly memoryKey?: object | undefined;
  /** Present if the mode limits the whole run. `runPlan` starts it, and `signal` includes it. */
  readonly deadline?: Deadline | undefined;
  /** Present in an exploration: checks that a database is the run's own. */
  readonly guard?: StartGuard | undefined;
  /** Present if the links of real nodes are read. */
  readonly wire?: WireRecording | undefined;
  /** Serves the sessions, where `connect` is a program. */
  readonly program?: RunningProgram | undefined;
  /** Present if the run looks for ports that have no links. */
  readonly portSearch?: PortSearch | undefined;
  /** Receives the interpreter as soon as it exists, to read its progress. */
  readonly onStart: (interpreter: Interpreter) => void;
}
