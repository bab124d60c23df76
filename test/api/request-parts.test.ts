/** The limits and forms of parameters, fields, headers and cookies in requests to the operators' API. */
import { expect } from 'chai';
import type { Request } from 'express';
import { z } from 'zod';
import { AdminToken } from '../../src/api/access/admin-token.ts';
import { provenanceOf } from '../../src/api/access/same-origin.ts';
import { readSessionCookie, sealSession, sessionCookie } from '../../src/api/access/session.ts';
import * as fields from '../../src/api/body-fields.ts';
import { filter } from '../../src/api/filters.ts';
import { billFilter, billPage } from '../../src/api/ledger/bill-filter.ts';
import { listDifferencesRoute } from '../../src/api/ledger/differences.ts';
import { searchBody } from '../../src/api/overview/search.ts';
import { reasonForAudit } from '../../src/api/reason-body.ts';
import { readPathId } from '../../src/api/refusals.ts';
import { faultsOf, IS_BLANK } from '../../src/api/schema-texts.ts';
import { noteBody } from '../../src/api/stations/notes.ts';
import { stationListBody } from '../../src/api/stations/station-lists.ts';
import { password } from '../../src/api/users/users.ts';
import { loginAddress, nextPage } from '../../src/control/sign-in/next-page.ts';

const letters = (count: number) => 'a'.repeat(count);
const requestWith = (headers: object) => ({ headers }) as Request;

describe('control: the parts of a request', () => {
  /** The accepted and the refused values of a text that is not blank and has at most `max` characters. */
  const upTo = (max: number) =>
    [
      ['a', letters(max)],
      ['', ' ', letters(max + 1)],
    ] as const;
  const limits: [
    name: string,
    schema: z.ZodType,
    accepted: readonly unknown[],
    refused: readonly unknown[],
  ][] = [
    ['an id', fields.id, ['1', '18446744073709551615'], ['0', '-1', '1a', '18446744073709551616']],
    [
      'a list of months',
      fields.months,
      [['2010-01'], Array(240).fill('2026-10')],
      [[], ['2009-12'], ['2026-13'], Array(241).fill('2026-10')],
    ],
    ['the month of a note', noteBody.options[0].shape.billYearMonth, ['2026-12'], ['2026-13']],
    [
      'the smallest difference',
      listDifferencesRoute.filters!.diffAtLeast!,
      ['0', '0.50'],
      ['-1', '0.501', 'a'],
    ],
    ['a flag', filter.flag(''), ['true', 'false'], ['1', 'TRUE']],
    ['a user id', fields.userId, ...upTo(64)],
    ['an event id', fields.eventId, ['!~', letters(64)], ['', 'a b', 'é', letters(65)]],
    ['the reason of a payment change', fields.reason, ...upTo(255)],
    ['the reason for the audit', reasonForAudit, ...upTo(500)],
    ['a note', noteBody.options[0].shape.text, ...upTo(1000)],
    ['a search text', searchBody.shape.text, ...upTo(100)],
    ['a pasted list', stationListBody.shape.text, ...upTo(200_000)],
    ['a password', password, [letters(10), letters(200)], [letters(9), letters(201)]],
  ];
  for (const [name, schema, accepted, refused] of limits) {
    it(`${name} is accepted at its limits, and refused beyond them`, () => {
      expect([...accepted, ...refused].filter((value) => schema.safeParse(value).success)).to.deep.equal(
        accepted,
      );
    });
  }

  it('each fault has its own Chinese text, whether it is ours, Zod’s or made for the value', () => {
    const params = { en: 'repeats a', zh: '与 a 重复' };
    const schema = z.object({
      a: z.string().min(1, IS_BLANK),
      b: z.string().max(7),
      c: z.string().refine(() => false, { params }),
    });
    const value = { a: '', b: letters(8), c: '' };
    const [ours, ofZod, made] = faultsOf(schema, value, schema.safeParse(value).error!);
    expect(ours).to.deep.equal({ path: ['a'], text: { en: 'must not be blank', zh: '不能为空' } });
    expect(ofZod!.text.zh).to.match(/\p{Script=Han}.*7/u);
    expect(made).to.deep.equal({ path: ['c'], text: params });
  });

  it('months, times and ids are normalised', () => {
    expect(fields.months.parse(['2026-10', '2026-09', '2026-10'])).to.deep.equal(['2026-09', '2026-10']);
    expect(filter.time('').parse('2026-11-12T10:30:00+08:00')).to.equal('2026-11-12T02:30:00.000Z');
    expect(readPathId('09007199254740993', Error)).to.equal('9007199254740993');
  });

  it('a month together with a range gives only their common months', () => {
    const range = {
      partnerOrgId: null,
      platformStationId: null,
      stationSelection: null,
      monthFrom: '2026-03',
      monthTo: '2026-05',
    };
    // A month outside the range gives a range that ends before it begins, and so is empty.
    for (const [billYearMonth, monthFrom, monthTo] of [
      ['2026-04', '2026-04', '2026-04'],
      ['2026-02', '2026-03', '2026-02'],
      ['2026-06', '2026-06', '2026-05'],
    ] as const)
      expect(billFilter({ ...range, billYearMonth })).to.include({ monthFrom, monthTo });
  });

  it('each part of a cursor of bills is checked', () => {
    expect(billPage({ cursor: '2026-10.1.2', limit: 1 }).after).to.deep.equal({
      month: '2026-10',
      partnerOrgId: '1',
      id: '2',
    });
    for (const cursor of ['2026-13.1.2', '2026-10.x.2', '2026-10.1', '2026-10.1.2.3'])
      expect(() => billPage({ cursor, limit: 1 }), cursor).to.throw();
  });

  it('CON-10 a sign-in leads only to our own pages', () => {
    // An address may have 500 characters, of which "/console/" takes 9.
    const ours = ['/admin', '/console/bills?a=1&b=%20', `/console/${letters(491)}`];
    const others = [
      `/console/${letters(492)}`,
      '//example.com/admin',
      '/administrator',
      '/console/../x',
      '/console/%2E%2E/x',
      '/console/\\x',
      '/admin/login?next=x',
      ['/admin'],
    ];
    for (const page of ours) expect(nextPage(page, 'home')).to.equal(page);
    for (const page of others) expect(nextPage(page, 'home')).to.equal('home');
    expect(loginAddress('/console?a&b')).to.equal('/admin/login?next=%2Fconsole%3Fa%26b');
  });

  it('RUN-8 a request is ours only if it comes from the same host and port', () => {
    const origin = 'https://a.example';
    // `Sec-Fetch-Site` decides if it is there; `none` means that the user opened the address directly. Otherwise, the
    // origin must match `Host` or the first host in `X-Forwarded-Host`.
    for (const [headers, provenance] of [
      [{}, 'unknown'],
      [{ 'sec-fetch-site': 'none' }, 'ours'],
      [{ 'sec-fetch-site': 'same-site', origin }, 'foreign'],
      [{ origin, host: 'a.example:443' }, 'ours'],
      [{ origin, host: 'a.example:8443' }, 'foreign'],
      [{ origin, host: 'inner', 'x-forwarded-host': 'a.example , proxy' }, 'ours'],
      [{ origin, host: 'inner', 'x-forwarded-host': 'proxy, a.example' }, 'foreign'],
      [{ origin: 'null' }, 'foreign'],
      [{ origin: 'file://' }, 'foreign'],
    ] as const)
      expect(provenanceOf(requestWith({ host: 'a.example', ...headers })), JSON.stringify(headers)).to.equal(
        provenance,
      );
  });

  it('USR-1 a cookie is valid only unchanged, with its own key, and before it expires', () => {
    const { sessionKey, userSessionKey } = new AdminToken('one');
    // The cookie expires at 1000 ms. The last argument of `readSessionCookie` is the current time.
    const sealed = sealSession(sessionKey, '林', 1000);
    expect(
      sessionCookie(requestWith({ cookie: `x_rooftally_session=a; rooftally_session=${sealed}` })),
    ).to.equal(sealed);
    expect(sessionCookie(requestWith({ cookie: 'rooftally_session=' }))).to.equal(null);
    expect(readSessionCookie(sessionKey, sealed, 999)).to.deep.equal({ payload: '林' });
    expect(readSessionCookie(sessionKey, sealed, 1000)).to.equal(null);
    expect(readSessionCookie(userSessionKey, sealed, 0)).to.equal(null);
    expect(new AdminToken('two').userSessionKey).not.to.deep.equal(userSessionKey);
    for (const wrong of [
      `9${sealed}`,
      `${sealed}.x`,
      sealed.slice(0, -4),
      // Correctly signed, but longer than the 512 characters that a cookie may have.
      sealSession(sessionKey, letters(400), 1000),
    ])
      expect(readSessionCookie(sessionKey, wrong, 0), wrong).to.equal(null);
  });
});
