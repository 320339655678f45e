/** The part of a plan that names recorded traffic, and the requests that a plan can hold itself. */

export const trafficWorkloadName = 'traffic';

/** See `TrafficDefinition`. */
export interface TrafficSettings {
  readonly file?: string;
  readonly command?: readonly string[];
  readonly port?: number;
  readonly origin?: string;
  readonly openapi?: string;
}

/** The settings from flags, which override those of the configuration. */
export interface PlannedTraffic extends TrafficSettings {
  /** The writing operations of the project's OpenAPI file, such as `PUT /orders/{id}`. */
  readonly operations?: readonly string[];
  /** Replaces the recording in a regression test. */
  readonly script?: TrafficScript;
  /** The command comes from a run's folder, which is only data, so it must not be started. */
  readonly isUntrusted?: true;
}

/** What a response must look like in order to count as the recorded one. */
export interface ResponseShape {
  readonly status: number;
  /** The path of a redirect, without its ids. */
  readonly location?: string;
  /** How a body with a successful status reports a problem, such as `with errors`. */
  readonly problem?: string;
}

/** A value in a response that later requests may contain. */
export interface ResponseValue {
  /** Where it is, in a form that is the same when the request is sent again. */
  readonly at: string;
  readonly value: string;
  /** What an id is the id of, such as `order`. */
  readonly noun: string;
}

export interface ScriptStep {
  readonly endpoint: string;
  readonly method: string;
  readonly target: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body?: string;
  readonly isBase64?: true;
  readonly response: ResponseShape;
  /** The values of its response that later steps contain. */
  readonly gives?: readonly ResponseValue[];
}

/** Requests without their secrets. */
export interface TrafficScript {
  readonly steps: readonly ScriptStep[];
  /** By the name of an environment variable, the value that stands for that secret in the steps. */
  readonly secrets: Readonly<Record<string, string>>;
  /** The tables and columns that the whole recording has shown to be incidental. */
  readonly ignore: readonly string[];
}

/** A run's `requests.json`. Steps are named by their positions. */
export interface RequestsFile extends TrafficScript {
  /** By step, the earlier steps that it seems to need. */
  readonly needs: readonly (readonly number[])[];
  /** By subject, the steps that its requests come from. */
  readonly subjects: Readonly<Record<string, readonly number[]>>;
}
