import { configureQuotes } from './configure.ts';

export default configureQuotes({ planted: 'serves-abandoned' });
