/// <reference lib="esnext.disposable" preserve="true" />
/**
 * The public API: what a `dsp.config.ts`, a shrunk run's test and a check of one's own history
 * import, and the types of the files that a run leaves.
 */
export { checkHistory } from '../checkers/check-history.ts';
export type { RecordedEntry } from '../checkers/check-history.ts';
export { linearizable } from '../checkers/linearizability/checker.ts';
export type { LinearizableOptions } from '../checkers/linearizability/checker.ts';
export { illegal } from '../checkers/linearizability/model.ts';
export type { Effect } from '../checkers/linearizability/model.ts';
export type { OwnModel as Model } from '../checkers/linearizability/own-model.ts';
export { makeChecker } from '../checkers/registry.ts';
export { clientProgram } from './clients/client-program.ts';
export type { ClientCommand, ProgramSession } from './clients/client-program.ts';
export { configJsonSchema, defineConfig } from './definitions/define-config.ts';
export type { Config } from './definitions/define-config.ts';
export { defineNemesis } from './definitions/define-nemesis.ts';
export type {
  FaultContext,
  FaultStepContext,
  NemesisDefinition,
} from './definitions/define-nemesis.ts';
export type { RoleDefinition, TargetNode } from './definitions/define-role.ts';
export type { RolesDefinition } from './definitions/define-system.ts';
export { defineSystem } from './definitions/define-system.ts';
export type { SystemDefinition } from './definitions/define-system.ts';
export type {
  StatusContext,
  Environment,
  ReportedStatus,
  Probe,
} from './definitions/define-server.ts';
export { mysql } from './definitions/stock/mysql.ts';
export type { MysqlOptions } from './definitions/stock/mysql.ts';
export { postgres } from './definitions/stock/postgres.ts';
export type { PostgresOptions } from './definitions/stock/postgres.ts';
export { redis } from './definitions/stock/redis.ts';
export type { RedisOptions } from './definitions/stock/redis.ts';
export { memberLookup } from './links/member-lookup.ts';
export { defineWorkload } from './definitions/define-workload.ts';
export type {
  WorkloadOperation,
  Performed,
  WorkloadDefinition,
} from './definitions/define-workload.ts';
export type {
  ActionContext,
  ActionsDefinition,
  CheckContext,
  ServiceInvariant,
} from './definitions/actions/define-actions.ts';
export { HttpError } from './definitions/actions/http.ts';
export type { Http, HttpOptions } from './definitions/actions/http.ts';
export type { PerformedAction } from './core/history/performed-actions.ts';
export type {
  Asked,
  OwnOperation,
  OwnSession,
  OwnStatus,
  SessionCall,
  SessionCalls,
} from './deprecated.ts';
export { SessionError } from './core/error-registry.ts';
export type { SessionErrorCode } from './core/error-registry.ts';
export type { Entry, History, HistoryHeader } from './core/history/entry.ts';
export type { Operation } from './core/history/operation.ts';
export type { Random } from './core/random.ts';
export type { Plan } from './core/plan.ts';
export type { Generator, OperationSpec } from './core/seams/generator.ts';
export type { WorkloadContext } from './core/seams/workload.ts';
export type {
  Budget,
  CheckerSpec,
  CheckInput,
  OwnChecker as Checker,
} from './core/seams/checker.ts';
export type {
  Address,
  ConnectContext,
  NodeAddress,
  NodeAddresses,
  NodeStatus,
  SetUpContext,
  Value,
} from './core/seams/system.ts';
export type { RoleNode, ServerNode } from './core/seams/role.ts';
export { fail, info } from './core/seams/client.ts';
export type { Step as TransactionStep } from '../workloads/transactions.ts';
export type { CheckResult, Finding, Verdict } from './core/verdict.ts';
export type { VerdictFile } from './store/verdict-file.ts';
export { readHistoryFile } from './formats/read-history.ts';
export type { FormatChoice, ReadOptions } from './formats/read-history.ts';
export type { ReadHistory } from './formats/history-builder.ts';
export * as generators from './generators.ts';
export { runTest } from './testing/run-test.ts';
export type { RunTestOptions, TestRun } from './testing/run-test.ts';
export { replayPlan } from './workers/replay-plan.ts';
export type { PlayedPlan } from './workers/replay-plan.ts';
