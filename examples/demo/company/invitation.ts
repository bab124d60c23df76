/** The last lines of the company's scene: where to go, and as whom. */
import { say } from '../../../src/cli/output/say.ts';
import type { World } from '../world.ts';

export function companyInvitation({ url, userPassword }: World<unknown>): string[] {
  return [
    say({ en: `Rooftally is running at ${url}`, zh: `Rooftally 正在运行：${url}` }),
    say({
      en: `Sign in as lin with the password ${userPassword}, and follow Today.`,
      zh: `请用 lin 和密码 ${userPassword} 登录，按“今日”页面的提示操作。`,
    }),
    say({
      en: 'It is new at each start, and also works for wang (second clerk), zhou (cashier), gao (operator), tang (admin), chen (viewer) and demo (all).',
      zh: '此密码每次启动都会更换，也适用于 wang（另一位财务）、zhou（出纳）、gao（运维）、tang（管理员）、chen（查看者）和 demo（全部角色）。',
    }),
    say({
      en: 'To push bills and add workers, see docs/tutorial.md. Ctrl-C stops; --fresh begins again.',
      zh: '报送账单、添加工作进程的方法见 docs/tutorial.zh-CN.md。按 Ctrl-C 停止；加 --fresh 可重新开始。',
    }),
  ];
}
