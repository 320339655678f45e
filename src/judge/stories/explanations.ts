/** The explanations that need the files of a run. They are loaded together, and only for runs. */
export { withWireNotes } from './actions/wire/notes.ts';
export { withStories } from './stories.ts';
export { withTrialPictures } from './trial-picture.ts';
