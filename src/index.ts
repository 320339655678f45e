/// <reference lib="esnext.disposable" preserve="true" />
/**
 * The public API: what a `dsp.config.ts`, a shrunk run's test and a check of one's own history
 * import, and the types of the files that a run leaves.
 */
import { refuseOldNode } from './core/host/node-version.ts';

refuseOldNode();

export { checkHistory } from '../checkers/check-history.ts';
export type { RecordedEntry } from '../checkers/check-history.ts';
export { linearizable } from '../checkers/linearizability/checker.ts';
export type { LinearizableOptions } from '../checkers/linearizability/checker.ts';
export { illegal } from '../checkers/linearizability/model.ts';
export type { Effect } from '../checkers/linearizability/model.ts';
export type { OwnModel as Model } from '../checkers/linearizability/own-model.ts';
export { makeChecker } from '../checkers/registry.ts';
export { clientProgram } from './run/client-programs/client-program.ts';
export type { ClientCommand, ProgramSession } from './run/client-programs/client-program.ts';
export { grpcClient } from './run/store-clients/grpc-client.ts';
export type { GrpcSend } from './run/store-clients/grpc-client.ts';
export { httpClient } from './run/store-clients/http-client.ts';
export type { HttpSend } from './run/store-clients/http-client.ts';
export type { StoreCalls } from './run/store-clients/store-session.ts';
export { localCluster } from './compose/procfile/local-cluster.ts';
export type { LocalClusterOptions, LocalMember } from './compose/procfile/local-cluster.ts';
export type { LocalOptions } from './compose/procfile/local-files.ts';
export { localJob } from './compose/procfile/local-job.ts';
export type { LocalJob } from './compose/procfile/local-job.ts';
export { configJsonSchema, defineConfig } from './config/definitions/define-config.ts';
export type { Config } from './config/definitions/define-config.ts';
export { defineNemesis } from './config/definitions/define-nemesis.ts';
export type {
  FaultContext,
  FaultStepContext,
  NemesisDefinition,
  OneShotDefinition,
} from './config/definitions/define-nemesis.ts';
export type {
  MemberDefinition,
  RoleDefinition,
  TargetNode,
} from './config/definitions/define-role.ts';
export type { EffectIntent, EffectIntents } from './core/model/intent.ts';
export type { TrafficComparison, TrafficDefinition } from './config/definitions/define-traffic.ts';
export type { RolesDefinition } from './config/definitions/define-system.ts';
export { defineSystem } from './config/definitions/define-system.ts';
export type { MemberChangeContext, MembershipDefinition } from './core/seams/membership.ts';
export type { SystemDefinition, VariedSetting } from './config/definitions/define-system.ts';
export type {
  StatusContext,
  Environment,
  ReportedState,
  ReportedStatus,
  Probe,
} from './config/definitions/define-server.ts';
export { mail } from './services/databases/mail.ts';
export type { MailOptions } from './services/databases/mail.ts';
export type { MailMessage } from './services/databases/mail-messages.ts';
export { mysql } from './services/databases/mysql.ts';
export type { MysqlOptions } from './services/databases/mysql.ts';
export { postgres } from './services/databases/postgres.ts';
export type { PostgresOptions } from './services/databases/postgres.ts';
export { redis } from './services/databases/redis.ts';
export type { RedisOptions } from './services/databases/redis.ts';
export { memberLookup } from './network/links/member-lookup.ts';
export { defineWorkload } from './config/definitions/define-workload.ts';
export type {
  WorkloadOperation,
  Performed,
  WorkloadDefinition,
} from './config/definitions/define-workload.ts';
export type {
  ActionContext,
  ActionsDefinition,
  CheckContext,
  KeyContext,
  LoginContext,
  ServiceContext,
  ServiceInvariant,
} from './services/actions/define-actions.ts';
export { HttpError } from './services/actions/exchange.ts';
export type { Http, HttpOptions, HttpResponse } from './services/actions/define-http.ts';
export type { Sql } from './services/actions/sql.ts';
export type { PerformedAction } from './core/history/performed-actions.ts';
export { SessionError } from './core/model/error-registry.ts';
export type { SessionErrorCode } from './core/model/error-registry.ts';
export type { Entry, History, HistoryHeader } from './core/history/entry.ts';
export type { Operation } from './core/history/operation.ts';
export type { Random } from './core/random.ts';
export type {
  EventFields,
  EventMatcher,
  EventSources,
  JsonLogEvent,
  LoggedWhen,
  SystemEvent,
} from './core/model/system-events.ts';
export type { EventRule } from './core/model/event-rules.ts';
export type { Plan } from './core/model/plan.ts';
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
  CommandContext,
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
export type { CheckResult, Finding, Verdict } from './core/findings/verdict.ts';
export type { VerdictFile } from './store/verdict-file.ts';
export { readHistoryFile } from './store/formats/read-history.ts';
export type { FormatChoice, ReadOptions } from './store/formats/read-history.ts';
export type { ReadHistory } from './store/formats/history-builder.ts';
export * as generators from './generators.ts';
export { runTest } from './campaign/testing/run-test.ts';
export { runScenario } from './campaign/testing/run-scenario.ts';
export type { RunScenarioOptions, RunTestOptions, TestRun } from './campaign/testing/test-run.ts';
export { defineScenario } from './config/definitions/define-scenario.ts';
export type {
  ScenarioCluster,
  ScenarioContext,
  ScenarioDefinition,
  ScenarioLoad,
  ScenarioWaits,
} from './core/seams/scenario.ts';
export {
  defineEnding,
  defineFault,
  defineSituation,
} from './config/definitions/define-step-part.ts';
export type {
  Cast,
  EndingDefinition,
  FaultDefinition,
  SituationDefinition,
  StepPart,
} from './core/seams/step-parts.ts';
export { replayPlan } from './campaign/regression/replay-plan.ts';
export type { ReplayOptions } from './campaign/regression/replay-options.ts';
export type { PlayedPlan } from './campaign/regression/replay-plan.ts';

export type { Promises } from './core/model/promises.ts';
