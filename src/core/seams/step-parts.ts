/**
 * The parts from which a sweep composes steps: a situation, a fault and an ending (ADR 53). A part
 * knows no product and no other part, and has the calls of a scenario.
 */
import type { ScenarioContext } from './scenario.ts';

/** What every part declares. */
export interface StepPartFields {
  /** Lowercase letters, digits, dots and dashes. A step is named `SITUATION+FAULT+ENDING`. */
  readonly name: string;
  /** One sentence, for the reference and `dsp explain`. */
  readonly description: string;
  readonly needs?: {
    /** The nemeses that it uses. `kill:all` names a target; the default is the victim. */
    readonly faults?: readonly string[];
    /** Declared events. A role that lacks one gets no step with this part. */
    readonly events?: readonly string[];
    /** The nodes' `status` must name a leader. */
    readonly leader?: boolean;
  };
  /** How often its steps are played, if they depend on a race [1]. */
  readonly rounds?: number;
}

/** The nodes that a situation has singled out. */
export interface Cast {
  /** The node that is in the situation. */
  readonly victim: string;
  /** The peers that could repair it, the most up to date first. */
  readonly peers: readonly string[];
  /** What shows that the situation arose, for the report. */
  readonly evidence?: string;
}

/** What `defineSituation` takes. */
export interface SituationDefinition extends StepPartFields {
  /** Users who skip faults at this kind of node also skip its steps [follower]. */
  readonly victim?: 'leader' | 'follower';
  /** Puts a node into a rare state, and waits for the proof. Its faults may stay active. */
  reach(context: ScenarioContext): Promise<Cast>;
}

/** What `defineFault` takes. */
export interface FaultDefinition extends StepPartFields {
  /** Hits the victim, and leaves healing to the ending. */
  inject(context: ScenarioContext, cast: Cast): Promise<void>;
}

/** What `defineEnding` takes. */
export interface EndingDefinition extends StepPartFields {
  /** Heals so that no peer can hide the victim's damage. dsp then heals the rest, and audits. */
  finish(context: ScenarioContext, cast: Cast): Promise<void>;
}

export type Situation = SituationDefinition & { readonly kind: 'situation' };
export type Fault = FaultDefinition & { readonly kind: 'fault' };
export type Ending = EndingDefinition & { readonly kind: 'ending' };

/** An item of the configuration's `stepParts`. */
export type StepPart = Situation | Fault | Ending;
