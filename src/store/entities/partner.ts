/**
 * Partners and their API keys, our platform stations and project companies, and the mappings of the partners' stations
 * to ours (ING-1, DEC-3).
 *
 * A definition named `…Table` has a class for rows that are loaded with `Transaction.lock`. Its `lockedTime` is no
 * column: it is the database's time at that lock, and serves as "now".
 */

import { p } from '@mikro-orm/core';
import type { BasisChanges, PaymentCycle } from '../../domain/ledger/payment-terms.ts';
import type { PaymentFlow, Signing } from '../../domain/partners/partner.ts';
import type { StageName } from '../../domain/tasks/stage.ts';
import { assert } from '../../errors/errors.ts';
import { alias } from '../statement.ts';
import {
  backwards,
  code,
  createdAt,
  digest,
  flag,
  id,
  instant,
  money,
  month,
  pauseColumns,
  stateVersion,
  text,
} from './columns.ts';
import { defineTable } from './define-table.ts';

/** A partner's number of slots, by stage. A stage that is left out has its default number. */
export type Caps = Partial<Record<StageName, number>>;

export const PartnerTable = defineTable({
  name: 'Partner',
  tableName: 'partner',
  uniques: [{ name: 'uk_partner_org_code', properties: ['orgCode'] }],
  indexes: [
    { name: 'idx_partner_paused', properties: ['paused'] },
    { name: 'idx_partner_proposals', properties: ['hasProposals'] },
  ],
  properties: {
    partnerOrgId: id().primary().autoincrement(false),
    orgCode: text(32),
    name: text(120),
    /** Null: not decided yet (DIF-6). */
    paymentFlow: text(16).$type<PaymentFlow>().strictNullable(),
    /** 1: each pushed bill must have a `dataVersion` (STA-11). */
    versioned: flag(),
    /** In CNY: how far the partner's bill may differ from our own and still match. */
    tolerance: money().default('0.00'),
    /** In CNY: the sum by which an owner's account may be ahead or behind, in all. */
    roundingAllowance: money().default('0.00'),
    /** 1: a bill that is pushed again unchanged keeps its verdict (VER-12). */
    keepsVerdicts: flag(),
    /** 1: the bills that it pushes as proposals are also compared by deduction and frozen amount (DIF-7). */
    comparesDeductions: flag(1),
    /** In CNY: bills that equal ours are verified automatically up to this rent. Null: none is (VER-13). */
    autoVerifyUpTo: money().strictNullable(),
    /** From which months its bills have which basis (AMT-2). */
    basisChanges: p.json<NonNullable<BasisChanges>>().strictNullable(),
    /** 1: its basis has been PROPOSAL at some time. */
    hasProposals: flag(),
    paymentCycle: text(16).$type<PaymentCycle>().strictNullable(),
    /**
     * The month whose cut-offs apply; the scheduler moves it (AMT-3). Null while neither the partner nor one of its
     * mappings has ever had a cycle or proposals. Its stations then need no check.
     */
    cycleMonth: month().strictNullable(),
    /** 1: a bill needs an approved payee and a paying account to be paid (PYT-1). */
    paysToPayees: flag(),
    /** The users who must each approve its orders. Null: any second person approves (AUD-4). */
    approvers: p.json<readonly string[]>().nullable(),
    /** The `accept_no` of the partner's last accepted push (ING-6). */
    acceptSeq: id().defaultRaw('0'),
    paused: flag(),
    /** The number of slots at each stage where it differs from the default (ENG-5). */
    caps: p.json<Caps>().strictNullable(),
    createTime: createdAt(),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
    ...pauseColumns(),
  },
});

export class Partner extends PartnerTable.class {
  declare lockedTime: Date;

  /** @param currentMonth its cut-offs apply, if the partner has had none so far */
  changeTerms(basisChanges: BasisChanges, paymentCycle: PaymentCycle | null, currentMonth: string): void {
    this.basisChanges = basisChanges;
    this.paymentCycle = paymentCycle;
    if (basisChanges !== null) this.hasProposals = 1;
    if (basisChanges !== null || paymentCycle !== null) this.cycleMonth ??= currentMonth;
  }

  changeCaps(caps: Caps): void {
    this.caps = Object.keys(caps).length === 0 ? null : caps;
  }
}
PartnerTable.setClass(Partner);

export const PartnerCredentialTable = defineTable({
  name: 'PartnerCredential',
  tableName: 'partner_credential',
  uniques: [{ name: 'uk_credential_key_hash', properties: ['keyHash'] }],
  indexes: [{ name: 'idx_credential_partner', properties: ['partnerOrgId'] }],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    /** SHA-256 of the key; the key itself is shown once and never kept. */
    keyHash: digest(),
    label: text(64),
    createTime: createdAt(),
    revokedAt: instant().strictNullable(),
    signing: text(16).$type<Signing>().default('NONE'),
    /** The signing secret, encrypted with a key from the configuration. */
    signingSecret: text(255).strictNullable(),
    stateVersion: stateVersion(),
  },
});

export class PartnerCredential extends PartnerCredentialTable.class {
  declare lockedTime: Date;

  canSign(): boolean {
    return this.revokedAt === null && this.signingSecret !== null;
  }

  /** Makes signatures either required or optional. */
  requireSigning(signing: Exclude<Signing, 'NONE'>): void {
    assert(this.canSign(), `key ${this.id} is revoked or has no signing secret`);
    this.signing = signing;
  }

  /** Cannot be undone. The signing secret is deleted. */
  revoke(): void {
    assert(this.revokedAt === null, `key ${this.id} is revoked`);
    this.revokedAt = this.lockedTime;
    this.signingSecret = null;
  }
}
PartnerCredentialTable.setClass(PartnerCredential);

/** Nonces of signed requests. A request is processed after its nonce was inserted, so it works only once (ING-10). */
export const RequestNonce = defineTable({
  name: 'RequestNonce',
  tableName: 'request_nonce',
  uniques: [{ name: 'uk_nonce_credential', properties: ['credentialId', 'nonce'] }],
  indexes: [{ name: 'idx_nonce_expires', properties: ['expiresAt'] }],
  properties: {
    id: id().primary(),
    credentialId: id(),
    nonce: text(64),
    /** After this time the signature is too old anyway, and the nonce is no longer needed. */
    expiresAt: instant(),
  },
});

/**
 * Completes a unique key on a number or name that older rows may share. It is 1 if the row got its number or name
 * under the rule that these are unique, and otherwise null, which a unique key ignores.
 */
const uniqueMark = () => code().strictNullable();

/** A platform station. The name is that of the company's table. */
export const PropStation = defineTable({
  name: 'PropStation',
  tableName: 'prop_station',
  uniques: [{ name: 'uk_station_no', properties: ['stationNo', 'uniqueMark'] }],
  indexes: [
    { name: 'idx_station_no', properties: ['stationNo'] },
    { name: 'idx_station_household', properties: ['householdName'] },
    { name: 'idx_station_household_backwards', properties: ['householdNameBackwards'] },
    { name: 'idx_station_company', properties: ['projectCompanyId'] },
  ],
  properties: {
    id: id().primary().autoincrement(false),
    stationNo: text(64),
    /** Empty if the station has none. */
    name: text(120),
    /** Lists show it unless the mapping names the household. */
    householdName: text(64).strictNullable(),
    /** The default for new mappings. The mapping's company decides. */
    projectCompanyId: id().strictNullable(),
    uniqueMark: uniqueMark(),
    householdNameBackwards: backwards((): string => alias(PropStation).householdName.text),
  },
});

export const ProjectCompanyTable = defineTable({
  name: 'ProjectCompany',
  tableName: 'project_company',
  uniques: [{ name: 'uk_company_name', properties: ['name', 'uniqueMark'] }],
  properties: {
    id: id().primary().autoincrement(false),
    name: text(120),
    uniqueMark: uniqueMark(),
  },
});

export const StationMappingTable = defineTable({
  name: 'StationMapping',
  tableName: 'station_mapping',
  uniques: [
    { name: 'uk_mapping_partner_station', properties: ['partnerOrgId', 'partnerStationNo'] },
    { name: 'uk_mapping_partner_platform', properties: ['partnerOrgId', 'platformStationId'] },
  ],
  indexes: [
    { name: 'idx_mapping_platform', properties: ['platformStationId'] },
    { name: 'idx_mapping_household', properties: ['householdName'] },
    { name: 'idx_mapping_household_backwards', properties: ['householdNameBackwards'] },
    { name: 'idx_mapping_station_no', properties: ['partnerStationNo'] },
    { name: 'idx_mapping_station_id', properties: ['partnerStationId'] },
    { name: 'idx_mapping_company', properties: ['projectCompanyId'] },
    { name: 'idx_mapping_company_name', properties: ['projectCompanyName'] },
  ],
  properties: {
    id: id().primary(),
    partnerOrgId: id(),
    partnerStationNo: text(64),
    /** Empty if none is registered. */
    partnerStationId: text(64),
    /** Null: bills are written, but their comparison fails with `NO_PLATFORM_STATION` (DEC-3). */
    platformStationId: id().strictNullable(),
    projectCompanyId: id(),
    projectCompanyName: text(120),
    activeFromMonth: month(),
    /** The last month of the mapping. Null: it has no end. */
    activeToMonth: month().strictNullable(),
    /** The months between a hand-over and the station's return, separated by commas (NUM-6). */
    absentMonths: text(1920).strictNullable(),
    /** Null: our station's name is used, or else the one that the partner has pushed. */
    householdName: text(64).strictNullable(),
    /** The name reversed, generated by the database. Its index finds names by how they end. */
    householdNameBackwards: backwards((): string => alias(StationMappingTable).householdName.text),
    /** Why the mapping may overlap another partner's mapping of the platform station (DEC-28). Null: it may not. */
    overlapReason: text(255).strictNullable(),
    /** Null: that of the partner (AMT-3). */
    paymentCycle: text(16).$type<PaymentCycle>().strictNullable(),
    /** The station's rent, less payments and deductions, that is not stored here. It may be negative (AMT-4). */
    openingBalance: money().default('0.00'),
    updateTime: createdAt(),
    stateVersion: stateVersion(),
  },
});

/**
 * A mapping is changed only while the guard of the partner's station is locked (ENG-16). For its household and its
 * company, the guard of its platform station is enough.
 */
export class StationMapping extends StationMappingTable.class {
  declare lockedTime: Date;
}
StationMappingTable.setClass(StationMapping);
