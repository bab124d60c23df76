/** Households that come from a ledger with all columns of the register. The region code 99 does not exist. */
import { expect } from 'chai';
import { listStationsNamed } from '../../src/store/stations/named.ts';
import { startPayeesWorld } from '../payees/payees-set-up.ts';

export const [PHONE, NEW_PHONE, THIRD_PHONE] = ['19900001111', '19900002222', '19900003333'] as const;
export const [ID, NEW_ID] = ['990101198410166749', '990101195301243633'] as const;
export const [ADDRESS, NOTE] = ['槐树巷十七号', '院里有狗先敲门'] as const;

type Cells = Readonly<Record<string, string>>;
const ROW: Cells = {
  户主姓名: '孙庆梅',
  联系电话: PHONE,
  身份证号: ID,
  县: '青禾县',
  乡镇: '城关镇',
  村: '东沟村',
  地址: ADDRESS,
  合同编号: 'HT-1',
  备注: NOTE,
};

export type RegisterWorld = Awaited<ReturnType<typeof startRegisterWorld>>;

export async function startRegisterWorld() {
  const world = await startPayeesWorld();
  const { imports, store } = world;
  const send: typeof world.post = async (...request) => {
    const answer = await world.post(...request);
    expect(answer.status, answer.text).to.be.below(300);
    return answer;
  };
  let lastNo = 0;

  async function makeHouse(first: Cells = {}) {
    const stationNo = `HH-${++lastNo}`;
    /** Calls every remark harmless. */
    const check = async (cells: Cells = {}, answers: Cells = {}) => {
      const row = { 电站编号: stationNo, ...ROW, ...cells };
      const checked = await imports.check('kind=stations', `${Object.keys(row)}\n${Object.values(row)}`);
      const open = checked.questions.filter(({ answer }) => answer === null);
      if (open.length === 0) return checked;
      const { items } = await world.get(`/imports/${checked.id}/differences`);
      const chosen = [
        ...open.filter(({ code }) => !(code in answers)).map(({ code }) => [code, 'take']),
        ...items.map(({ code, question }: Cells) => [code, answers[question!]]),
      ];
      return imports.checkAgain(checked.id, { answers: Object.fromEntries(chosen) });
    };
    const upload: typeof check = async (...file) => {
      const checked = await check(...file);
      return checked.rows.CREATED + checked.rows.CHANGED === 0 ? checked : imports.start(checked.id);
    };
    const imported = await upload(first);
    const { id } = (await listStationsNamed(store, [stationNo], []))[0]!;
    const path = `/own-stations/${id}`;
    const reveal = async () => (await send('li', `${path}/register/reveal`)).body;
    return {
      id,
      path,
      imported,
      check,
      upload,
      reveal,
      edit: (values: object) => send('li', `${path}/register`, values),
      erase: async (body: object = {}) => (await send('li', `${path}/register/erase`, body)).body,
      changeOwner: (edit: object) => send('admin-token', `${path}/history`, { subject: 'OWNER', ...edit }),
      /** Name, phone and ID number of each person, the present owner first. */
      people: async (): Promise<string[]> =>
        (await reveal()).people.map((one: Cells) =>
          [one.ownerName, one.phone, one.idNumber].filter(Boolean).join(' '),
        ),
    };
  }

  const previewUndo = async (id: string) =>
    imports.drain(await world.plane.ask('POST', `/imports/${id}/undo`, {}));
  const undo = async (id: string) => imports.start((await previewUndo(id)).id, { reason: 'Wrong file' });
  return { ...world, send, makeHouse, previewUndo, undo };
}
