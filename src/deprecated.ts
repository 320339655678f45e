/**
 * Types that the public API has under other names, for programs that were written with these. Each
 * says what to use in its place.
 */
import type { KnownCalls } from '../workloads/registry.ts';
import type { SessionFields } from './core/seams/system.ts';
import type { ReportedStatus, StatusContext } from './config/definitions/define-server.ts';
import type { WorkloadOperation } from './config/definitions/define-workload.ts';

/** @deprecated Sessions may have the calls of every workload; `defineSystem` knows them by name. */
export type SessionCalls = Pick<KnownCalls, 'get' | 'put' | 'compare-and-set'>;

/** @deprecated A definition's `offers` may name the calls of every workload. */
export type SessionCall = keyof SessionCalls;

/** @deprecated `defineSystem` infers the type of its sessions from `connect`. */
export type OwnSession = Partial<SessionCalls> & SessionFields;

/** @deprecated Use `StatusContext`. */
export type Asked<Option extends string = string> = StatusContext<Option>;

/** @deprecated Use `ReportedStatus`. */
export type OwnStatus = ReportedStatus;

/** @deprecated Use `WorkloadOperation`. */
export type OwnOperation = WorkloadOperation;
