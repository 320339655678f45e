/** The explanations that need the files of a run. They are loaded together, and only for runs. */
export { withWireNotes } from '../../services/stories/wire/notes.ts';
export { withStories } from './stories.ts';
export { withTrialPictures } from '../../services/stories/trial-picture.ts';
export { withClusterStates } from '../cluster-states.ts';
export { withTrials } from '../../../checkers/explore/monitor-findings.ts';
