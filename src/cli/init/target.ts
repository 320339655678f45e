/** Scores the services of a Compose file by how likely each is the one that clients should use. */
import { join } from 'node:path';
import type { Service } from '../../compose/project/service.ts';
import { dependenciesIn } from './package-json.ts';
import { readProjectFile } from './project-files.ts';

/** The facts about a service that its score depends on. */
export interface TargetSignals {
  readonly service: Service;
  /** The absolute path of its code, if that is in the project. */
  readonly source: string | undefined;
  readonly port: number | undefined;
  readonly nodes: number;
  readonly hasProjectName: boolean;
  readonly usesDatabase: boolean;
}

/**
 * The score of an application that is in the folder but not in the Compose file. An unknown image
 * with a port may be that same application, so the two scores are within `ambiguityMargin`.
 */
export const uncomposedScore = 8;

/** Scores that differ by at most this leave the choice to the user. */
export const ambiguityMargin = 2;

/**
 * Adds points for the signs of an HTTP API, and subtracts some for workers, tests and front ends.
 */
export function scoreOf(signals: TargetSignals): number {
  const { service, source, port, nodes } = signals;
  const points: readonly (readonly [boolean, number])[] = [
    [port !== undefined && mayBeHttp(port), 6],
    [signals.usesDatabase, 3],
    [source !== undefined, 3],
    [signals.hasProjectName, 3],
    [isNamed(service, 'api|back-?end|gateway'), 3],
    [isNamed(service, 'app|web|server'), 1],
    [nodes > 1, 1],
    [isNamed(service, 'workers?|cron|scheduler|beat|celery|sidekiq|flower|consumer|queue'), -7],
    [isNamed(service, 'tests?|e2e|mocks?|docs|storybook|studio'), -7],
    [isFrontEnd(signals), -7],
  ];
  return points.reduce((sum, [applies, value]) => sum + (applies ? value : 0), 0);
}

/** Whether a part of the service's name, without a trailing number, matches the pattern `words`. */
const isNamed = ({ name }: Service, words: string): boolean =>
  new RegExp(`(^|[-_.])(${words})\\d*($|[-_.])`, 'i').test(name);

/**
 * Whether the service only serves a user interface, by its name or packages. One with a database
 * does not count: it renders on the server and has the API too.
 */
function isFrontEnd({ service, source, usesDatabase }: TargetSignals): boolean {
  if (usesDatabase) return false;
  const packages = dependenciesIn((source && readProjectFile(join(source, 'package.json'))) ?? '');
  const has = (pattern: RegExp): boolean => packages.some((name) => pattern.test(name));
  return (
    isNamed(service, 'front-?end|front|client|ui|spa') ||
    (has(/^(react-dom|vue|svelte|@angular\/core)$/) && !has(/^(express|fastify|koa|hono|@nestjs)/))
  );
}

/** SSH, mail, DNS, LDAP, MQTT, debuggers and gRPC. */
const otherProtocols = new Set([
  22, 25, 53, 110, 143, 389, 465, 587, 636, 993, 995, 1025, 1883, 2222, 2345, 2525, 5005, 5678,
  5858, 9229, 50_051,
]);

export const mayBeHttp = (port: number): boolean => !otherProtocols.has(port);

export const isWebPort = (port: number): boolean => [80, 3000, 5000, 8000, 8080].includes(port);

/** 443, 8443 and so on are TLS. */
export const mayBePlainHttp = (port: number): boolean => mayBeHttp(port) && port % 1000 !== 443;

/** The first port that may serve plain HTTP, or else the first port. */
export const httpPortOf = (ports: readonly number[]): number | undefined =>
  ports.find(mayBePlainHttp) ?? ports[0];
