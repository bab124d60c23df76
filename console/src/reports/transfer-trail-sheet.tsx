/** The facts of one transfer, each with its source, on screen and on one A4 page (TRL-3). */
import { Link } from 'react-router';
import { shanghaiTime } from '../../../src/domain/month.ts';
import { FACT_WORDS, KNOWN_WORDS, SECTION_WORDS } from '../../../src/domain/reports/transfer-trail/facts.ts';
import type { TrailFact, TransferTrail } from '../api/client.ts';
import { orderPath, roofPath } from '../links.ts';
import { Amount } from '../parts/amount.tsx';
import { useLanguage } from '../texts/language.ts';
import { ReportSheet } from './report-sheet.tsx';
import './transfer-trail.css';

type Trail = NonNullable<TransferTrail['trail']>;

export function TrailSheet({ trail, madeTime }: { trail: Trail; madeTime: string }) {
  const { language, texts } = useLanguage();
  const words = texts.transferTrail;
  const paths: Partial<Record<TrailFact['name'], string>> = {
    HOUSEHOLD: roofPath(trail.platformStationId),
    ORDER: orderPath(trail.paymentOrderId),
  };
  const facts = trail.facts.map((fact, at) => ({ ...fact, at }));
  return (
    <ReportSheet title={`${words.title} ${trail.reference}`} madeTime={madeTime} className="trail">
      <table className="figures">
        <thead>
          <tr>
            <th scope="col">{words.item}</th>
            <th scope="col">{words.details}</th>
            <th scope="col" className="number">
              {words.amount}
            </th>
            <th scope="col">{words.who}</th>
            <th scope="col">{words.source}</th>
          </tr>
        </thead>
        {Object.entries(SECTION_WORDS).map(([section, name]) => (
          <tbody key={section}>
            <tr className="total">
              <th scope="rowgroup" colSpan={5}>
                {name[language]}
              </th>
            </tr>
            {facts
              .filter((fact) => FACT_WORDS[fact.name].section === section)
              .map((fact) => (
                <FactRow key={fact.at} fact={fact} path={paths[fact.name]} />
              ))}
          </tbody>
        ))}
      </table>
      <ul className="notes soft">
        {words.notes.map((note) => (
          <li key={note}>{note}</li>
        ))}
      </ul>
    </ReportSheet>
  );
}

function FactRow({ fact, path }: { fact: TrailFact; path: string | undefined }) {
  const { language } = useLanguage();
  const { name, month, text, amount, actor, time, known } = fact;
  return (
    <tr>
      <th scope="row">
        {month} {FACT_WORDS[name][language]}
      </th>
      <td className="details">{path === undefined || text === '' ? text : <Link to={path}>{text}</Link>}</td>
      <td className="number">{amount === null ? null : <Amount value={amount} />}</td>
      <td className="who">
        {actor} <span className="soft">{time && shanghaiTime(time).slice(0, 16)}</span>
      </td>
      <td className={known === 'THEN' ? 'soft' : 'flagged'}>{KNOWN_WORDS[known][language]}</td>
    </tr>
  );
}
