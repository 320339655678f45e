/** What else the first screen says about its finding: other kinds of violations, logs, options. */
import type { Report, ReportFinding } from '../model.ts';
import { el } from './dom.ts';
import { moment } from './format.ts';

const linesMax = 3;

/** Words with which servers commonly log a change of roles, or a loss or repair of data. */
const notable =
  /promot|\belected|(switch|convert-to)-|master mode|became leader|step(ped|ping) down|rollback|compact|recover|restored|corrupt|truncat|\bremoved\b|discard|expired|panic/i;

export function asides(report: Report, leading: ReportFinding): HTMLElement | undefined {
  const lines = [...otherKinds(report, leading), ...notableLogs(leading), ...options(report)];
  return lines.length === 0 ? undefined : el('ul', { class: 'aside hint' }, ...lines);
}

function otherKinds({ findings }: Report, leading: ReportFinding): HTMLElement[] {
  return findings
    .filter((finding) => finding === findings.find(({ type }) => type === finding.type))
    .filter(({ kind, type }) => kind !== 'note' && type !== leading.type)
    .filter(({ summary }) => !leading.story.some((sentence) => sentence.includes(summary)))
    .slice(0, linesMax)
    .map((finding) =>
      el(
        'li',
        {},
        el('a', { href: `#finding-${findings.indexOf(finding) + 1}` }, 'Also found'),
        `: ${finding.summary}`,
      ),
    );
}

/** Lines that differ only in their numbers are shown once. */
function notableLogs({ logs }: ReportFinding): HTMLElement[] {
  const lines = logs.filter(({ text }) => notable.test(text));
  const distinct = new Map(lines.map((line) => [line.text.replaceAll(/\d+/g, ''), line]));
  return [...distinct.values()]
    .slice(0, linesMax)
    .toSorted((a, b) => a.timeUs - b.timeUs)
    .map(({ node, timeUs, text }) => el('li', {}, `Log of ${node} at ${moment(timeUs)}: ${text}`));
}

function options({ plan }: Report): HTMLElement[] {
  const prefix = 'options.';
  const set = plan
    .filter(({ name }) => name.startsWith(prefix))
    .map(({ name, value }) => `${name.slice(prefix.length)}=${value}`);
  return set.length === 0 ? [] : [el('li', {}, `Options: ${set.join(' · ')}`)];
}
