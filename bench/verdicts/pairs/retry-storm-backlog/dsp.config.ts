import { configureQuotes } from '../../programs/quotes/configure.ts';

export default configureQuotes({ planted: 'retries', ofRates: 'serves-abandoned' });
