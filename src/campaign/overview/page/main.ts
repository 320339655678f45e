/** The page of all runs: reads the inlined data and assembles its parts. */
import { el, fill } from '../../../report/page/dom.ts';
import { formatCount, countWithNoun } from '../../../report/page/format.ts';
import type { ListedRun, Overview } from '../model.ts';
import { campaignList } from './campaigns.ts';
import { openComparison } from './comparison.ts';
import { runFilters } from './filters.ts';
import { groupTable, runTable } from './runs.ts';
import './style.css';

const overview = JSON.parse(document.querySelector('#data')!.textContent) as Overview;
const runs = overview.runs.toReversed();
const campaigns = overview.campaigns.toReversed();
const comparison = openComparison();
const status = el('p', { id: 'count', role: 'status' });
const lists = el('div');

const section = (id: string, title: string, content?: HTMLElement): HTMLElement | undefined =>
  content && el('section', { id }, el('h2', {}, title), content);

function show(found: readonly ListedRun[]): void {
  const hint = runs.length > 1 ? ' Select two to compare them.' : '';
  fill(status, `${formatCount(found.length)} of ${countWithNoun(runs.length, 'run')}.${hint}`);
  fill(
    lists,
    section('groups', 'Failures', groupTable(found)),
    section('runs', 'Runs', runTable(found, comparison)),
  );
}

const toCampaigns = el(
  'a',
  { href: '#campaigns' },
  `${countWithNoun(campaigns.length, 'campaign')} ↓`,
);
document.body.prepend(
  el(
    'main',
    {},
    el('header', {}, el('h1', {}, 'All runs'), campaigns.length > 0 ? toCampaigns : undefined),
    runFilters(runs, show),
    status,
    lists,
    section('campaigns', 'Campaigns', campaignList(campaigns)),
  ),
  comparison.dialog,
);
